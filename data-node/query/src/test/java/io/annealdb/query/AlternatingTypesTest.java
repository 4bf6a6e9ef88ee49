package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Many measurements whose field has different types are read type by type, not one by one. */
class AlternatingTypesTest {
    private static final int MEASUREMENTS = 120;
    private static final int SHARDS = 4;

    private final FakeCluster cluster = new FakeCluster(100, 2, 3).create("db");

    private static List<String> names() {
        return IntStream.range(0, MEASUREMENTS).mapToObj(number -> "m" + number).sorted().toList();
    }

    /** Neighbours have other values; {@code a/b} is a in the first shard group, b in the second. */
    private void write(String... values) {
        List<String> names = names();
        for (int row = 0; row < 12 * MEASUREMENTS; row++) {
            int number = row % MEASUREMENTS;
            int step = row / MEASUREMENTS;
            String[] both = values[number % values.length].split("/");
            String value = both[step < 6 ? 0 : both.length - 1].replace("#", "" + row);
            cluster.write(
                    "db",
                    "%s,h=h%d %s %d".formatted(names.get(number), step % 3, value, step * 17));
        }
    }

    private String oneByOne(String statement) {
        List<String> names = statement.contains("DESC") ? Lists.reverse(names()) : names();
        return names.stream()
                .map(name -> Answer.of(cluster, statement.replace("/m/", name)))
                .filter(answer -> !answer.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT v FROM /m/",
                "SELECT v FROM /m/ GROUP BY h ORDER BY time DESC LIMIT 2",
                "SELECT v FROM /m/ WHERE time > 90 GROUP BY * SLIMIT 1 SOFFSET 1",
                "SELECT last(v) FROM /m/ GROUP BY h",
                "SELECT count(v), first(v) FROM /m/ WHERE time < 200 GROUP BY time(70ns) ORDER BY time DESC",
                "SELECT elapsed(v) FROM /m/ GROUP BY h",
                "SELECT max(n) FROM (SELECT count(v) AS n FROM /m/ GROUP BY h)",
                "SELECT last(v) FROM (SELECT v FROM /m/) GROUP BY h"
            })
    @Tag("long")
    void theAnswerIsThatOfEachMeasurementInOrder(String statement, @TempDir Path disk) {
        write("v=#.5", "v=\"s#\"", "v=#.5", "v=true", "v=#.5/v=\"t#\"");
        String expected = oneByOne(statement);

        assertThat(Answer.of(cluster, statement)).contains("m99").isEqualTo(expected);
        assertThat(LittleMemory.answer(cluster, statement, QueryLimits.NONE, 1 << 22, 40_000, disk))
                .isEqualTo(expected);
        assertThat(cluster.allClosed()).isTrue();
    }

    @Test
    void moreTypesThanRunSideBySideKeepTheirOrder() {
        write(
                "v=#.5,w=1",
                "v=\"s#\",w=1",
                "v=true,w=1",
                "v=#.5,w=true",
                "v=true,w=true",
                "v=1,w=\"s\"");

        for (String order : List.of("", " ORDER BY time DESC")) {
            String statement = "SELECT last(v), last(w) FROM /m/ GROUP BY h" + order;
            assertThat(Answer.of(cluster, statement)).isEqualTo(oneByOne(statement));
        }
    }

    @Test
    void theSourcesOfAMeasurementAreReadInTheOrderOfFrom() {
        cluster.create("db", "other")
                .write("db", "a v=1 5", "b v=1 5")
                .writeTo("db", "other", "b v=2 5");

        assertThat(Answer.of(cluster, "SELECT v FROM autogen.a, other.b, autogen.b"))
                .endsWith(Answer.of(cluster, "SELECT v FROM other.b, autogen.b"));
    }

    @ParameterizedTest
    @CsvSource({"v=#i, v=#.5", "v=#.5, v=\"s\"", "v=#.5, v=#.5/v=true"})
    void aShardIsAskedOnceForEachType(String one, String other) {
        write(one, other);

        Answer.read(cluster.large(), "SELECT count(v) FROM /m/");

        assertThat(cluster.totals()).isEqualTo(2 * SHARDS);
    }
}
