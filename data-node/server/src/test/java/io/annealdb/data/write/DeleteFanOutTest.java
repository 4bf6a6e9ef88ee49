package io.annealdb.data.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ShardDelete;
import io.annealdb.data.testing.ScriptedPeers;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeleteFanOutTest {
    private final WriteScene scene = new WriteScene();
    private boolean late;

    private CompletableFuture<DeleteOutcome> delete() {
        List<DeleteTarget> targets =
                IntStream.of(1, 2, 3)
                        .mapToObj(node ->
                                new DeleteTarget(
                                        new NodeId(node), Optional.of(new ShardId(7)), 1, true))
                        .toList();
        return new DeleteFanOut(scene.means(), 1, targets, new SeriesPredicate.Every(), 0, 1000, 8)
                .start(() -> late);
    }

    private void underWay() {
        assertThat(scene.underWay.closed()).isEqualTo(100);
    }

    private void over() {
        assertThat(scene.underWay.closed()).isEqualTo(scene.clock).isGreaterThan(100);
    }

    @Test
    void aDeleteIsUnderWayUntilWhatAnOwnerMissedIsKept() {
        scene.peers.storing(1, 2);
        CompletableFuture<DeleteOutcome> outcome = delete();
        underWay();
        scene.beforeKeeping = this::underWay;
        scene.peers.callsTo(3).get(0).fails();
        assertThat(outcome.join()).isEqualTo(new DeleteOutcome.Deleted(1));
        over();
    }

    @Test
    void aSupersededDeleteIsUnderWayUntilItsRecordIsSpread() {
        scene.peers
                .storing(1)
                .answering(
                        2,
                        call ->
                                !call.delete().fresh() || call.delete().delete().stamp().hlc() > 500
                                        ? ReplicaReply.Stored.ALL
                                        : new ReplicaReply.Shadowed(500));
        CompletableFuture<DeleteOutcome> outcome = delete();
        scene.peers.callsTo(3).get(0).stored();
        scene.peers.callsTo(3).get(1).stored();
        assertThat(outcome.join()).isEqualTo(new DeleteOutcome.Deleted(1));
        over();
        assertThat(scene.peers.callsTo(2)).as("the first record reaches it, late").hasSize(3);
    }

    @Test
    void aDeleteForWhichThereIsNoStampFailsAndIsOver() {
        scene.peers
                .storing(1, 3)
                .answering(
                        2,
                        call -> {
                            scene.clockFails = true;
                            return new ReplicaReply.Shadowed(500);
                        });
        assertThat(delete().join()).isInstanceOf(DeleteOutcome.Failed.class);
        over();
    }

    private CompletableFuture<DeleteOutcome> deleteInShards(int shards) {
        List<DeleteTarget> targets = new ArrayList<>();
        for (NodeId node : List.of(new NodeId(2), new NodeId(3))) {
            targets.add(new DeleteTarget(node, Optional.empty(), 0, false));
            for (int shard = 1; shard <= shards; shard++) {
                targets.add(new DeleteTarget(node, Optional.of(new ShardId(shard)), 1, true));
            }
        }
        return new DeleteFanOut(
                        scene.means(), 1, targets, new SeriesPredicate.Every(), 0, 1000, shards + 1)
                .start(() -> late);
    }

    /** Shards that a node was sent a fresh delete for, 0 for those to come; a retry is negative. */
    private List<Long> freshTo(int node) {
        return scene.peers.callsTo(node).stream()
                .map(ScriptedPeers.Call::delete)
                .filter(ShardDelete::fresh)
                .map(sent -> sent.shard().map(ShardId::value).orElse(0L) * (sent.retry() ? -1 : 1))
                .toList();
    }

    /** Each attempt finds a higher stamp in that shard. */
    private static ReplicaReply writtenTo(Optional<ShardId> shard, ShardDelete sent) {
        return sent.shard().equals(shard) && sent.fresh() && !sent.retry()
                ? new ReplicaReply.Shadowed(sent.delete().stamp().hlc() + 10)
                : ReplicaReply.Stored.ALL;
    }

    @Test
    void onlyAShardThatIsBeingWrittenToGetsASecondAttempt() {
        scene.peers
                .storing(2)
                .answering(3, call -> writtenTo(Optional.of(new ShardId(2)), call.delete()));
        assertThat(deleteInShards(3).join()).isEqualTo(new DeleteOutcome.Deleted(3));
        assertThat(freshTo(2)).containsExactly(0L, 1L, 2L, 3L, -2L).isEqualTo(freshTo(3));
        over();
    }

    @Test
    void allShardsGetItWhereANodeIsShadowedForThoseToCome() {
        scene.peers.storing(2).answering(3, call -> writtenTo(Optional.empty(), call.delete()));
        assertThat(deleteInShards(2).join()).isEqualTo(new DeleteOutcome.Deleted(2));
        assertThat(freshTo(2)).containsExactly(0L, 1L, 2L, 0L, -1L, -2L);
    }

    @Test
    void anOwnerThatHasNotAnsweredBeforeMayStillBeShadowed() {
        Optional<ShardId> first = Optional.of(new ShardId(1));
        scene.peers
                .answering(3, call -> writtenTo(first, call.delete()))
                .answering(
                        2,
                        call -> {
                            if (scene.peers.callsTo(2).size() == 2) {
                                throw new PeerException(
                                        call.node(),
                                        PeerException.Kind.REFUSED,
                                        "its disk is full");
                            }
                            return writtenTo(first, call.delete());
                        });
        assertThat(deleteInShards(1).join()).isEqualTo(new DeleteOutcome.Deleted(1));
        assertThat(freshTo(2)).containsExactly(0L, 1L, 1L, -1L);
    }

    @Test
    void moreShardsThanWritesMayWaitForAPeerAreDeletedIn() {
        CompletableFuture<DeleteOutcome> outcome = deleteInShards(5000);
        scene.peers.storing(2, 3);
        List.copyOf(scene.peers.calls()).forEach(ScriptedPeers.Call::stored);
        assertThat(outcome.join()).isEqualTo(new DeleteOutcome.Deleted(5000));
        assertThat(scene.peers.calls()).hasSize(10_002);
    }

    @Test
    void aPeerThatIsSilentIsWaitedForOnce() {
        scene.peers.storing(2);
        CompletableFuture<DeleteOutcome> outcome = deleteInShards(50);
        scene.peers.callsTo(3).get(0).fails();
        assertThat(outcome.join()).isEqualTo(new DeleteOutcome.Deleted(50));
        assertThat(scene.peers.callsTo(3)).hasSize(1);
    }

    @Test
    void aDeleteFailsIfAllWhoWereAskedOwnTheShardNoMore() {
        for (int node = 1; node <= 3; node++) {
            scene.peers.answering(node, call -> new ReplicaReply.NotOwner());
        }
        assertThat(delete().join())
                .isEqualTo(
                        new DeleteOutcome.Failed(
                                "delete failed: shard 7 has moved meanwhile. Repeat it."));
    }

    @Test
    void aDeleteWhoseNodeWasFrozenGetsNoNewStamp() {
        scene.peers.storing(1, 3);
        CompletableFuture<DeleteOutcome> outcome = delete();
        late = true;
        scene.peers.answering(2, call -> ReplicaReply.Stored.ALL);
        scene.peers.callsTo(2).get(0).answer().complete(new ReplicaReply.Shadowed(500));
        assertThat(outcome.join().toString()).contains("was frozen");
        assertThat(scene.peers.callsTo(2))
                .hasSize(2)
                .allMatch(call -> call.delete().delete().stamp().hlc() < 500);
        over();
    }

    @Test
    void aDeleteThatIsLateBeforeItsFirstStampGoesNowhere() {
        late = true;
        assertThat(delete().join().toString()).contains("was frozen");
        assertThat(scene.peers.callsTo(2)).isEmpty();
        assertThat(scene.kept).isEmpty();
        over();
    }
}
