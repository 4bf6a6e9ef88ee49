package io.annealdb.data.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.testing.ScriptedPeers.Call;
import io.annealdb.data.write.ShardFanOut.Result;
import io.annealdb.data.write.WriteScene.KeptWrite;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A write whose shard has other owners than its coordinator knew. */
class FanOutOwnersTest extends FanOutScene {
    @Test
    void nothingIsKeptForANodeThatOwnsNothing() {
        scene.peers.storing(1, 2).answering(3, call -> new ReplicaReply.NotOwner());
        assertThat(write(Consistency.QUORUM).join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.kept).isEmpty();
    }

    @Test
    void aWriteForOwnersOfOldGoesToThoseThatHaveComeAndToNobodyTwice() {
        scene.movedTo(2, 3, 4);
        scene.peers.storing(2, 3, 4).answering(1, call -> new ReplicaReply.NotOwner());
        CompletableFuture<Result> all = write(Consistency.ALL);
        assertThat(all).isNotDone();
        scene.time.run();
        assertThat(all.join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.peers.calls())
                .extracting(call -> call.node().value())
                .containsExactly(1, 2, 3, 4);
        assertThat(scene.peers.callsTo(4).get(0).write().ownerEpoch()).isEqualTo(2);
        assertThat(scene.kept).isEmpty();
    }

    private static ReplicaReply storedThoughOthersHaveCome(Call call) {
        boolean known = call.write().ownerEpoch() == 2;
        return known ? ReplicaReply.Stored.ALL : new ReplicaReply.Stored(List.of(), 2);
    }

    @Test
    void aWriteGoesToOwnersOfWhomOthersTellBeforeItIsAcknowledged() {
        scene.movedTo(1, 2, 4);
        scene.peers.storing(3).answering(1, FanOutOwnersTest::storedThoughOthersHaveCome);
        scene.peers.answering(2, FanOutOwnersTest::storedThoughOthersHaveCome);
        CompletableFuture<Result> quorum = write(Consistency.QUORUM);
        CompletableFuture<Result> all = write(Consistency.ALL);
        assertThat(quorum).isNotDone();
        scene.time.run();
        assertThat(quorum.join()).isEqualTo(ACKNOWLEDGED);
        assertThat(all).isNotDone();
        scene.peers.callsTo(4).forEach(Call::stored);
        assertThat(all.join()).isEqualTo(ACKNOWLEDGED);
    }

    @Test
    void allOwnersCannotBeReachedIfNobodyTellsWhoHasCome() {
        for (int owner = 1; owner <= 3; owner++) {
            scene.peers.answering(owner, FanOutOwnersTest::storedThoughOthersHaveCome);
        }
        CompletableFuture<Result> quorum = write(Consistency.QUORUM);
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.time.run();
        assertThat(quorum.join()).isEqualTo(ACKNOWLEDGED);
        assertThat(((Result.Failed) all.join()).message()).contains("other owners have come");
    }

    @Test
    void anOwnerThatWasFilledMeanwhileCounts() {
        scene.movedTo(2, 3);
        scene.filling(3).peers.storing(2, 3).answering(1, call -> new ReplicaReply.NotOwner());
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.time.run();
        assertThat(all.join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.peers.callsTo(3)).hasSize(1);
    }

    @Test
    void anOwnerThatWentAndIsAwayHoldsNoWriteUpOnceTheImageSaysSo() {
        scene.movedTo(2, 3);
        scene.filling(3).peers.storing(2, 3).away(1);
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.time.run();
        assertThat(all.join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.kept).isEmpty();
    }

    @Test
    void aLevelThatOwnersOfOldCannotReachFailsIfThereAreNoOthers() {
        scene.peers.storing(2, 3).answering(1, call -> new ReplicaReply.NotOwner());
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.time.run();
        assertThat(((Result.Failed) all.join()).message())
                .contains("2 of 3 owners", "no owner any more");
    }

    @Test
    void aNewOwnerThatDoesNotAnswerHasMissedTheWriteAtTheTimeout() {
        scene.movedTo(2, 3, 4);
        scene.peers.storing(2, 3).answering(1, call -> new ReplicaReply.NotOwner());
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.time.run();
        assertThat(all).isNotDone();
        scene.time.pass(WriteScene.TIMEOUT);
        assertThat(all.join()).isInstanceOf(Result.Failed.class);
        assertThat(scene.kept).containsExactly(new KeptWrite(4, 2, false));
    }
}
