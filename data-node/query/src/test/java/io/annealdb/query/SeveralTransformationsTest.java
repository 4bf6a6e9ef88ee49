package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transformations of stored values share a pass over the rows. */
class SeveralTransformationsTest {
    private final FakeCluster cluster = new FakeCluster(1_000_000, 1, 50).create("db");

    @ParameterizedTest
    @ValueSource(strings = {"", " GROUP BY host"})
    void allFieldsTakeTheScansOfOne(String grouping) {
        String fields =
                IntStream.range(0, 30)
                        .mapToObj(f -> "f" + f + "=1")
                        .collect(Collectors.joining(","));
        for (int time = 1; time < 200; time++) {
            cluster.write("db", "m,host=a " + fields + " " + time);
        }
        for (String function : new String[] {"difference", "integral"}) {
            assertThat(scans("SELECT " + function + "(*) FROM m" + grouping))
                    .isEqualTo(scans("SELECT " + function + "(f0) FROM m" + grouping));
        }
    }

    private int scans(String statement) {
        int before = cluster.scans();
        assertThat(Answer.of(cluster, statement)).startsWith("m ");
        return cluster.scans() - before;
    }

    @Test
    void resultsOfOneTimeArePairedInTheirOrder() {
        cluster.write("db", "m,h=1 a=1i 5", "m,h=2 a=2i 5", "m,h=3 b=4i 5", "m,h=1 b=8i 6");
        assertThat(Answer.of(cluster, "SELECT cumulative_sum(*) FROM m"))
                .isEqualTo(
                        "m | time cumulative_sum_a cumulative_sum_b | 5 1 4 | 5 3 null | 6 null 12");
    }

    @Test
    void eachCallHasItsOwnLimit() {
        for (int time = 1; time <= 9; time++) {
            cluster.write("db", "m a=1i" + (time > 5 ? ",b=2i " : " ") + time);
        }
        assertThat(Answer.of(cluster, "SELECT cumulative_sum(*) FROM m LIMIT 2 OFFSET 1"))
                .endsWith("| 2 2 null | 3 3 null | 7 null 4 | 8 null 6");
    }

    @Test
    void aLimitEndsTheSearchForRows() {
        for (int time = 0; time < 1_000; time++) {
            cluster.write("db", "m a=" + (time % 400 < 3 ? 1 : 0) + " " + time);
        }
        assertThat(Answer.once(cluster, "SELECT elapsed(a) FROM m WHERE a > 0 LIMIT 1 OFFSET 1"))
                .isEqualTo("m | time elapsed | 2 1");
        assertThat(cluster.rowsScanned()).isLessThan(200);
    }

    @Test
    void aRareFieldDoesNotMakeTheOthersWaitInMemory() {
        for (int time = 1; time <= 20_000; time++) {
            cluster.write("db", "m a=1i" + (time == 20_000 ? ",b=2i " : " ") + time);
        }
        QueryContext little = Contexts.in(new QueryMemory(400_000, 200_000).enter());
        assertThat(Answer.of(cluster, "SELECT cumulative_sum(*), integral(a) FROM m", little))
                .endsWith("| 20000 20000 2 null");
        assertThat(
                        Answer.of(
                                cluster,
                                "SELECT integral(*) FROM m WHERE time < 20001 GROUP BY time(1ns)",
                                little))
                .startsWith("! ")
                .contains("memory");
    }
}
