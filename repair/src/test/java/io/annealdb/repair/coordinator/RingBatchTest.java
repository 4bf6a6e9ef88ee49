package io.annealdb.repair.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.job.JobState;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardRepair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RingBatchTest {
    /** Shards 7 and up, of each of which the first owner alone has a point. */
    private static TestCluster differing(int shards, int owners) {
        TestCluster cluster = TestCluster.of(owners);
        for (int id = 7; id < 7 + shards; id++) {
            cluster.addShard(new ShardId(id), owners);
            cluster.write(new ShardId(id), 1);
        }
        return cluster;
    }

    private static RepairJob repair(TestCluster cluster) {
        cluster.startJob(1, false);
        return cluster.run();
    }

    private static List<Long> uncertified(RepairJob job) {
        return job.shards().stream()
                .filter(shard -> !shard.certified())
                .map(shard -> shard.shard().value())
                .toList();
    }

    private static List<Long> shardsOfHops(TestCluster cluster) {
        List<Long> shards = new ArrayList<>();
        cluster.failing(hop -> shards.add(hop.shard().value()));
        return shards;
    }

    private static Duration waited(TestCluster cluster) {
        return Duration.between(TestCluster.T0, cluster.now);
    }

    @Test
    void aFullBatchTakesTheCallsAndRecordsOfOneShard() {
        TestCluster one = differing(1, 3);
        TestCluster many = differing(32, 3);

        repair(one);

        assertThat(uncertified(repair(many))).isEmpty();
        assertThat(many.rootCalls).isEqualTo(one.rootCalls);
        assertThat(many.records).isEqualTo(one.records);
        assertThat(many.commits).singleElement().satisfies(all -> assertThat(all).hasSize(32));
        assertThat(many.ended).hasSize(3);
        assertThat(many.promises).isEqualTo(one.promises);
        assertThat(many.fences()).isEmpty();
    }

    @Test
    void oneShardMoreMakesAnotherBatch() {
        TestCluster cluster = differing(33, 3);

        assertThat(uncertified(repair(cluster))).isEmpty();
        assertThat(cluster.commits).extracting(List::size).containsExactly(32, 1);
        assertThat(cluster.promises).containsExactly("within 480 s");
    }

    @Test
    void aLargeShardHasItsRingAlone() {
        TestCluster cluster = differing(4, 2);
        cluster.large.addAll(Set.of(new ShardId(8), new ShardId(10)));
        List<Long> hops = shardsOfHops(cluster);

        assertThat(uncertified(repair(cluster))).isEmpty();
        assertThat(hops).containsExactly(7L, 9L, 7L, 9L, 8L, 8L, 10L, 10L);
        assertThat(cluster.promises).containsExactly("within 364 s");
    }

    @Test
    void aCopyThatIsBeingSummedIsWaitedForInARingOfItsOwn() {
        TestCluster cluster = differing(3, 2);
        cluster.summingCalls.put(new ShardId(8), 20);
        List<Long> hops = shardsOfHops(cluster);

        assertThat(uncertified(repair(cluster))).isEmpty();
        assertThat(hops).containsExactly(7L, 9L, 7L, 9L, 8L, 8L);
        assertThat(cluster.promises)
                .hasSize(2)
                .last()
                .asString()
                .contains("had to sum its copy of shard 8");
    }

    @Test
    void aCopyThatIsSummedAfterItsRingIsCertified() {
        TestCluster cluster = differing(1, 2);
        cluster.beforeHop(2, () -> cluster.summingCalls.put(new ShardId(7), 20));

        assertThat(uncertified(repair(cluster))).isEmpty();
    }

    @Test
    void aSumThatNeverEndsLeavesTheOtherOwnersToBeRepaired() {
        TestCluster cluster = differing(1, 3);
        cluster.summingCalls.put(new ShardId(7), Integer.MAX_VALUE);

        var shard = repair(cluster).shards().get(0);

        assertThat(shard.equal()).containsExactly(new NodeId(1), new NodeId(3));
        assertThat(shard.note()).contains("had to sum", "again later");
    }

    @Test
    void noLossIsAcceptedBesideACopyThatIsBeingSummed() {
        TestCluster cluster = differing(1, 2);
        cluster.loseDisk(1);
        cluster.summingCalls.put(new ShardId(7), Integer.MAX_VALUE);
        cluster.startJob(1, true);

        assertThat(cluster.run().shards().get(0).note()).contains("again later");
        assertThat(cluster.accepted).isEmpty();
    }

    @Test
    void anOwnerThatDiesCostsOneFailedHop() {
        TestCluster cluster = differing(10, 3);
        cluster.beforeHop(3, () -> cluster.kill(2));

        RepairJob job = repair(cluster);

        assertThat(job.state()).isEqualTo(JobState.DONE);
        assertThat(job.shards())
                .allSatisfy(shard -> {
                    assertThat(shard.absent()).containsExactly(new NodeId(2));
                    assertThat(shard.equal()).containsExactly(new NodeId(1), new NodeId(3));
                });
        assertThat(cluster.hopsOrdered).as("two, the failed one, two for each shard").isEqualTo(23);
    }

    @Test
    void aShardWhoseHopsFailKeepsNoOtherFromItsCertificate() {
        TestCluster cluster = differing(5, 2);
        cluster.failing(hop -> {
            if (hop.shard().value() == 9) {
                throw new IllegalStateException("a broken block");
            }
        });

        RepairJob job = repair(cluster);

        assertThat(job.state()).isEqualTo(JobState.FAILED);
        assertThat(uncertified(job)).containsExactly(9L);
        assertThat(cluster.fences()).isEmpty();
    }

    @Test
    void norDoShardsThatFailTheCallForRoots() {
        TestCluster cluster = differing(8, 2);
        cluster.unanswerable.addAll(Set.of(new ShardId(7), new ShardId(8)));

        assertThat(uncertified(repair(cluster))).containsExactly(7L, 8L);
    }

    @Test
    void aShardWhoseEndIsRefusedLeavesNoOtherFenced() {
        TestCluster cluster = differing(5, 2);
        cluster.unendable.add(new ShardId(9));

        repair(cluster);

        assertThat(cluster.ended.stream().flatMap(message -> message.shards().keySet().stream()))
                .extracting(ShardId::value)
                .containsExactlyInAnyOrder(7L, 7L, 8L, 8L, 10L, 10L, 11L, 11L);
    }

    @Test
    void anOwnerThatIsAwayIsNotAskedShardByShard() {
        List<Integer> calls = new ArrayList<>();
        for (int shards : List.of(1, 32)) {
            TestCluster cluster = differing(shards, 3);
            cluster.kill(3);
            repair(cluster);
            calls.add(cluster.rootCalls);
        }

        assertThat(calls.get(1)).isEqualTo(calls.get(0) + 2);
    }

    @Test
    void ringsThatHaveSentNothingWaitAsLongAsTheOthers() {
        TestCluster cluster = differing(10, 2);
        cluster.coming = Set.of(new NodeId(2));
        cluster.beforeHop(3, () -> cluster.kill(2));
        cluster.whileWaiting =
                () -> {
                    if (waited(cluster).toSeconds() > 30) {
                        cluster.revive(2);
                    }
                };

        assertThat(uncertified(repair(cluster))).isEmpty();
    }

    @Test
    void shardsWhoseSizeIsNotKnownGoAlone() throws Exception {
        TestCluster cluster = differing(2, 2);
        List<Long> hops = shardsOfHops(cluster);
        List.of(1, 2).forEach(cluster::kill);
        cluster.startJob(1, false);
        JobRun run = cluster.coordinator().begin(1);
        run.step(); // it begins
        run.step(); // its look at all shards
        List.of(1, 2).forEach(cluster::revive);

        while (run.step()) {}

        assertThat(hops).containsExactly(7L, 7L, 8L, 8L);
        assertThat(cluster.promises).last().asString().startsWith("within 240 s");
    }

    @Test
    void aDiskThatIsLostIsOneReasonToPromiseAnew() {
        TestCluster cluster = differing(10, 3);
        cluster.beforeHop(35, () -> cluster.loseDisk(2));

        assertThat(uncertified(repair(cluster))).isEmpty();
        assertThat(cluster.promises).hasSize(2).last().asString().contains("data-2 lost its copy");
    }

    @Test
    void theLossesOfABatchAreAcceptedTogether() {
        TestCluster cluster = differing(10, 1);
        cluster.loseDisk(1);
        cluster.startJob(1, true);

        assertThat(uncertified(cluster.run())).isEmpty();
        assertThat(cluster.accepted).hasSize(10);
        assertThat(cluster.acceptances).isOne();
    }

    @Test
    void aShardThatIsDroppedLeavesTheBatch() {
        TestCluster cluster = differing(3, 2);
        cluster.beforeHop(2, cluster::drop);

        assertThat(uncertified(repair(cluster))).isEmpty();
        assertThat(cluster.repair().note()).isEqualTo(ShardRepair.DROPPED);
    }

    @Test
    void aPauseBeginsNoFurtherHopAndLosesNone() {
        TestCluster cluster = differing(10, 2);
        cluster.beforeHop(4, () -> cluster.command(JobState.PAUSED, ""));

        repair(cluster);

        assertThat(cluster.hopsOrdered).isEqualTo(4);
        assertThat(cluster.fences()).isEmpty();
        cluster.command(JobState.QUEUED, "");
        RepairJob job = cluster.run();
        assertThat(uncertified(job)).isEmpty();
        assertThat(job.shards())
                .allSatisfy(shard ->
                        assertThat(shard.hops().stream().mapToLong(HopReport::pointsSent).sum())
                                .isOne());
    }

    @Test
    void aCancelEndsAllRingsOfTheBatch() {
        TestCluster cluster = differing(10, 2);
        cluster.beforeHop(4, () -> cluster.command(JobState.CANCELLED, ""));

        assertThat(repair(cluster).shards())
                .extracting(ShardRepair::note)
                .containsOnly("cancelled");
        assertThat(cluster.hopsOrdered).isEqualTo(4);
        assertThat(cluster.fences()).isEmpty();
    }

    @Test
    void theNextLeaderGoesOnWithHopsThatWereNotRecorded() {
        TestCluster cluster = differing(10, 3);
        cluster.beforeHop(15, () -> cluster.leading = false);
        repair(cluster);
        cluster.leading = true;

        assertThat(uncertified(cluster.run())).isEmpty();
    }

    @Test
    void anOwnerThatComesAndIsAwayIsAwaitedAsLongAsForOneShard() {
        List<Duration> waits = new ArrayList<>();
        for (int shards : List.of(1, 10)) {
            TestCluster cluster = differing(shards, 3);
            cluster.coming = Set.of(new NodeId(3));
            cluster.kill(3);
            repair(cluster);
            waits.add(waited(cluster));
        }

        assertThat(waits.get(1))
                .isEqualTo(waits.get(0))
                .isGreaterThanOrEqualTo(Duration.ofSeconds(4));
    }

    @Test
    void theHopsOfSmallShardsTogetherHoldToTheRate() {
        TestCluster cluster = differing(40, 2);
        cluster.rate = 200;

        long payload =
                repair(cluster).shards().stream()
                        .flatMap(shard -> shard.hops().stream())
                        .mapToLong(HopReport::payloadBytes)
                        .sum();

        assertThat(payload).isGreaterThan(5 * cluster.rate);
        assertThat(waited(cluster).toMillis()).isEqualTo(payload * 1000 / cluster.rate - 1000);
    }
}
