package io.annealdb.data.node;

import static io.annealdb.data.node.RealCluster.T0;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.annealdb.data.write.Consistency;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy that is known to miss points is read only where no other can be (rules.md O3). */
class OwedCopyTest {
    private static final String COUNT = "SELECT count(v) FROM m";

    @Test
    void aNodeThatReturnsAfterItsHintsAreGoneAnswersFromOtherOwners(@TempDir Path root)
            throws Exception {
        try (RealCluster cluster =
                new RealCluster(root, 2).with("hinted-handoff.enabled", "false").start(1, 2)) {
            cluster.createDatabase("db");
            cluster.write(1, Consistency.ALL, "m v=1 " + T0);
            cluster.stop(2);
            cluster.write(1, Consistency.ONE, "m v=2 " + (T0 + 1));
            await().until(() -> cluster.parts(1).calls().status().getDebtsCount() > 0);

            cluster.start(2);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> cluster.parts(2).calls().status().getBehindCount() == 0);

            assertThat(cluster.values(2)).hasSize(1);
            assertThat(cluster.query(2, COUNT)).endsWith(",2]]}]}]}\n");

            cluster.stop(1);
            assertThat(cluster.query(2, COUNT))
                    .contains(",1]]")
                    .contains("whose copy misses writes until a repair");
        }
    }
}
