package io.annealdb.data.peer.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.annealdb.data.peer.DeletesInTurn;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ShardDelete;
import io.annealdb.points.Each;
import io.annealdb.proto.WriteAnswer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** One delete for several shards of a peer, in one call whose answers come shard by shard. */
final class RemoteDeletes {
    private final GrpcPeer peer;
    private final List<ShardDelete> targets;
    private final List<CompletableFuture<ReplicaReply>> replies;

    RemoteDeletes(GrpcPeer peer, List<ShardDelete> targets) {
        this.peer = peer;
        this.targets = targets;
        this.replies = Each.map(targets, target -> new CompletableFuture<>());
    }

    /**
     * As {@link Peer#delete(List)}.
     *
     * @param silenceMax before the first answer, and between two
     * @param threads may wait for the peer
     */
    List<CompletableFuture<ReplicaReply>> send(Duration silenceMax, Executor threads) {
        try {
            threads.execute(() -> call(silenceMax));
        } catch (RuntimeException e) {
            failRest(e);
        }
        return replies;
    }

    private void call(Duration silenceMax) {
        try (RemoteScan answers =
                RemoteScan.send(
                        peer.node(), peer.channel(), silenceMax, WriteMessages.encode(targets))) {
            for (CompletableFuture<ReplicaReply> reply : replies) {
                complete(reply, WriteAnswer.parseFrom(answers.nextBytes()));
            }
        } catch (InvalidProtocolBufferException | RuntimeException | Error e) {
            if (e instanceof PeerException why && GrpcPeer.isUnknownCall(why)) {
                sendInTurn();
            } else {
                failRest(e);
            }
        }
    }

    private void complete(CompletableFuture<ReplicaReply> reply, WriteAnswer answer) {
        try {
            reply.complete(WriteMessages.decode(peer.node(), answer));
        } catch (PeerException e) {
            reply.completeExceptionally(e);
        }
    }

    private void failRest(Throwable failure) {
        PeerException why = Failures.peer(peer.node(), failure);
        replies.forEach(reply -> reply.completeExceptionally(why));
    }

    /** A peer of an earlier release does not know the call. */
    private void sendInTurn() {
        List<CompletableFuture<ReplicaReply>> sent = DeletesInTurn.send(peer, targets);
        for (int i = 0; i < sent.size(); i++) {
            CompletableFuture<ReplicaReply> reply = replies.get(i);
            sent.get(i)
                    .whenComplete((answer, failure) -> {
                        if (failure == null) {
                            reply.complete(answer);
                        } else {
                            reply.completeExceptionally(PeerException.causeOf(failure));
                        }
                    });
        }
    }
}
