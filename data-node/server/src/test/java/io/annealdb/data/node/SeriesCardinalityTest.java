package io.annealdb.data.node;

import static io.annealdb.data.node.RealCluster.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.WriteOutcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** More series than a sketch counts exactly, on nodes that each have a part of them. */
class SeriesCardinalityTest {
    private static final long WEEK = Duration.ofDays(7).toNanos();

    @TempDir private Path root;

    @Test
    void aSeriesCountsOnceWhereverItsShardsAre() throws Exception {
        try (RealCluster cluster = new RealCluster(root, 1)) {
            cluster.start(1, 2).createDatabase("db");
            write(cluster, 0, 0, 9_000);
            write(cluster, 1, 3_000, 12_000);
            cluster.awaitCaughtUp();

            for (int node = 1; node <= 2; node++) {
                assertThat(cluster.query(node, "SHOW SERIES CARDINALITY"))
                        .as("the counts of the nodes add up")
                        .contains("[[12000]]");
            }
            assertThat(cluster.query(1, "SHOW SERIES EXACT CARDINALITY"))
                    .containsSubsequence("m0", "[[6000]]", "m1", "[[6000]]");
            assertThat(cluster.query(2, "SHOW SERIES CARDINALITY FROM m1, /1/ WHERE h =~ /^1.$/"))
                    .containsOnlyOnce("[[5]]")
                    .doesNotContain("m0");

            cluster.start(3);
            write(cluster, 2, 0, 14_000); // into three shards: most series change their node
            cluster.awaitCaughtUp();

            assertThat(cluster.query(1, "SHOW SERIES EXACT CARDINALITY"))
                    .containsSubsequence("m0", "[[7000]]", "m1", "[[7000]]");
        }
    }

    private static void write(RealCluster cluster, int week, int first, int end) {
        String[] lines =
                IntStream.range(first, end)
                        .mapToObj(host ->
                                "m" + host % 2 + ",h=" + host + " v=1 " + (T0 + week * WEEK))
                        .toArray(String[]::new);
        assertThat(cluster.write(1, Consistency.ALL, lines))
                .isEqualTo(new WriteOutcome.Written(List.of(), 0));
    }
}
