package io.annealdb.data.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.write.ShardFanOut.Result;
import io.annealdb.data.write.WriteScene.KeptWrite;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** From when to when the stamp of a write is under way. */
class FanOutStampsTest extends FanOutScene {
    private long closedBefore;

    private void stampIsUnderWay() {
        assertThat(scene.underWay.closed()).isEqualTo(closedBefore);
    }

    private void stampIsOver() {
        assertThat(scene.underWay.closed()).isEqualTo(scene.clock);
    }

    @Test
    void aStampIsUnderWayUntilTheLastOwnerHasAnswered() {
        closedBefore = scene.clock;
        scene.peers.storing(1, 2);
        assertThat(write(Consistency.QUORUM).join()).isEqualTo(ACKNOWLEDGED);
        stampIsUnderWay();
        scene.peers.callsTo(3).get(0).stored();
        stampIsOver();
    }

    @Test
    void aStampIsUnderWayUntilALateMissIsKept() {
        closedBefore = scene.clock;
        scene.peers.storing(1, 2);
        write(Consistency.QUORUM);
        scene.beforeKeeping = this::stampIsUnderWay;
        scene.time.pass(WriteScene.TIMEOUT);
        assertThat(scene.kept).containsExactly(new KeptWrite(3, 2, false));
        stampIsOver();
    }

    @Test
    void aStampThatWasShadowedIsOverAndTheNextIsUnderWay() {
        scene.peers
                .storing(1, 2)
                .answering(
                        3,
                        call ->
                                call.write().rows().stampAt(0).hlc() > 500
                                        ? ReplicaReply.Stored.ALL
                                        : new ReplicaReply.Shadowed(500));
        CompletableFuture<Result> result = write(Consistency.ALL);
        closedBefore = 100;
        stampIsUnderWay();
        scene.time.run();
        assertThat(result.join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.clock).isEqualTo(501);
        stampIsOver();
    }

    @Test
    void aStampIsOverWhenNobodyAnswersAtAll() {
        write(Consistency.ALL);
        scene.time.pass(WriteScene.TIMEOUT);
        assertThat(scene.kept).hasSize(3);
        stampIsOver();
    }

    @Test
    void aWriteThatTimesOutBeforeItsNextAttemptLeavesNoStampUnderWay() {
        scene.peers.answering(
                1, call -> new ReplicaReply.Shadowed(call.write().rows().stampAt(0).hlc() + 1));
        write(Consistency.ALL);
        scene.time.pass(WriteScene.TIMEOUT.multipliedBy(2));
        stampIsOver();
    }

    /** Nothing has gone to its own copy under the next stamp, and nothing will. */
    @Test
    void aTimeOutBetweenTwoAttemptsLeavesNothingToWaitForHere() {
        scene.coordinatedBy(1).peers.storing(3);
        scene.peers.answering(2, call -> new ReplicaReply.Shadowed(500));
        scene.whilePassing = () -> scene.time.pass(WriteScene.TIMEOUT);
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.time.run();
        assertThat(all.join()).isInstanceOf(Result.Failed.class);
        assertThat(scene.kept).extracting(KeptWrite::owner).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(scene.allIsOver()).isTrue();
    }

    @Test
    void hintsUnderAStampThatIsShadowedAcknowledgeNothing() {
        scene.coordinatedBy(1).peers.answering(2, call -> new ReplicaReply.Shadowed(500));
        scene.whilePassing = () -> scene.time.pass(WriteScene.TIMEOUT);
        CompletableFuture<Result> any = write(Consistency.ANY);
        scene.time.run();
        assertThat(any.join()).isInstanceOf(Result.Failed.class);
    }

    /** The clock cannot be kept on a full disk: there is no other stamp. */
    @Test
    void whateverIsThrownTheClientIsAnsweredAndTheStampIsOver() {
        scene.peers.storing(1, 3).answering(2, call -> new ReplicaReply.Shadowed(500));
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.clockFails = true;
        scene.time.run();
        assertThat(all.join()).isInstanceOf(Result.Failed.class);
        assertThat(scene.owed).as("what a repair has to look at").isNotEmpty();
        assertThat(scene.allIsOver()).isTrue();
    }
}
