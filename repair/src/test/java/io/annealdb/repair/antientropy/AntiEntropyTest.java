package io.annealdb.repair.antientropy;

import static io.annealdb.repair.antientropy.WatchedCluster.INTERVAL;
import static io.annealdb.repair.antientropy.WatchedCluster.OWNERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.CellSet;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three owners whose copies are sets of numbers, and a clock that the test turns. */
class AntiEntropyTest {
    private final WatchedCluster cluster = new WatchedCluster();
    private final AntiEntropyCounts counts = new AntiEntropyCounts();
    private final AntiEntropy work = new AntiEntropy(cluster, cluster, () -> cluster.now, counts);

    private void pass(Duration time) throws Exception {
        Instant end = cluster.now.plus(time);
        do {
            Duration rest = work.step();
            cluster.now = cluster.now.plus(rest);
        } while (cluster.now.isBefore(end));
    }

    private void pass(long seconds) throws Exception {
        pass(Duration.ofSeconds(seconds));
    }

    @Test
    void equalCertifiedShardsAreRenewedInMemoryAndNothingIsStarted() throws Exception {
        LongStream.rangeClosed(1, 130).forEach(cluster::shard);
        pass(61);
        assertThat(cluster.stood).hasSize(130);
        assertThat(cluster.started).isEmpty();
    }

    @Test
    @Tag("long")
    void thousandsOfShardsAreGoneThroughLessOftenAndAllLookedAt() throws Exception {
        LongStream.rangeClosed(1, 6_000).forEach(cluster::shard);
        assertThat(work.step()).isEqualTo(Duration.ofSeconds(3));
        cluster.jobs = 1;
        assertThat(work.step()).as("while a job runs").isEqualTo(Duration.ofSeconds(1));
        cluster.jobs = 0;
        pass(64);
        assertThat(cluster.stood).hasSize(6_000);
    }

    @Test
    void allOwnersAreAskedBeforeAnyIsWaitedFor() throws Exception {
        cluster.shard(1);
        pass(61);
        assertThat(cluster.mostCallsUnderWay).isEqualTo(OWNERS.size());
    }

    @Test
    void ownersThatAreWrittenAllTheTimeAreRepairedOnlyIfTheyLackSomething() throws Exception {
        ShardId shard = cluster.shard(1);
        cluster.written = true;
        pass(INTERVAL.multipliedBy(9));
        assertThat(cluster.started).isEmpty();
        cluster.write(shard, 5, 1, 3);
        pass(INTERVAL.plusSeconds(20));
        assertThat(cluster.started).containsExactly("owners differ: 1");
    }

    /** Hints that hold R may never arrive. */
    @Test
    void whereRStandsStillAllThatWasWrittenIsCompared() throws Exception {
        cluster.shard(1);
        cluster.written = true;
        cluster.closedAt = cluster.now;
        pass(INTERVAL.multipliedBy(4));
        assertThat(cluster.started).containsExactly("owners differ: 1");
    }

    @Test
    void stampsThatCatchUpAfterAnOutageAreNoDifference() throws Exception {
        cluster.shard(1);
        cluster.written = true;
        cluster.lag = Duration.ofHours(8);

        pass(INTERVAL.multipliedBy(9));

        assertThat(cluster.started).isEmpty();
    }

    @Test
    void aDifferenceIsRememberedWhileItsOwnerGivesNoRoot() throws Exception {
        cluster.write(cluster.shard(7), 99, 1, 2);
        while (cluster.calls == 0) {
            pass(1);
        }
        cluster.silent.add(WatchedCluster.OWNERS.get(2));
        pass(15);
        assertThat(cluster.started).isEmpty();

        cluster.silent.clear();
        pass(12);

        assertThat(cluster.started).containsExactly("owners differ: 7");
    }

    @Test
    void aClockThatIsSetBackDelaysNoRepair() throws Exception {
        cluster.write(cluster.shard(7), 99, 1, 2);
        pass(59);
        cluster.lost.add(cluster.shard(8));
        pass(2);

        cluster.now = cluster.now.minusSeconds(86_400);
        pass(30);
        cluster.jobsEnd();
        pass(30);

        assertThat(String.join("; ", cluster.started))
                .contains("owners differ: 7", "missing or damaged: 8");
    }

    @Test
    void aLookThatOneOwnerAloneAnswersComparesNothing() throws Exception {
        cluster.write(cluster.shard(7), 99, 1);
        pass(61);
        Instant compared = cluster.now;

        cluster.silent.addAll(OWNERS.subList(1, 3));
        pass(300);

        assertThat(counts.checkedShards()).isEqualTo(1);
        assertThat(counts.differing()).isEqualTo(1);
        assertThat(counts.oldestCheck()).isBefore(compared);
        cluster.silent.clear();
        pass(11);
        assertThat(cluster.started).containsExactly("owners differ: 7");
    }

    @Test
    void aThousandShardsCostACallAnOwnerForSixtyFourOfThemAndNoMore() throws Exception {
        LongStream.rangeClosed(1, 1_000).forEach(cluster::shard);
        pass(60);
        assertThat(cluster.calls).isZero();
        pass(60);
        assertThat(cluster.calls).isEqualTo(3 * 16); // 16 batches of 64
        assertThat(cluster.mostShardsInACall).isEqualTo(64);
        assertThat(counts.checkedShards()).isEqualTo(1_000);
        assertThat(counts.bytes()).isEqualTo(3 * 1_000 * 50);
    }

    @Test
    void manyShardsTakeMoreCallsButNoMoreSteps() throws Exception {
        LongStream.rangeClosed(1, 8_192).forEach(cluster::shard);
        work.step();
        cluster.now = cluster.now.plus(INTERVAL);

        for (int step = 0; step < 32; step++) {
            work.step();
        }

        assertThat(counts.checkedShards()).isEqualTo(8_192);
        assertThat(cluster.mostShardsInACall).isEqualTo(64);
    }

    @Test
    void aClockThatIsSetBackStopsNoLook() throws Exception {
        cluster.shard(7);
        pass(61);
        int before = cluster.calls;
        cluster.now = cluster.now.minusSeconds(3_600);
        pass(61);
        assertThat(cluster.calls).isGreaterThan(before);
    }

    @Test
    void aDifferenceThatStandsForAWriteTimeoutStartsOneJob() throws Exception {
        ShardId shard = cluster.shard(7);
        cluster.shard(8);
        cluster.write(shard, 99, 1, 2);
        pass(61);
        assertThat(cluster.started).isEmpty();
        pass(10);
        assertThat(cluster.started).containsExactly("owners differ: 7");
        assertThat(counts.mismatches()).isEqualTo(1);
        pass(300);
        assertThat(cluster.started).hasSize(1);
    }

    @Test
    void aWriteThatWasUnderWayStartsNone() throws Exception {
        ShardId shard = cluster.shard(7);
        cluster.write(shard, 99, 1);
        pass(61);
        assertThat(counts.differing()).isEqualTo(1);
        cluster.write(shard, 99, 2, 3);
        cluster.certify(shard);
        pass(60);
        assertThat(cluster.started).isEmpty();
        assertThat(counts.differing()).isZero();
    }

    @Test
    void aLossIsSeenThoughTheShardIsWrittenAllTheTime() throws Exception {
        ShardId shard = cluster.shard(7);
        cluster.write(shard, 99, 1, 2);
        for (int second = 0; second < 75; second++) {
            cluster.write(shard, 1_000 + second, 1, 2, 3);
            pass(1);
        }
        assertThat(cluster.started).containsExactly("owners differ: 7");
    }

    @Test
    void ownersThatNeverStandStillAreLeftToTheRingAfterThreeLooks() throws Exception {
        ShardId shard = cluster.shard(7);
        for (int second = 0; second < 89; second++) {
            cluster.write(shard, 1_000 + second, 1); // the others get it a second later
            cluster.write(shard, 999 + second, 2, 3);
            pass(1);
        }
        assertThat(cluster.started).isEmpty();
        for (int second = 89; second < 95; second++) {
            cluster.write(shard, 1_000 + second, 1);
            cluster.write(shard, 999 + second, 2, 3);
            pass(1);
        }
        assertThat(cluster.started).containsExactly("owners differ: 7");
    }

    @Test
    void waitingHintsExplainADifferenceButNotForEver() throws Exception {
        cluster.write(cluster.shard(7), 99, 1, 2);
        cluster.hintBytes = 1_000;
        pass(500);
        assertThat(cluster.started).isEmpty();
        pass(200);
        assertThat(cluster.started).containsExactly("owners differ: 7");
    }

    @Test
    void hintsExplainADifferenceAsLongAsTheyShrink() throws Exception {
        cluster.write(cluster.shard(7), 99, 1, 2);
        for (cluster.hintBytes = 1_000; cluster.hintBytes > 100; cluster.hintBytes -= 100) {
            pass(300);
        }
        assertThat(cluster.started).isEmpty();
        for (int i = 0; i < 7; i++) {
            cluster.hintBytes = 100 + i % 2;
            pass(100);
        }
        assertThat(cluster.started).containsExactly("owners differ: 7");
    }

    @Test
    void hintsExplainNoDifferenceBetweenOtherOwners() throws Exception {
        cluster.write(cluster.shard(7), 99, 1);
        cluster.hintBytes = 1_000;
        pass(90);
        assertThat(cluster.started).containsExactly("owners differ: 7");
    }

    @Test
    void anOwnerThatReturnsAfterHoursTakesItsHintsBeforeARing() throws Exception {
        ShardId shard = cluster.shard(7);
        pass(90);
        cluster.dead.add(new NodeId(3));
        cluster.write(shard, 99, 1, 2);
        cluster.hintBytes = 1_000;
        pass(7_200);
        cluster.dead.clear();
        pass(500);
        assertThat(cluster.started).isEmpty();
        cluster.hintBytes = 0;
        pass(30);
        assertThat(cluster.started).containsExactly("owners differ: 7");
    }

    @Test
    void debtsAndLostCopiesNeedNoLookAndShareAJob() throws Exception {
        cluster.lost.add(cluster.shard(9));
        cluster.debts.add(cluster.shard(8));
        pass(10);
        assertThat(cluster.started).isEmpty();
        pass(2);
        assertThat(cluster.started).containsExactly("debts: 8; missing or damaged: 9");
        assertThat(cluster.calls).isZero();
    }

    @Test
    void aShardThatNoJobHelpsWaitsTwiceAsLongEachTime() throws Exception {
        cluster.lost.add(cluster.shard(9));
        List<Long> at = new ArrayList<>();
        Instant begin = cluster.now;
        for (int second = 0; second < 1_000; second++) {
            int before = cluster.started.size();
            pass(1);
            if (cluster.started.size() > before) {
                at.add(Duration.between(begin, cluster.now).toSeconds() / 10);
                cluster.jobsEnd();
            }
        }
        assertThat(at).containsExactly(1L, 7L, 19L, 43L, 91L);
    }

    @Test
    void anOwnerThatReturnsEndsTheWait() throws Exception {
        ShardId shard = cluster.shard(9);
        cluster.lost.add(shard);
        cluster.dead.add(new NodeId(3));
        for (int i = 0; i < 4; i++) {
            pass(240);
            cluster.jobsEnd();
        }
        int before = cluster.started.size();
        pass(30);
        assertThat(cluster.started).hasSize(before);
        cluster.dead.clear();
        pass(2);
        assertThat(cluster.started).hasSize(before + 1);
    }

    @Test
    void equalShardsWithoutACertificateGetOneJobTogetherOnceAnInterval() throws Exception {
        LongStream.rangeClosed(1, 100).forEach(cluster::shard);
        cluster.certificates.clear();
        pass(62);
        assertThat(cluster.started).containsExactly("to certify");
        assertThat(cluster.busy).hasSize(64);
        cluster.jobsEnd();
        pass(2);
        assertThat(cluster.busy).hasSize(36);
        cluster.jobsEnd();
        pass(50);
        assertThat(cluster.started).hasSize(2);
    }

    @Test
    void certificatesThatFillAJobWaitForNoMoreLooks() throws Exception {
        LongStream.rangeClosed(1, 1_000).forEach(cluster::shard);
        cluster.certificates.clear();
        pass(60);
        while (cluster.started.isEmpty()) {
            pass(Duration.ZERO);
        }
        assertThat(cluster.started).containsExactly("to certify");
        assertThat(cluster.busy).hasSize(64);
        assertThat(cluster.calls).isEqualTo(3);
    }

    @Test
    void cellsThatWereLeftOpenAreCertifiedOnceTheyRestThoughNothingChanges() throws Exception {
        ShardId shard = cluster.shard(7);
        cluster.certify(shard, cluster.now, CellSet.ALL);
        pass(182);
        assertThat(cluster.started).containsExactly("to certify");
        cluster.certify(shard);
        cluster.jobsEnd();
        pass(600);
        assertThat(cluster.started).hasSize(1);
    }

    @Test
    void aShardThatChangedIsCertifiedAnewWhenItRests() throws Exception {
        ShardId shard = cluster.shard(7);
        pass(30);
        cluster.write(shard, 99, 1, 2, 3);
        pass(40);
        assertThat(cluster.started).isEmpty();
        pass(60);
        assertThat(cluster.started).containsExactly("to certify");
    }

    @Test
    void nothingIsCertifiedWhileAnOwnerIsAway() throws Exception {
        cluster.shard(7);
        cluster.certificates.clear();
        cluster.dead.add(new NodeId(2));
        pass(300);
        assertThat(cluster.started).isEmpty();
        assertThat(cluster.calls).isEqualTo(4 * 2);
    }

    @Test
    void switchedOffItAsksNobodyAndStartsNothing() throws Exception {
        cluster.write(cluster.shard(7), 99, 1);
        cluster.debts.add(cluster.shard(8));
        cluster.enabled = false;
        pass(300);
        assertThat(cluster.calls).isZero();
        assertThat(cluster.started).isEmpty();
        cluster.enabled = true;
        pass(120);
        assertThat(cluster.started).isNotEmpty();
    }

    @Test
    void outsideItsWindowItLooksButStartsNothingAndStopsWhatRuns() throws Exception {
        cluster.debts.add(cluster.shard(8));
        pass(15);
        assertThat(cluster.started).hasSize(1);
        cluster.mayRun = false;
        pass(2);
        assertThat(cluster.stopped).containsExactly("the window for background repair is over");
        pass(300);
        assertThat(cluster.started).hasSize(1);
        assertThat(cluster.calls).isPositive();
    }

    @Test
    void aShardInAJobIsLeftAlone() throws Exception {
        cluster.write(cluster.shard(7), 99, 1);
        cluster.busy.add(new ShardId(7));
        pass(300);
        assertThat(cluster.calls).isZero();
        assertThat(cluster.started).isEmpty();
    }

    @Test
    void theLongestUncertifiedAreLookedAtFirst() throws Exception {
        LongStream.rangeClosed(1, 65).forEach(cluster::shard);
        ShardId old = new ShardId(65);
        cluster.certifyAt(old, cluster.now.minusSeconds(9_999));
        pass(60);
        work.step();
        assertThat(cluster.stood).hasSize(64).contains(old);
    }

    /**
     * CPU time of the leader's checking code. Run it by hand: {@code mvn -q -pl repair
     * surefire:test -Dtest=AntiEntropyTest#measure -Dexcluded.tags=none}.
     */
    @Test
    @Tag("campaign")
    void measure() throws Exception {
        LongStream.rangeClosed(1, 1_000).forEach(cluster::shard);
        for (int round = 0; round < 5; round++) {
            long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            pass(600);
            long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
            System.out.printf("1,000 shards every 60 s: %.3f %% of a core%n", nanos / 600e9 * 100);
        }
    }

    @Test
    void aDifferenceThatStandsIsPromisedToBeGoneByATimeAndThePromiseStands() throws Exception {
        ShardId shard = cluster.shard(7);
        cluster.jobs = 1; // no place for another one
        cluster.write(shard, 99, 1, 2);
        pass(60);
        assertThat(counts.promises()).isEmpty();
        pass(15);
        Instant promised = counts.promises().get(shard);
        assertThat(promised).isBetween(cluster.now.plusSeconds(230), cluster.now.plusSeconds(240));
        pass(300);
        assertThat(counts.promises()).containsEntry(shard, promised);
        cluster.write(shard, 99, 3);
        pass(61);
        assertThat(counts.promises()).isEmpty();
    }

    @Test
    void whatWaitsBehindOthersIsPromisedLater() throws Exception {
        cluster.jobs = 1;
        for (int id = 7; id < 40; id++) { // one more than a batch
            cluster.write(cluster.shard(id), 99, 1, 2);
        }
        pass(75);
        assertThat(counts.promises()).hasSize(33);
        assertThat(counts.promises().values())
                .allSatisfy(time -> assertThat(time).isAfter(cluster.now.plusSeconds(460)));
    }

    @Test
    void anOwnerThatDiesIsAReasonToPromiseAnew() throws Exception {
        ShardId shard = cluster.shard(7);
        cluster.jobs = 1;
        cluster.write(shard, 99, 1, 2);
        pass(75);
        Instant promised = counts.promises().get(shard);
        cluster.dead.add(new NodeId(1));
        pass(60);
        assertThat(counts.promises().get(shard)).isNotEqualTo(promised);
    }

    /** While a move that came to nothing had the shard, nobody could keep the promise. */
    @Test
    void ownersThatWereToChangeAreAReasonToPromiseAnew() throws Exception {
        ShardId shard = cluster.shard(7);
        cluster.jobs = 1;
        cluster.write(shard, 99, 1, 2);
        pass(75);
        cluster.busy.add(shard);
        pass(600);
        cluster.busy.clear();
        cluster.ownerEpoch += 2;
        pass(1);
        assertThat(counts.promises().get(shard)).isAfter(cluster.now);
    }

    @Test
    void nothingIsPromisedWhileNothingMayRun() throws Exception {
        cluster.mayRun = false;
        cluster.write(cluster.shard(7), 99, 1, 2);
        pass(75);
        assertThat(counts.promises()).isEmpty();
    }

    @Test
    void whatRumoursTellIsLookedAtAtOnceAndBelievedAfterASecondLook() throws Exception {
        ShardId shard = cluster.shard(7);
        pass(61);
        cluster.write(shard, 99, 1, 2);
        pass(12);
        cluster.suspected.add(shard);
        pass(1);
        assertThat(cluster.started).isEmpty();
        pass(11);
        assertThat(cluster.started).containsExactly("owners differ: 7");
    }

    @Test
    void aRumourThatIsWrongCostsALookAndNoRepair() throws Exception {
        ShardId shard = cluster.shard(7);
        pass(61);
        int before = cluster.calls;
        cluster.suspected.add(shard);
        pass(30);
        assertThat(cluster.calls - before).isBetween(3, 12);
        assertThat(cluster.started).isEmpty();
    }
}
