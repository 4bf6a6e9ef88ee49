package io.annealdb.data.peer.grpc;

import io.annealdb.points.ShardId;
import io.annealdb.query.exec.GroupTotals;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Merges the totals of shards that follow one another, as far as memory has room: a group that is
 * in a year of shards is sent once, and merged once by the node that all others answer. It holds
 * what is merged, and the totals of one more shard.
 */
final class MergedTotalsQueue implements ShardQueue {
    private final Deque<ShardId> left;
    private final Function<ShardId, GroupTotals> read;

    /** Of the first shard that is left, if that has been read: one of the two. */
    private GroupTotals ahead;

    private RuntimeException failureAhead;

    MergedTotalsQueue(List<ShardId> shards, Function<ShardId, GroupTotals> read) {
        this.left = new ArrayDeque<>(shards);
        this.read = read;
    }

    @Override
    public boolean isEmpty() {
        return left.isEmpty();
    }

    @Override
    public EncodedRuns next(Consumer<ShardId> taken) {
        readAhead();
        GroupTotals merged = take(taken);
        try {
            while (!left.isEmpty()
                    && !merged.exceedLimit()
                    && readAhead()
                    && merged.hasRoomFor(ahead)) {
                GroupTotals next = take(taken);
                if (merged.isEmpty()) {
                    next.merge(merged); // those of a shard without rows may count in no memory
                    merged = next;
                } else {
                    merged.merge(next);
                }
            }
        } catch (RuntimeException | Error e) {
            merged.close();
            throw e;
        }
        return EncodedRuns.of(merged);
    }

    /** False if the shard has failed, which is its failure alone. */
    private boolean readAhead() {
        if (ahead == null && failureAhead == null) {
            try {
                ahead = read.apply(left.element());
            } catch (RuntimeException e) {
                failureAhead = e;
            }
        }
        return failureAhead == null;
    }

    private GroupTotals take(Consumer<ShardId> taken) {
        taken.accept(left.remove());
        GroupTotals totals = ahead;
        RuntimeException failure = failureAhead;
        ahead = null;
        failureAhead = null;
        if (failure != null) {
            throw failure;
        }
        return totals;
    }

    @Override
    public void close() {
        if (ahead != null) {
            ahead.close();
            ahead = null;
        }
    }
}
