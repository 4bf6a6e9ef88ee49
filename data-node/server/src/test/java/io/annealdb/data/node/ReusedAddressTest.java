package io.annealdb.data.node;

import static io.annealdb.data.node.RealCluster.T0;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.annealdb.data.peer.PeerException;
import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.WriteOutcome;
import io.annealdb.points.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that has the address of one that is down is not taken for it (rules.md O6). */
class ReusedAddressTest {
    @TempDir private Path root;

    private static void assertMisdirected(RealCluster cluster) {
        assertThatThrownBy(() -> cluster.parts(1).peers().peer(new NodeId(2)).hintsForMe())
                .isInstanceOfSatisfying(
                        PeerException.class,
                        e -> assertThat(e.kind()).isEqualTo(PeerException.Kind.UNREACHABLE))
                .cause()
                .hasMessageContaining("data node 3 is at the address of data node 2");
    }

    @Test
    void itNeitherCountsTwiceNorTakesTheOthersHints() throws Exception {
        try (RealCluster cluster = new RealCluster(root, 3).start(1, 2, 3)) {
            cluster.createDatabase("db");
            cluster.write(1, Consistency.ALL, "m v=1 " + T0);
            cluster.stop(2);
            cluster.stop(3);
            cluster.giveAddress(2, 3);
            cluster.start(3);

            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            cluster.write(1, Consistency.QUORUM, "m v=2 " + (T0 + 1))
                                    instanceof WriteOutcome.Written);

            await().untilAsserted(() -> assertMisdirected(cluster));
            assertThat(cluster.write(1, Consistency.ALL, "m v=3 " + (T0 + 2)))
                    .isInstanceOf(WriteOutcome.NotEnoughOwners.class);
            assertThat(cluster.parts(1).calls().status().getHintsList())
                    .anyMatch(queue -> queue.getForNode() == 2 && queue.getBytes() > 0);
        }
    }
}
