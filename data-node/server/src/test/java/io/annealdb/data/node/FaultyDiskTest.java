package io.annealdb.data.node;

import static io.annealdb.data.node.RealCluster.T0;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.WriteOutcome;
import io.annealdb.image.Owner;
import io.annealdb.image.ShardInfo;
import io.annealdb.points.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A disk that hangs or fails costs neither the node nor the answers of the cluster. */
class FaultyDiskTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String COUNT = "SELECT count(v) FROM m";

    @TempDir private Path root;

    @Test
    void whileItHangsOtherOwnersAreReadAndWritesOfPeersAreRefused() throws Exception {
        try (RealCluster cluster = new RealCluster(root, 2).start(1, 2, 3).awaitCaughtUp()) {
            cluster.createDatabase("db");
            cluster.write(1, Consistency.ALL, "m v=1 " + T0);
            ShardInfo shard = cluster.shards().get(0).shard();
            List<NodeId> owners = shard.owners().stream().map(Owner::node).toList();
            int stranger = 6 - owners.get(0).value() - owners.get(1).value();
            int hanging = cluster.parts(stranger).ownerChoice().order(shard).get(0).value();
            await().atMost(PATIENCE)
                    .until(() -> !cluster.query(hanging, COUNT).contains("messages"));

            cluster.disk(hanging).hang();
            cluster.write(hanging, Consistency.ONE, "m v=2 " + (T0 + 1));

            for (int node : List.of(hanging, stranger)) {
                assertThat(cluster.query(node, COUNT)).endsWith(",2]]}]}]}\n");
            }
            await().atMost(PATIENCE)
                    .until(() ->
                            !cluster.get(hanging, "/metrics").contains("disk_stalled_seconds 0"));
            assertThat(cluster.write(stranger, Consistency.ALL, "m v=3 " + (T0 + 2)).toString())
                    .contains("its disk has not answered");

            cluster.disk(hanging).recover();
            await().atMost(PATIENCE).until(() -> cluster.values(hanging).size() == 3);
        }
    }

    @Test
    void whileItFailsTheNodeSaysSo() throws Exception {
        try (RealCluster cluster = new RealCluster(root, 1).start(1)) {
            cluster.createDatabase("db");
            cluster.write(1, Consistency.ONE, "m v=1 " + T0);

            cluster.disk(1).fail();
            assertThat(cluster.write(1, Consistency.ONE, "m v=2 " + (T0 + 1)))
                    .isNotInstanceOf(WriteOutcome.Written.class);
            assertThat(cluster.get(1, "/health")).contains("its disk fails: Input/output error");
            assertThat(cluster.get(1, "/metrics")).contains("disk_failing 1");

            cluster.disk(1).recover();
            await().atMost(PATIENCE)
                    .until(() ->
                            cluster.write(1, Consistency.ONE, "m v=3 " + (T0 + 2))
                                    instanceof WriteOutcome.Written);
            assertThat(cluster.get(1, "/health")).contains("\"pass\"");
        }
    }
}
