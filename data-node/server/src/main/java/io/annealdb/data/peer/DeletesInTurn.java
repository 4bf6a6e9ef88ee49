package io.annealdb.data.peer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends a delete to several shards of a peer with a call for each, one call at a time. */
public final class DeletesInTurn {
    private DeletesInTurn() {}

    /** As {@link Peer#delete(List)}. */
    public static List<CompletableFuture<ReplicaReply>> send(Peer peer, List<ShardDelete> targets) {
        List<CompletableFuture<ReplicaReply>> replies = new ArrayList<>(targets.size());
        CompletableFuture<ReplicaReply> previous = CompletableFuture.completedFuture(null);
        for (ShardDelete target : targets) {
            previous =
                    previous.handle((reply, failure) -> failure)
                            .thenCompose(failure ->
                                    isSilence(failure)
                                            ? CompletableFuture.failedFuture(failure)
                                            : peer.delete(target));
            replies.add(previous);
        }
        return replies;
    }

    private static boolean isSilence(Throwable failure) {
        return PeerException.causeOf(failure) instanceof PeerException why && why.isSilence();
    }
}
