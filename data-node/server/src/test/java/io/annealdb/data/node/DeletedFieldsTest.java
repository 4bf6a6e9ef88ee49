package io.annealdb.data.node;

import static io.annealdb.data.node.RealCluster.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.write.Consistency;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** As in InfluxDB, the fields of a shard outlast a DELETE. */
class DeletedFieldsTest {
    private static final long WEEK = Duration.ofDays(7).toNanos();

    @Test
    void aWildcardShowsThemAlsoWhereNodesMergeFields(@TempDir Path root) throws Exception {
        String many =
                IntStream.range(0, 70)
                        .mapToObj(field -> "f" + field + "=1")
                        .collect(Collectors.joining(","));
        try (RealCluster cluster = new RealCluster(root, 1)) {
            cluster.start(1, 2).createDatabase("db");
            cluster.write(
                    1,
                    Consistency.ALL,
                    IntStream.range(0, 9)
                            .mapToObj(week ->
                                    "m,h=a "
                                            + (week == 0 ? "deleted=1" : many)
                                            + " "
                                            + (T0 + week * WEEK))
                            .toArray(String[]::new));
            cluster.awaitCaughtUp();

            cluster.query(1, "DELETE FROM m WHERE time <= " + T0);

            assertThat(cluster.query(1, "SELECT deleted FROM m")).doesNotContain("series");
            for (int node = 1; node <= 2; node++) {
                assertThat(cluster.query(node, "SELECT * FROM m LIMIT 1"))
                        .containsSubsequence("\"deleted\"", "\"f69\"", "null");
            }
        }
    }
}
