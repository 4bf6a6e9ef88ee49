package io.annealdb.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.codahale.metrics.Meter;
import io.annealdb.meta.client.MetaClient;
import io.annealdb.points.NodeId;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.MoveShard;
import io.annealdb.proto.RepairStateProto;
import io.annealdb.proto.SetRepairConfig;
import io.annealdb.repair.job.HopPhase;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.job.JobState;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.RepairKind;
import io.annealdb.repair.job.ShardRepair;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repair jobs over real Raft and gRPC; the data nodes hold sets of numbers. There is one meta node:
 * of several another one may come to lead on a busy machine, and run a hop again.
 */
class RepairJobsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir private static Path dir;
    private static MetaCluster cluster;
    private static MetaClient client;
    private Duration ahead = Duration.ZERO;
    private RepairedShard shard;
    private FakeDataNodes data;

    @BeforeAll
    static void aMetaNode() throws IOException {
        cluster = new MetaCluster(dir, 1).startAll();
        client = cluster.client();
        RepairedShard.configure(client, SetRepairConfig.newBuilder().setEnabled(false));
    }

    @AfterAll
    static void stopMetaNode() {
        cluster.close();
    }

    @BeforeEach
    void threeDataNodes() throws IOException {
        shard = new RepairedShard(client);
        data = shard.data;
    }

    @AfterEach
    void dropDatabaseAndStopDataNodes() throws IOException {
        shard.close();
    }

    private static List<HopPhase> phases(RepairJob job) {
        return job.shards().get(0).hops().stream().map(HopReport::phase).toList();
    }

    @Test
    void aRingMakesAllOwnersEqualAndIsRecorded() throws Exception {
        Meter hops = cluster.metrics(cluster.leader()).meter("repair.hops");
        long before = hops.getCount();
        RepairJob job = shard.awaitEnd(shard.startRepair());
        assertThat(job.state()).isEqualTo(JobState.DONE);
        ShardRepair repaired = job.shards().get(0);
        assertThat(repaired.certified()).isTrue();
        assertThat(data.begun).containsExactly("1→2", "2→3", "3→1", "1→2");
        assertThat(repaired.hops())
                .extracting(HopReport::pointsSent)
                .containsExactly(1L, 2L, 2L, 1L);
        assertThat(job.gatherBytes()).isPositive();
        assertThat(job.finished().orElseThrow()).isAfterOrEqualTo(job.started().orElseThrow());
        assertThat(data.whole).contains(job.name() + " 1", job.name() + " 2", job.name() + " 3");
        shard.assertAllEqual();
        assertThat(hops.getCount()).isEqualTo(before + 4);
    }

    @Test
    void aPauseStopsTheHopAtOnceAndAResumeGoesOn() throws Exception {
        data.hold();
        long id = shard.startRepair();
        await().atMost(PATIENCE).until(() -> data.begun.size() == 1);
        shard.setState(id, RepairStateProto.PAUSED);
        await().atMost(PATIENCE).until(() -> data.cancelled.size() == 1);
        data.release();
        assertThat(shard.job(id).state()).isEqualTo(JobState.PAUSED);
        shard.setState(id, RepairStateProto.QUEUED);
        assertThat(shard.awaitEnd(id).state()).isEqualTo(JobState.DONE);
        shard.assertAllEqual();
    }

    @Test
    void whatAHopSentBeforeAPauseIsCountedToTheLastChunk() throws Exception {
        data.hold();
        data.tellsAtStop = true;
        long id = shard.startRepair();
        await().atMost(PATIENCE).until(() -> data.begun.size() == 1);
        shard.setState(id, RepairStateProto.PAUSED);
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(shard.job(id).shards().get(0).hops().get(0))
                                .satisfies(hop -> {
                                    assertThat(hop.pointsSent()).isEqualTo(2);
                                    assertThat(hop.valuesSent()).isEqualTo(3);
                                    assertThat(hop.payloadBytes()).isEqualTo(40);
                                }));
        data.tellsAtStop = false;
        data.release();
        shard.setState(id, RepairStateProto.QUEUED);
        assertThat(shard.awaitEnd(id).shards().get(0).hops().get(0).pointsSent())
                .as("and the one that it sent when it went on")
                .isEqualTo(3);
        shard.assertAllEqual();
    }

    @Test
    void aCancelledJobStopsAtOnceAndStays() throws Exception {
        data.hold();
        long id = shard.startRepair();
        await().atMost(PATIENCE).until(() -> data.begun.size() == 1);
        shard.setState(id, RepairStateProto.CANCELLED);
        await().atMost(PATIENCE).until(() -> data.cancelled.size() == 1);
        data.release();
        await().atMost(PATIENCE)
                .until(() -> phases(shard.job(id)).stream().allMatch(HopPhase.ABANDONED::equals));
        assertThat(shard.job(id).state()).isEqualTo(JobState.CANCELLED);
        assertThat(data.begun).hasSize(1);
        assertThat(data.valuesOf(2)).containsExactly(102L);
    }

    @Test
    void anOwnerThatIsAwayIsNamedAndNothingIsCertified() throws Exception {
        data.kill(3);
        RepairJob job = shard.awaitEnd(shard.startRepair());
        assertThat(job.state()).isEqualTo(JobState.DONE);
        assertThat(job.shards().get(0).certified()).isFalse();
        assertThat(job.shards().get(0).absent()).containsExactly(new NodeId(3));
        assertThat(data.valuesOf(1)).isEqualTo(data.valuesOf(2)).isEqualTo(Set.of(101L, 102L));
    }

    @Test
    void beforeAnOwnerGoesCopiesThatStayAreReadUntilOneIsSound() throws Exception {
        data.rotten.add(1);
        MoveShard.Builder removal =
                MoveShard.newBuilder().setShardId(shard.id.value()).setFromNode(3);
        long id = shard.execute(MetaCommand.newBuilder().setMoveShard(removal)).getRepairId();
        assertThat(shard.awaitEnd(id).state()).isEqualTo(JobState.DONE);
        assertThat(data.verified).containsExactly(1, 2);
        assertThat(shard.image().shard(shard.id).orElseThrow().shard().ownerNodes())
                .containsExactly(new NodeId(1), new NodeId(2));
    }

    /** Lets time pass, and the data nodes live. */
    private void pass(Duration time) {
        ahead = ahead.plus(time);
        cluster.setClockAhead(ahead);
        for (int node = 1; node <= 3; node++) {
            shard.heartbeat(node);
        }
    }

    private Optional<RepairJob> backgroundJob() {
        return shard.image().repairs().stream()
                .filter(job -> job.order().kind() == RepairKind.BACKGROUND)
                .filter(job -> job.shard(shard.id).isPresent())
                .findFirst();
    }

    @Test
    void whatDiffersIsRepairedUnaskedUntilSomebodySwitchesItOff() throws Exception {
        RepairedShard.configure(
                client,
                SetRepairConfig.newBuilder().setEnabled(true).setCheckIntervalMillis(1_000));
        data.hold();
        await().atMost(PATIENCE)
                .until(() -> {
                    pass(Duration.ofSeconds(3));
                    return backgroundJob().isPresent() && !data.begun.isEmpty();
                });
        RepairedShard.configure(client, SetRepairConfig.newBuilder().setEnabled(false));
        await().atMost(PATIENCE).until(() -> data.cancelled.size() == data.begun.size());
        assertThat(backgroundJob().orElseThrow().state()).isEqualTo(JobState.CANCELLED);
        data.release();
        pass(Duration.ofMinutes(5));
        assertThat(data.valuesOf(2)).containsExactly(102L);
        RepairedShard.configure(client, SetRepairConfig.newBuilder().setEnabled(true));
        await().atMost(PATIENCE)
                .until(() -> {
                    pass(Duration.ofSeconds(3));
                    return data.valuesOf(2).equals(RepairedShard.UNION)
                            && data.valuesOf(3).equals(RepairedShard.UNION);
                });
        RepairedShard.configure(
                client,
                SetRepairConfig.newBuilder().setEnabled(false).setCheckIntervalMillis(60_000));
    }
}
