package io.annealdb.query;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.query.ast.ShowStatement;
import io.annealdb.query.grammar.InfluxQl;
import io.annealdb.query.statement.ShowExecutor;
import java.util.Iterator;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShowTest {
    private final FakeCluster cluster =
            new FakeCluster(2_000, 2, 10)
                    .create("db")
                    .write(
                            "db",
                            "cpu,h=a,r=x f=1,i=1i 1000",
                            "cpu,h=b f=2 1000",
                            "cpu f=3 5000",
                            "mem,h=c s=\"t\",b=true 5000",
                            "mem,h=c f=1 100");

    @AfterEach
    void shardsAreClosed() {
        assertThat(cluster.allClosed()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            quoteCharacter = '`',
            value = {
                "SHOW DATABASES > databases | name | db",
                "SHOW MEASUREMENTS > measurements | name | cpu | mem",
                "SHOW MEASUREMENTS WITH MEASUREMENT =~ /m/ > measurements | name | mem",
                "SHOW MEASUREMENTS WITH MEASUREMENT = cpu > measurements | name | cpu",
                "SHOW MEASUREMENTS WITH MEASUREMENT = /m/ > measurements | name | mem",
                "SHOW MEASUREMENTS WHERE h = 'c' > measurements | name | mem",
                "SHOW MEASUREMENTS WHERE h != 'c' > measurements | name | cpu",
                "SHOW MEASUREMENTS WHERE h !~ /z/ AND r !~ /z/ > measurements | name | cpu",
                "SHOW MEASUREMENTS WHERE h = '' > ``",
                "SHOW MEASUREMENTS LIMIT 1 OFFSET 1 > measurements | name | mem",
                "SHOW MEASUREMENTS WHERE h =~ /./ AND h = 'c' LIMIT 1 > measurements | name | mem",
                "SHOW MEASUREMENTS WHERE h != 'a' LIMIT 1 > measurements | name | mem",
                "SHOW MEASUREMENTS WHERE f = 1 > ! right side of '=' must be a tag value string",
                "SHOW MEASUREMENTS WHERE 'a' = h > ! left side of '=' must be a tag key",
                "SHOW MEASUREMENTS WHERE time = 0 > ! SHOW MEASUREMENTS doesn't support time in"
                        + " WHERE clause",
                "SHOW TAG KEYS FROM cpu > cpu | tagKey | h | r",
                "SHOW TAG KEYS FROM cpu WHERE h = 'b' > cpu | tagKey | h",
                "SHOW TAG KEYS FROM cpu WHERE h = 'b' OR f = 1 > cpu | tagKey | h | r",
                "SHOW TAG KEYS FROM mem WHERE s = 't' > ``",
                "SHOW TAG KEYS WHERE h = r > cpu | tagKey | h | r",
                "SHOW TAG KEYS WHERE f < 1 > ! invalid tag comparison operator",
                "SHOW TAG KEYS FROM cpu LIMIT 1 OFFSET 1 > cpu | tagKey | r",
                "SHOW TAG KEYS ON nope > ! database not found: nope",
                "SHOW TAG VALUES FROM cpu WITH KEY = h > cpu | key value | h a | h b",
                "SHOW TAG VALUES FROM cpu WITH KEY != h > cpu | key value | r x",
                "SHOW TAG VALUES FROM cpu WITH KEY =~ /h|r/ WHERE r = 'x' > cpu | key value | h a |"
                        + " r x",
                "SHOW TAG VALUES FROM cpu WITH KEY IN (h, r) LIMIT 2 > cpu | key value | h a | h b",
                "SHOW TAG VALUES WITH KEY = h WHERE h = \"a\" > ``",
                "SHOW TAG VALUES WITH KEY = h WHERE f < 1 > ! invalid tag comparison operator",
                "SHOW TAG VALUES FROM cpu WITH KEY = h WHERE value = 'b' > cpu | key value | h b",
                "SHOW TAG VALUES FROM cpu WITH KEY = h WHERE value = 5 > ``",
                "SHOW FIELD KEYS FROM cpu > cpu | fieldKey fieldType | f float | i integer",
                "SHOW FIELD KEYS FROM mem OFFSET 1 > mem | fieldKey fieldType | f float | s string",
                "SHOW SERIES FROM cpu > null | key | cpu | cpu,h=a,r=x | cpu,h=b",
                "SHOW SERIES WHERE h = 'a' > null | key | cpu,h=a,r=x",
                "SHOW SERIES WHERE h = 'a' AND 1 = 1 > null | key | cpu,h=a,r=x",
                "SHOW SERIES WHERE h = 'a' OR 1 + 1 = 3 > null | key | cpu,h=a,r=x",
                "SHOW SERIES EXACT CARDINALITY FROM cpu WHERE 'x' = 'x' > cpu | count | 3",
                "SHOW SERIES WHERE h != r > null | key | cpu,h=b | mem,h=c",
                "SHOW SERIES LIMIT 1 OFFSET 3 > null | key | mem,h=c",
                "SHOW SERIES EXACT CARDINALITY FROM cpu > cpu | count | 3",
                "SHOW SERIES EXACT CARDINALITY WHERE h = r > ``",
                "SHOW SERIES CARDINALITY ON nope > null | cardinality estimation | 0",
                "SHOW MEASUREMENT EXACT CARDINALITY FROM nope > ``",
                "SHOW MEASUREMENT EXACT CARDINALITY WHERE r = '' > null | count | 2",
                "SHOW TAG VALUES CARDINALITY WITH KEY = h WHERE r = '' > ``",
                "SHOW TAG VALUES CARDINALITY WITH KEY = h WHERE h != 'z' AND r != 'z' > cpu | count | 1",
                "SHOW SERIES CARDINALITY > null | cardinality estimation | 4",
                "SHOW MEASUREMENT EXACT CARDINALITY > null | count | 2",
                "SHOW TAG KEY CARDINALITY FROM cpu > cpu | count | 2",
                "SHOW TAG VALUES CARDINALITY FROM cpu WITH KEY = h > cpu | count | 2",
                "SHOW FIELD KEY CARDINALITY FROM mem > mem | count | 3",
                "SHOW SERIES EXACT CARDINALITY WHERE time = 0 > ! SHOW SERIES EXACT CARDINALITY"
                        + " doesn't support time in WHERE clause",
                "SHOW FIELD KEY EXACT CARDINALITY WHERE time = 0 > ! SHOW FIELD KEY CARDINALITY"
                        + " doesn't support time in WHERE clause",
                "SHOW TAG VALUES CARDINALITY FROM cpu WITH KEY = h WHERE time = 1000 > cpu | count"
                        + " | 2",
                "SHOW TAG VALUES CARDINALITY FROM cpu WITH KEY = h WHERE time = 0 > ``",
                "SHOW RETENTION POLICIES > null | name duration shardGroupDuration replicaN default"
                        + " | autogen 0s 2µs 1 true",
                "SHOW RETENTION POLICIES ON nope > ! database not found: nope",
                "SHOW USERS > null | user admin | root true | jdoe false",
                "SHOW SUBSCRIPTIONS > db | retention_policy name mode destinations | autogen s ANY"
                        + " [udp://h:1]",
                "SHOW GRANTS FOR jdoe > null | database privilege | db READ",
                "SHOW GRANTS FOR noone > ! user not found",
                "SHOW QUERIES > ! SHOW QUERIES is not supported yet",
            })
    void tablesAreInfluxDbs(String statement, String answer) {
        assertThat(Answer.of(cluster, statement)).isEqualTo(answer);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            quoteCharacter = '`',
            value = {
                "SHOW SERIES CARDINALITY LIMIT 1 > cpu | count | 3 ; mem | count | 1",
                "SHOW SERIES CARDINALITY FROM cpu GROUP BY h > cpu h= | count | 1 ; cpu h=a | count"
                        + " | 1 ; cpu h=b | count | 1",
                "SHOW SERIES EXACT CARDINALITY WHERE r = 'x' GROUP BY * > cpu h=a r=x | count | 1",
                "SHOW MEASUREMENT CARDINALITY GROUP BY r > null r= | count | 2 ; null r=x | count |"
                        + " 1",
                "SHOW TAG KEY CARDINALITY GROUP BY /r/ > cpu r= | count | 1 ; cpu r=x | count | 2 ;"
                        + " mem r= | count | 1",
                "SHOW TAG VALUES CARDINALITY WITH KEY = h GROUP BY r > cpu r= | count | 1 ; cpu r=x"
                        + " | count | 1 ; mem r= | count | 1",
                "SHOW FIELD KEY CARDINALITY FROM mem GROUP BY h > mem h=c | count | 3",
                "SHOW SERIES CARDINALITY GROUP BY 'h' > ! only time and tag dimensions allowed",
                "SHOW SERIES CARDINALITY GROUP BY time > ! time() is a function and expects at"
                        + " least one argument",
                "SHOW SERIES CARDINALITY GROUP BY time(1m) > ! SHOW SERIES CARDINALITY is grouped"
                        + " by tags alone",
            })
    void aCardinalityMayBeGroupedByTags(String statement, String tables) {
        assertThat(Answer.of(cluster, statement).replace("\n", " ; ")).isEqualTo(tables);
    }

    @Test
    void aFieldOfSeveralTypesHasThemInOrderOfTheirNames() {
        cluster.write("db", "x f=1 100", "x f=true 5000");
        assertThat(Answer.of(cluster, "SHOW FIELD KEYS FROM x").lines())
                .containsExactly("x | fieldKey fieldType | f boolean | f float");
    }

    @Test
    void aTagNamedValueIsComparedInPlaceOfTheListedOne() {
        cluster.write("db", "cpu,h=x,value=b f=1 1000", "cpu,h=y,value=c f=1 1000");

        assertThat(rows("SHOW TAG VALUES WITH KEY = h WHERE value = 'b'")).isEqualTo(2);
        assertThat(rows("SHOW TAG VALUES WITH KEY = h WHERE value =~ /x|y/")).isZero();
    }

    /** However little memory a statement may have; but what cannot be had in pages is bounded. */
    @Test
    void seriesAreListedWhateverRoomThereIs() {
        assertThat(rows("SHOW SERIES")).isEqualTo(4);
        assertThat(rows("SHOW TAG VALUES WITH KEY = h")).isEqualTo(3);
        assertThat(rows("SHOW SERIES FROM cpu WHERE time >= 4000")).isEqualTo(1);
        assertThat(rows("SHOW TAG VALUES WITH KEY = h WHERE value != 'z'")).isEqualTo(3);
        assertThat(rows("SHOW TAG VALUES WITH KEY IN (h, r) WHERE value != 'z'")).isEqualTo(4);
        String many =
                "SHOW TAG VALUES WITH KEY IN (h, r" + absentTags(300) + ") WHERE value != 'z'";
        assertThatThrownBy(() -> rows(many))
                .isInstanceOf(QueryException.class)
                .hasMessageContaining("name measurements in FROM");
    }

    private static String absentTags(int count) {
        return IntStream.range(0, count).mapToObj(", absent%d"::formatted).collect(joining());
    }

    /** So many tags are asked for one by one, in several round trips; more by their series. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "WHERE value = 'v3'",
                "WHERE value =~ /1/ AND t0 != 'v1' LIMIT 4 OFFSET 2",
                "WHERE (value = 'v2' OR t7 = 'v0') AND time >= 7020"
            })
    void valuesOfSeveralTagsAreThoseOfTheirSeries(String clauses) {
        for (int row = 0; row < 200; row++) {
            String tags = ",t" + row % 20 + "=v" + row % 7 + ",u" + row % 3 + "=v" + row % 13;
            String own = row % 11 == 0 ? ",value=v3" : "";
            cluster.write("db", "x" + row % 2 + tags + own + " f=1 " + (7000 + row));
        }
        String tags = IntStream.range(0, 20).mapToObj(", t%d"::formatted).collect(joining());
        String show = "SHOW TAG VALUES FROM /x/ WITH KEY IN (u0, u1, u2, value" + tags;
        String expected = Answer.of(cluster, show + absentTags(300) + ") " + clauses);

        assertThat(expected.lines()).hasSize(2);
        assertThat(Answer.of(cluster, show + ") " + clauses, Contexts.withShare(600)))
                .isEqualTo(expected);
        assertThat(Answer.of(cluster, "SHOW TAG VALUES FROM /x/ WITH KEY =~ /./ " + clauses))
                .isEqualTo(expected);
    }

    @Test
    void aLimitOfSeriesMakesTheirPageSmall() {
        for (int group = 0; group < 40; group++) {
            cluster.write("db", "a,h=" + (100 + group) + " f=1 " + group * 10_000);
        }

        assertThat(Answer.of(cluster, "SHOW SERIES LIMIT 2 OFFSET 1"))
                .isEqualTo("null | key | a,h=101 | a,h=102");
        assertThat(cluster.pagesBytes()).isLessThan(32 << 10);
    }

    @Test
    void aSeriesInSeveralAnswersCountsOnce() {
        cluster.write("db", "x,h=a f=1 100", "x,h=a f=1 5000", "y,h=a f=1 100").onOneNode();

        assertThat(Answer.of(cluster, "SHOW SERIES EXACT CARDINALITY FROM x, y").lines())
                .containsExactly("x | count | 1", "y | count | 1");
        assertThat(Answer.of(cluster, "SHOW SERIES EXACT CARDINALITY FROM /y/, /y$/"))
                .isEqualTo("y | count | 1");
    }

    private int rows(String statement) {
        QueryContext context = Contexts.in(new QueryMemory(1, 1).enter());
        ShowStatement show = (ShowStatement) InfluxQl.parse(statement, Map.of()).get(0);
        int rows = 0;
        try (QueryResult answer = new ShowExecutor(cluster, cluster).execute(show, context)) {
            while (answer.hasNext()) {
                for (Iterator<?> each = answer.next().rows(); each.hasNext(); each.next()) {
                    rows++;
                }
            }
        }
        return rows;
    }

    @Test
    void onlyWhatHasAPointInTheTimesAskedForIsShown() {
        assertThat(Answer.of(cluster, "SHOW SERIES FROM cpu WHERE time >= 4000"))
                .isEqualTo("null | key | cpu");
        int scans = cluster.scans();
        String hosts = "SHOW TAG VALUES FROM cpu, mem WITH KEY = h WHERE ";
        assertThat(Answer.of(cluster, hosts + "time < 2000"))
                .isEqualTo("cpu | key value | h a | h b\nmem | key value | h c");
        assertThat(cluster.scans()).as("whole shards are asked for names").isEqualTo(scans);
        assertThat(Answer.of(cluster, hosts + "time < 1000")).isEqualTo("mem | key value | h c");
        assertThat(Answer.of(cluster, hosts + "time > 100 AND time < 4000 AND r = 'x'"))
                .isEqualTo("cpu | key value | h a");
        assertThat(Answer.of(cluster, "SHOW TAG KEYS WHERE time > 0 AND time < 500"))
                .isEqualTo("mem | tagKey | h");
        assertThat(Answer.of(cluster, "SHOW SERIES WHERE time > 5000")).isEmpty();
    }

    @Test
    void allRetentionPoliciesAreShownUnlessOneIsNamed() {
        cluster.create("db", "long").writeTo("db", "long", "disk,h=z f=1 0");
        assertThat(Answer.of(cluster, "SHOW MEASUREMENTS"))
                .isEqualTo("measurements | name | cpu | disk | mem");
        assertThat(Answer.of(cluster, "SHOW FIELD KEYS FROM long./.*/"))
                .isEqualTo("disk | fieldKey fieldType | f float");
        assertThat(Answer.of(cluster, "SHOW FIELD KEYS FROM disk")).isEmpty();
    }

    @Test
    void shardsStandUnderTheirDatabase() {
        cluster.create("empty");
        assertThat(Answer.of(cluster, "SHOW SHARDS").lines())
                .hasSize(2)
                .first()
                .asString()
                .startsWith(
                        "db | id database retention_policy shard_group start_time end_time"
                                + " expiry_time owners | 0 db autogen 1 1970-01-01T00:00:00Z"
                                + " 1970-01-01T00:00:00.000002Z");
    }
}
