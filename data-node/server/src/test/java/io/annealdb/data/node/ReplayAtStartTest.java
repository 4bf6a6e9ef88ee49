package io.annealdb.data.node;

import static io.annealdb.data.node.RealCluster.T0;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.annealdb.data.peer.Peer;
import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.WriteOutcome;
import io.annealdb.points.ShardId;
import io.annealdb.query.exec.ColumnQuestion;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node serves while a shard of it is still being loaded. */
class ReplayAtStartTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String COUNT = "SELECT count(v) FROM m";
    private static final ColumnQuestion.Fields FIELDS = new ColumnQuestion.Fields("m");

    @TempDir private Path root;

    private static void restartWithSlowReplay(RealCluster cluster) throws Exception {
        cluster.stop(1);
        cluster.disk(1).holdFilesIn("series/db");
        cluster.start(1);
    }

    @Test
    void itsOtherOwnerIsReadAndWritesReachBoth() throws Exception {
        try (RealCluster cluster = new RealCluster(root, 2).start(1, 2)) {
            cluster.createDatabase("db");
            cluster.write(1, Consistency.ALL, "m v=1 " + T0);
            restartWithSlowReplay(cluster);
            await().atMost(PATIENCE).until(() -> cluster.parts(2).hintHolders().isEmpty());

            assertThat(cluster.write(1, Consistency.ONE, "m v=2 " + (T0 + 1)))
                    .isInstanceOf(WriteOutcome.Written.class);
            assertThat(cluster.query(1, COUNT)).endsWith(",2]]}]}]}\n");
            assertThat(cluster.parts(1).engine().pendingCount()).isEqualTo(1);
            assertThat(cluster.parts(1).calls().hintsFor(cluster.node(1).id()).points())
                    .as("kept on disk, should the node die again")
                    .isOne();
            assertThat(cluster.parts(1).hintHolders()).containsExactly("data-1");
            ShardId shard = cluster.shards().get(0).shard().id();
            assertThatThrownBy(() -> cluster.parts(1).calls().ask(shard, FIELDS, false))
                    .hasMessageContaining("hints may wait for it on node 1");

            cluster.disk(1).recover();
            await().atMost(PATIENCE).until(() -> cluster.parts(1).engine().pendingCount() == 0);
            assertThat(cluster.query(1, COUNT)).endsWith(",2]]}]}]}\n");
            await().atMost(PATIENCE).until(() -> cluster.values(1).size() == 2);
        }
    }

    @Test
    void aPeerWithHintsForItIsRefusedAtOnce() throws Exception {
        try (RealCluster cluster = new RealCluster(root, 2).start(1, 2)) {
            cluster.createDatabase("db");
            cluster.write(1, Consistency.ALL, "m v=1 " + T0);
            cluster.stop(1);
            cluster.write(2, Consistency.ONE, "m v=2 " + (T0 + 1));
            cluster.disk(1).holdFilesIn("series/db");
            cluster.start(1);

            ShardId shard = cluster.shards().get(0).shard().id();
            Peer restarted = cluster.parts(2).peers().peer(cluster.node(1).id());
            await().atMost(PATIENCE)
                    .untilAsserted(() ->
                            assertThatThrownBy(() -> restarted.ask(shard, FIELDS, false))
                                    .hasMessageContaining("hints may wait for it"));
        }
    }

    @Test
    void aSoleOwnerAnswersForOtherShardsAndForThatOneWhenItIsWhole() throws Exception {
        try (RealCluster cluster = new RealCluster(root, 1).start(1)) {
            cluster.createDatabase("db");
            cluster.createDatabase("other");
            cluster.write(1, Consistency.ONE, "m v=1 " + T0);
            cluster.parts(1)
                    .points()
                    .write("other", null, RealCluster.rows("m v=7 " + T0), Consistency.ONE);
            restartWithSlowReplay(cluster);
            FutureTask<String> waiting = new FutureTask<>(() -> cluster.query(1, COUNT));
            new Thread(waiting).start();
            await().atMost(PATIENCE).until(() -> cluster.query(1, "SHOW QUERIES").contains(COUNT));

            assertThat(cluster.query(1, "SELECT v FROM other..m")).endsWith(",7]]}]}]}\n");
            assertThat(cluster.get(1, "/health")).contains("\"pass\"");
            assertThat(cluster.get(1, "/health?caught-up=true")).contains("replaying the logs");
            assertThat(cluster.get(1, "/metrics")).contains("storage_shards_pending 1");
            assertThat(waiting).isNotDone();

            cluster.disk(1).recover();
            assertThat(waiting.get()).endsWith(",1]]}]}]}\n");
        }
    }
}
