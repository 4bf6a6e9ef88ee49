package io.annealdb.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.annealdb.meta.client.MetaClient;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.proto.SetRepairConfig;
import io.annealdb.repair.job.HopPhase;
import io.annealdb.repair.job.JobState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A repair job is the cluster's, not that of the meta node that runs it. */
@Tag("long")
class RepairJobsOfThreeMetaNodesIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir private Path dir;
    private MetaCluster cluster;
    private RepairedShard shard;
    private MetaClient client;
    private FakeDataNodes data;

    @BeforeEach
    void withoutBackgroundRepair() throws IOException {
        cluster = new MetaCluster(dir, 3).startAll();
        client = cluster.client();
        RepairedShard.configure(client, SetRepairConfig.newBuilder().setEnabled(false));
        shard = new RepairedShard(client);
        data = shard.data;
    }

    @AfterEach
    void stop() {
        data.close();
        cluster.close();
    }

    @Test
    void anyMetaNodeTellsTheLiveProgress() throws Exception {
        data.hold();
        long id = shard.startRepair();
        for (String name : List.of("meta-1", "meta-2", "meta-3")) {
            MetaClient one = cluster.client(name);
            await().atMost(PATIENCE)
                    .ignoreException(MetaUnavailableException.class)
                    .until(() ->
                            one.repair(id).orElseThrow().shards().get(0).hops().stream()
                                    .anyMatch(hop ->
                                            hop.phase() == HopPhase.STREAMING
                                                    && hop.pointsPlanned() == 9));
        }
        assertThat(shard.image().repair(id).orElseThrow().shards().get(0).hops())
                .allMatch(hop -> hop.phase() == HopPhase.PLANNED);
        data.release();
        assertThat(shard.awaitEnd(id).state()).isEqualTo(JobState.DONE);
        assertThat(client.repair(77)).isEmpty();
    }

    @Test
    void aJobOutlivesItsLeader() throws Exception {
        data.hold();
        long id = shard.startRepair();
        await().atMost(PATIENCE).until(() -> !data.begun.isEmpty());
        String leader = cluster.leader();
        cluster.stop(leader);
        cluster.leader();
        data.release();
        assertThat(shard.awaitEnd(id).state()).isEqualTo(JobState.DONE);
        assertThat(shard.job(id).shards().get(0).certified()).isTrue();
        assertThat(data.cancelled).contains("1→2");
        shard.assertAllEqual();
        cluster.start(leader);
        cluster.awaitReady();
    }
}
