package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A slice that is found by the values of its tag is the one that listing all series gives. */
class SeriesSliceTest {
    private static final List<String> SLICES =
            List.of(
                    "SLIMIT 1",
                    "SLIMIT 3",
                    "SLIMIT 2 SOFFSET 1",
                    "SLIMIT 3 SOFFSET 4",
                    "SLIMIT 2 SOFFSET 6",
                    "SLIMIT 50 SOFFSET 2",
                    "SLIMIT 1 SOFFSET 50");

    /**
     * @param values of the tag, between bars; one series is without it
     */
    @ParameterizedTest
    @ValueSource(strings = {"b|a|ab|a!|A|a0|a~", "a|b|c|d|\uD83D\uDE00|\uFF21|é"})
    void equalsTheSliceOfAllSeries(String values) {
        FakeCluster cluster = new FakeCluster(100, 2, 50).create("db");
        int row = 0;
        for (String value : values.split("\\|")) {
            for (int pod = 0; pod < 3; pod++, row++) {
                cluster.write("db", "m,h=" + value + ",p=" + row + " f=" + row + " " + row * 17);
            }
        }
        cluster.write("db", "m,p=none f=1 5").write("db", "other,h=0 f=1 5");
        assertSlices(cluster);
        assertSlices(cluster.elsewhere());
    }

    private static void assertSlices(FakeCluster cluster) {
        for (String where : List.of("", "WHERE p != 'none'", "WHERE p =~ /1/", "WHERE f > 4")) {
            for (String slice : SLICES) {
                String statement = "SELECT sum(f) FROM %s " + where + " GROUP BY h " + slice;
                // The slice of two measurements is not found by values.
                String both = Answer.of(cluster, statement.formatted("m, other"));
                List<String> expected = both.lines().filter(line -> line.startsWith("m")).toList();
                for (long share : new long[] {1, 1 << 20}) {
                    String found =
                            Answer.of(cluster, statement.formatted("m"), Contexts.withShare(share));
                    assertThat(found.lines()).as(statement).containsExactlyElementsOf(expected);
                }
            }
        }
        assertThat(Answer.of(cluster, "SELECT sum(f) FROM m GROUP BY h SLIMIT 3").lines())
                .hasSize(3);
    }

    /** As InfluxDB 1.6.7 answers. */
    @Test
    void aValueThatIsNotTheLastComesAfterThoseThatBeginWithIt() {
        FakeCluster cluster = new FakeCluster(100, 2, 50).create("db");
        cluster.write("db", "m,h=h1,r=eu f=1 1").write("db", "m,h=h10,r=eu f=2 1");
        assertThat(Answer.of(cluster, "SELECT f FROM m GROUP BY * SLIMIT 1")).contains("h10");
        assertThat(Answer.of(cluster, "SELECT f FROM m GROUP BY h SLIMIT 1"))
                .contains("h1")
                .doesNotContain("h10");
    }
}
