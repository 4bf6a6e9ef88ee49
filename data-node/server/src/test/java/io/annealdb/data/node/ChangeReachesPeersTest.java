package io.annealdb.data.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.annealdb.data.peer.Peer;
import io.annealdb.data.write.Consistency;
import io.annealdb.image.ClusterImage;
import io.annealdb.points.ShardId;
import io.annealdb.proto.EnsureGroups;
import io.annealdb.proto.MetaCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What one node has acknowledged, the next request finds at another, whose watch is late. */
class ChangeReachesPeersTest {
    private static final long WEEK = Duration.ofDays(7).toNanos();

    /** Versions of images do not compare: each owner that reports a new copy makes another. */
    private static List<ShardId> shards(ClusterImage image) {
        return image.shards().stream().map(place -> place.shard().id()).toList();
    }

    @Test
    void anOwnerIsReadThatHasNotReceivedItsShardYet(@TempDir Path root) throws Exception {
        try (RealCluster cluster = new RealCluster(root, 1).start(1).awaitCaughtUp()) {
            cluster.createDatabase("db");
            cluster.meta.muteWatches();
            cluster.execute(
                    MetaCommand.newBuilder()
                            .setEnsureGroups(
                                    EnsureGroups.newBuilder()
                                            .setDatabase("db")
                                            .setRetentionPolicy("autogen")
                                            .addTimes(RealCluster.T0)));

            assertThat(cluster.shards()).hasSize(1);
            assertThat(cluster.values(1)).isEmpty();
        }
    }

    @Test
    void statementsAndNewShardGroups(@TempDir Path root) throws Exception {
        try (RealCluster cluster = new RealCluster(root, 1).start(1, 2)) {
            cluster.createDatabase("db");
            long version = cluster.meta.image().version();
            Peer second = cluster.parts(1).peers().peer(cluster.parts(2).self());
            cluster.parts(1).images().linearizable();
            await().until(() -> second.awaitImage(version).join());
            cluster.meta.muteWatches();
            // Each attempt is another change: on a busy machine a peer may miss the timeout.
            AtomicInteger attempt = new AtomicInteger();
            await().untilAsserted(() -> {
                String name = "p" + attempt.incrementAndGet();
                cluster.query(
                        1,
                        "CREATE RETENTION POLICY %s ON db DURATION 1d REPLICATION 1"
                                .formatted(name));
                assertThat(cluster.query(2, "SHOW RETENTION POLICIES")).contains(name);
            });
            await().untilAsserted(() -> {
                // Owners take turns, and one that is written to asks for the image.
                for (int owner = 0; owner < 2; owner++) {
                    long time = RealCluster.T0 + attempt.incrementAndGet() * WEEK;
                    cluster.write(1, Consistency.ALL, "cpu v=1 " + time);
                    assertThat(shards(cluster.parts(2).images().image()))
                            .hasSameElementsAs(shards(cluster.meta.image()));
                }
            });
        }
    }
}
