package io.annealdb.repair.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.job.ShardRepair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rings of shards whose owners change. */
class OwnersComeAndGoTest {
    /** What was copied to it would be copied again. */
    @Test
    void anOwnerThatIsToComeIsWaitedForAtTheEndThoughItIsAwayForAWhile() {
        TestCluster cluster = RepairCoordinatorTest.threeThatDiffer();
        cluster.coming = Set.of(new NodeId(3));
        cluster.startJob(1, false);
        cluster.beforeHop(4, () -> cluster.kill(3));
        Instant back = cluster.now.plus(TestCluster.AWAY_MAX).minusSeconds(10);
        cluster.whileWaiting =
                () -> {
                    if (cluster.now.isAfter(back)) {
                        cluster.revive(3);
                    }
                };
        assertThat(cluster.run().certified()).isTrue();
        assertThat(cluster.hops())
                .containsExactly("1→2 verified", "2→3 verified", "3→1 verified", "1→2 verified");
    }

    @Test
    void anOwnerThatIsToGoIsNotWaitedForWithoutEnd() {
        TestCluster cluster = RepairCoordinatorTest.threeThatDiffer();
        cluster.leaving = Set.of(new NodeId(3));
        cluster.startJob(1, false);
        cluster.beforeHop(4, () -> cluster.kill(3));
        assertThat(cluster.run().certified()).isFalse();
        assertThat(cluster.repair().absent()).containsExactly(new NodeId(3));
        assertThat(Duration.between(TestCluster.T0, cluster.now))
                .isBetween(TestCluster.AWAY_MAX, TestCluster.AWAY_MAX.multipliedBy(2));
    }

    /** The digests are equal; the copy that goes is the last that can be read. */
    @Test
    void rotThatNobodyHasReadIsHealedBeforeAnOwnerGoes() {
        TestCluster cluster = TestCluster.of(3);
        cluster.write(0, 100, 1, 2, 3);
        cluster.leaving = Set.of(new NodeId(1));
        cluster.rotten.add(2);
        cluster.startJob(1, false);
        assertThat(cluster.run().certified()).isTrue();
        assertThat(cluster.script.subList(0, 2))
                .containsExactly("verify 2 broken", "verify 3 sound");
        assertThat(cluster.copy(2).visible()).hasSize(100);
        assertThat(cluster.repair().equal()).hasSize(3);
    }

    @Test
    void oneSoundCopyThatStaysIsEnoughAndWhereNobodyGoesNothingIsRead() {
        TestCluster cluster = TestCluster.of(3);
        cluster.write(0, 100, 1, 2, 3);
        cluster.leaving = Set.of(new NodeId(1));
        cluster.startJob(1, false);
        assertThat(cluster.run().certified()).isTrue();
        assertThat(cluster.script)
                .filteredOn(line -> line.startsWith("verify"))
                .containsExactly("verify 2 sound");
        cluster.leaving = Set.of();
        cluster.coming = Set.of(new NodeId(3));
        cluster.script.clear();
        cluster.startJob(1, false);
        assertThat(cluster.run().certified()).isTrue();
        assertThat(cluster.script).noneMatch(line -> line.startsWith("verify"));
    }

    /**
     * Else, should the third die, the copy that was filled would not count, although it has all.
     */
    @Test
    void anOwnerGoesOnceTheOneThatWasFilledKnowsThatItIsWhole() {
        TestCluster cluster = TestCluster.of(3);
        cluster.write(0, 100, 1, 2);
        cluster.copy(3).become(ReplicaHealth.MISSING);
        cluster.coming = Set.of(new NodeId(3));
        cluster.leaving = Set.of(new NodeId(1));
        cluster.deaf.add(new NodeId(3));
        cluster.startJob(1, false);
        assertThat(cluster.run().certified()).isFalse();
        assertThat(cluster.repair().equal()).as("nobody may go").isEmpty();
        assertThat(cluster.repair().note())
                .contains("data-3 could not be notified that its copy is whole");

        cluster.whileWaiting = cluster.deaf::clear;
        cluster.startJob(1, false);
        assertThat(cluster.run().certified()).isTrue();
        assertThat(cluster.repair().equal()).hasSize(3);
        assertThat(cluster.copy(3).health()).isEqualTo(ReplicaHealth.WHOLE);
    }

    @Test
    void aJobWaitsForANodeOnceAndNotForEachOfItsShards() {
        TestCluster cluster = TestCluster.of(3);
        for (int more = 100; more < 110; more++) {
            cluster.addShard(new ShardId(more), 3);
        }
        cluster.coming = Set.of(new NodeId(3));
        cluster.kill(3);
        cluster.startJob(1, false);
        assertThat(cluster.run().certified()).isFalse();
        assertThat(Duration.between(TestCluster.T0, cluster.now))
                .isLessThan(Duration.ofSeconds(4 * 10));
    }

    @Test
    void shardsThatMoveAreNotFencedBeforeTheirRings() throws Exception {
        TestCluster cluster = RepairCoordinatorTest.threeThatDiffer();
        cluster.leaving = Set.of(new NodeId(3));
        firstLook(cluster);
        assertThat(cluster.fences()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void nothingIsSentForAMoveWhoseSourceOrTargetIsGivenUp(int dead) {
        TestCluster cluster = TestCluster.of(3);
        cluster.write(0, 100, 1);
        cluster.write(100, 200, 2);
        cluster.coming = Set.of(new NodeId(3));
        cluster.leaving = Set.of(new NodeId(1));
        cluster.kill(dead);
        cluster.startJob(2, false);

        cluster.run();

        assertThat(cluster.repair().note()).contains("data-" + dead + " did not answer");
        assertThat(cluster.repair().hops()).noneMatch(HopReport::ran);
        assertThat(cluster.repair().equal()).isEmpty();
    }

    @Test
    void aDamagedCopyThatStaysIsReadTooBeforeAnOwnerGoes() {
        TestCluster cluster = TestCluster.of(2);
        cluster.write(0, 100, 1, 2);
        cluster.leaving = Set.of(new NodeId(1));
        cluster.copy(2).become(ReplicaHealth.DAMAGED);
        cluster.rotten.add(2);
        cluster.startJob(1, false);
        cluster.run();
        assertThat(cluster.script).contains("verify 2 broken");
        assertThat(cluster.copy(2).visible()).hasSize(100);
    }

    @Test
    void aNewLeaderDoesNotTakeTheFirstRingForTheLast() throws Exception {
        TestCluster cluster = TestCluster.of(2);
        cluster.write(0, 100, 1);
        cluster.startJob(1, false);
        cluster.run();
        ShardRepair first = cluster.repair();
        cluster.coming = Set.of(new NodeId(1));
        cluster.write(100, 101, 1);
        cluster.startJob(1, false);
        ShardRepair steppedBack = cluster.repair().withHops(first.hops()).withEqual(first.equal());
        cluster.record(1, List.of(steppedBack), 0);
        cluster.script.clear();

        JobRun run = cluster.coordinator().begin(1);
        while (cluster.repair() == steppedBack) {
            assertThat(run.step()).isTrue();
        }
        assertThat(cluster.repair().hops())
                .as("its first plan has a ring of its own")
                .hasSize(2 * first.hops().size());

        cluster.run();
        assertThat(cluster.script).first().isEqualTo("hop 1→2 sent 1");
    }

    @Test
    void anOwnerThatComesIsNotAskedBeforeItsRing() throws Exception {
        TestCluster cluster = RepairCoordinatorTest.threeThatDiffer();
        cluster.coming = Set.of(new NodeId(3));
        assertThat(firstLook(cluster)).isEqualTo(2);
    }

    @Test
    void theEmptyCopyOfAnOwnerThatComesIsNoLossToThePromise() {
        TestCluster cluster = TestCluster.of(3);
        cluster.write(0, 100, 1, 2);
        cluster.copy(3).become(ReplicaHealth.MISSING);
        cluster.startJob(1, false);
        cluster.run();
        List<String> ofThreeOwners = List.copyOf(cluster.promises);

        cluster.promises.clear();
        cluster.copy(3).become(ReplicaHealth.MISSING);
        cluster.write(100, 101, 1, 2);
        cluster.coming = Set.of(new NodeId(3));
        cluster.startJob(1, false);

        assertThat(cluster.run().certified()).isTrue();
        assertThat(cluster.promises).hasSize(1).isEqualTo(ofThreeOwners);
    }

    /** Starts a job, and runs it until owners were asked for roots; how many were. */
    private static int firstLook(TestCluster cluster) throws Exception {
        cluster.startJob(1, false);
        JobRun run = cluster.coordinator().begin(1);
        int[] asked = {0};
        cluster.whileAsked(() -> asked[0]++);
        while (asked[0] == 0) {
            run.step();
        }
        return asked[0];
    }
}
