package io.annealdb.data.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.write.ShardFanOut.Result;
import io.annealdb.data.write.WriteScene.KeptWrite;
import io.annealdb.points.Rows;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A write whose coordinator is an owner with a slow disk. */
class FanOutOwnDiskTest extends FanOutScene {
    @Test
    void theCoordinatorsOwnDiskIsWaitedForOnlyAMomentWhereOthersMayDo() {
        scene.coordinatedBy(1).peers.storing(2, 3);
        CompletableFuture<Result> quorum = write(Consistency.QUORUM);
        assertThat(quorum).as("its own copy is read first").isNotDone();
        scene.time.pass(Duration.ofMillis(500));
        assertThat(quorum.join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.allIsOver()).isFalse();
        scene.ownDisk.forEach(Runnable::run);
        assertThat(scene.allIsOver()).isTrue();
        assertThat(scene.kept).isEmpty();
    }

    @Test
    void aDiskThatAnswersHoldsNothingUp() {
        scene.coordinatedBy(1).peers.storing(2, 3);
        CompletableFuture<Result> quorum = write(Consistency.QUORUM);
        scene.ownDisk.forEach(Runnable::run);
        assertThat(quorum.join()).isEqualTo(ACKNOWLEDGED);
    }

    @Test
    void aDiskThatIsKnownToHangIsNotWaitedForAtAll() {
        scene.coordinatedBy(1).peers.storing(2, 3);
        scene.diskHangs = true;
        assertThat(write(Consistency.QUORUM).join()).isEqualTo(ACKNOWLEDGED);
        scene.time.pass(WriteScene.TIMEOUT.multipliedBy(3));
        assertThat(scene.kept).as("a hint would wait for the same disk").isEmpty();
        assertThat(scene.allIsOver()).isFalse();
        scene.ownDisk.forEach(Runnable::run);
        assertThat(scene.allIsOver()).isTrue();
        assertThat(scene.owed).isEmpty();
    }

    @Test
    void aCopyThatReplaysItsLogGetsAHintBeforeTheAcknowledgement() {
        scene.coordinatedBy(1).peers.storing(2, 3);
        scene.ownPending = true;
        CompletableFuture<Result> written = write(Consistency.QUORUM);
        assertThat(written).as("a short replay needs no hint").isNotDone();
        scene.time.pass(Duration.ofMillis(500));
        assertThat(written).isCompletedWithValue(ACKNOWLEDGED);
        assertThat(scene.kept).containsExactly(new KeptWrite(1, 2, false));
        assertThat(scene.allIsOver()).isTrue();
    }

    @Test
    void whatIsTooMuchToWaitForAReplayIsHinted() {
        scene.coordinatedBy(1).peers.storing(2, 3);
        scene.ownPending = true;
        Rows rows = texts(33, 1 << 20);
        assertThat(scene.write(Consistency.QUORUM, rows)).isCompletedWithValue(ACKNOWLEDGED);
        assertThat(scene.kept).containsExactly(new KeptWrite(1, 33, false));
    }

    @Test
    void aLevelThatNeedsADiskThatHangsFailsInTime() {
        scene.coordinatedBy(1).peers.storing(2, 3);
        scene.diskHangs = true;
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.time.pass(WriteScene.TIMEOUT);
        assertThat(((Result.Failed) all.join()).message()).contains("disk has not answered");
        assertThat(scene.kept).isEmpty();
    }

    @Test
    void whatIsTooMuchForADiskThatHangsIsOwed() {
        scene.coordinatedBy(1).peers.storing(2, 3);
        scene.diskHangs = true;
        Rows rows = texts(33, 1 << 20);
        assertThat(scene.write(Consistency.QUORUM, rows).join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.owed).containsExactly(new KeptWrite(1, 33, false));
        assertThat(scene.kept).as("a hint would wait for the same disk").isEmpty();
    }
}
