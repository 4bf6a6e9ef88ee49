package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each metric is a field of one measurement, and each week has some that the one before had not.
 */
class ManyFieldsTest {
    private static final int ROOM = 4 << 20;
    private static final int WEEKS = 8;
    private static final int FIELDS = 66;

    private final FakeCluster cluster = filled();

    private static FakeCluster filled() {
        FakeCluster cluster = new FakeCluster(1_000, 2, 3).create("db").keepingNames(ROOM);
        for (int week = 0; week < WEEKS; week++) {
            for (String host : List.of("a", "b")) {
                // The last week has few fields.
                int end = 10 * week + (week == WEEKS - 1 ? 15 : FIELDS);
                for (int field = 10 * week; field < end; field++) {
                    cluster.write(
                            "db",
                            "m,host=%s f%d=%d %d"
                                    .formatted(
                                            host, field, week + field, 1_000 * week + field % 7));
                }
            }
        }
        return cluster;
    }

    static Stream<String> statements() {
        return Stream.of(
                "SELECT f95 FROM %s",
                "SELECT f5, host FROM %s WHERE f12 > 0 GROUP BY *",
                "SELECT missing FROM %s",
                "SELECT \"\" FROM %s",
                "SELECT count(host) FROM %s",
                "SELECT DISTINCT f95 FROM %s",
                "SELECT count(DISTINCT f95) FROM %s",
                "SELECT mean(f95) / max(f120) FROM %s GROUP BY host",
                "SELECT last(f120), f113 FROM %s",
                "SELECT top(f95, f102, 2) FROM %s",
                "SELECT f95 FROM %s WHERE host = 'a' ORDER BY time DESC LIMIT 2",
                "SELECT /^f9[56]$/ FROM %s",
                "SELECT /host/, f3 FROM %s",
                "SELECT /^$|^f5$/ FROM %s",
                "SELECT count(/5$/) FROM %s GROUP BY host",
                "SELECT * FROM %s WHERE host = 'b' LIMIT 2",
                "SELECT * FROM %s WHERE time < 2000 LIMIT 1",
                "SELECT last(*) FROM %s GROUP BY *",
                "SELECT * FROM (SELECT f95, f96 FROM %s) WHERE f96 > 97 AND host = 'a' GROUP BY host",
                "SELECT max(f95) FROM (SELECT * FROM %s)");
    }

    /** Shards of an earlier release give all fields, which a pattern in FROM takes as they are. */
    @ParameterizedTest
    @MethodSource("statements")
    @Tag("long")
    void answersAreThoseOfAllFields(String statement) {
        FakeCluster earlier = filled();
        earlier.ignoreFieldChoices();
        for (String line :
                List.of(
                        "m,host=a missing=1,f113=2 6003",
                        "m,host=b f95=3i,f12=\"text\" 1500",
                        "m,host=b f96=\"text\" 2500",
                        "m,host=c host=1 3500",
                        "m,host=a f95=true 11000")) {
            cluster.write("db", line);
            earlier.write("db", line);
            List<Object> expected = answer(earlier, statement.formatted("/^m$/"));
            assertThat(answer(cluster, statement.formatted("m"))).as(line).isEqualTo(expected);
            assertThat(answer(cluster, statement.formatted("/^m$/"))).as(line).isEqualTo(expected);
            assertThat(cluster.allClosed()).isTrue();
        }
    }

    private static List<Object> answer(FakeCluster cluster, String statement) {
        List<String> notes = new ArrayList<>();
        return List.of(Answer.of(cluster, statement, Contexts.notifying(notes::add)), notes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT max(f95) FROM m", "SELECT /^f95$/ FROM m"})
    void otherFieldsNeitherTravelNorOutdateAPlan(String statement) {
        Answer.read(cluster, statement);
        assertThat(cluster.fieldsAnswered()).isLessThan(2 * FIELDS);
        cluster.write("db", "m,host=a another=1 1");
        int before = cluster.roundTrips();

        Answer.read(cluster, statement);

        assertThat(cluster.roundTrips() - before).isEqualTo(1);
    }

    @Test
    void manyTagsAreMergedOnceTheyAreKnownToBeMany() {
        for (int tag = 0; tag < 70; tag++) {
            cluster.write("db", "n,t%d=x v=1 %d".formatted(tag, 100 * tag));
        }
        String statement = "SELECT * FROM n WHERE t69 = 'x'";
        String byShard = Answer.once(cluster, statement);
        assertThat(cluster.tagsAnswered()).isEqualTo(70);

        assertThat(Answer.once(cluster, statement)).contains("t0 ", "t69 ").isEqualTo(byShard);
        cluster.write("db", "n,later=x v=1 1");
        assertThat(Answer.once(cluster, statement)).contains("later");
        assertThat(cluster.tagsAnswered()).isEqualTo(70);
    }

    @Test
    void aWildcardHasThemMerged() {
        Answer.read(cluster, "SELECT last(*) FROM m");

        assertThat(cluster.fieldsAnswered()).isLessThan(2 * FIELDS);
    }

    @Test
    void shardsOfAnEarlierReleaseDoNotOutdateAPlan() {
        cluster.ignoreFieldChoices();
        String first = Answer.once(cluster, "SELECT max(f95) FROM m");
        int before = cluster.roundTrips();

        assertThat(Answer.once(cluster, "SELECT max(f95) FROM m")).contains("101").isEqualTo(first);

        assertThat(cluster.roundTrips() - before).isEqualTo(1);
        assertThat(cluster.fieldsAnswered()).isGreaterThan(WEEKS * FIELDS);
    }
}
