package io.annealdb.data.hint;

import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ShardDelete;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.codec.RowsCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Sends hints to their node: one call for each shard with rows and epoch of its owners, one for
 * each delete, whatever the number of its shards. Rows of one hint alone travel as they were
 * written, and are not unpacked here.
 */
final class HintCalls {
    /** Hints that have one answer. */
    record Call(List<Hint> hints, CompletableFuture<ReplicaReply> reply) {
        /** 0 for a delete for shards to come. */
        long shard() {
            return hints.get(0).shard();
        }
    }

    /** Takes what is no hint. */
    interface Unreadable {
        void found(Hint hint, String why) throws IOException;
    }

    /** What hints must have in common to be sent with one call. */
    private record Target(ShardId shard, long databaseId, long ownerEpoch) {}

    /** The hints of one delete. */
    private record Targets(Delete delete, List<Hint> hints) {}

    private HintCalls() {}

    /**
     * @param hints which together fit into memory when they are unpacked
     * @param timeouts how many write timeouts their rows may take
     */
    static List<Call> send(Peer peer, List<Hint> hints, int timeouts, Unreadable unreadable)
            throws IOException {
        Map<Target, List<Hint>> rows = new LinkedHashMap<>();
        Map<ByteBuffer, Targets> deletes = new LinkedHashMap<>();
        for (Hint hint : hints) {
            try {
                switch (hint.kind()) {
                    case ROWS -> {
                        hint.check();
                        rows.computeIfAbsent(
                                        new Target(
                                                new ShardId(hint.shard()),
                                                hint.databaseId(),
                                                hint.ownerEpoch()),
                                        target -> new ArrayList<>())
                                .add(hint);
                    }
                    case DELETE, KEPT_DELETE ->
                            deletes.computeIfAbsent(
                                            ByteBuffer.wrap(hint.body()),
                                            body -> new Targets(hint.delete(), new ArrayList<>()))
                                    .hints()
                                    .add(hint);
                    case UNASSIGNED -> throw new MalformedException("rows without a shard");
                }
            } catch (MalformedException e) {
                unreadable.found(hint, e.getMessage());
            }
        }
        List<Call> calls = new ArrayList<>();
        deletes.values().forEach(targets -> calls.addAll(send(peer, targets)));
        rows.forEach((to, together) ->
                calls.add(
                        new Call(
                                together,
                                peer.write(
                                        ShardWrite.ofEncoded(
                                                to.shard,
                                                to.databaseId,
                                                encoded(together),
                                                to.ownerEpoch),
                                        timeouts))));
        return calls;
    }

    private static byte[] encoded(List<Hint> hints) {
        return hints.size() == 1 ? hints.get(0).body() : RowsCodec.encode(Hint.rowsOf(hints));
    }

    private static List<Call> send(Peer peer, Targets targets) {
        List<Hint> hints = targets.hints();
        Iterator<CompletableFuture<ReplicaReply>> replies =
                peer.delete(Each.map(hints, hint -> target(hint, targets.delete()))).iterator();
        return Each.map(hints, hint -> new Call(List.of(hint), replies.next()));
    }

    private static ShardDelete target(Hint hint, Delete delete) {
        return new ShardDelete(
                hint.kind() == Hint.Kind.DELETE
                        ? Optional.of(new ShardId(hint.shard()))
                        : Optional.empty(),
                hint.databaseId(),
                delete,
                false,
                false,
                hint.shardsBelow(),
                hint.ownerEpoch());
    }
}
