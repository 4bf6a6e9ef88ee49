package io.annealdb.data.peer.grpc;

import io.annealdb.points.ShardId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** The shards of one call that are still to be read, in order. For one thread. */
interface ShardQueue extends AutoCloseable {
    boolean isEmpty();

    /**
     * Reads the next shard, and perhaps some after it together with that one.
     *
     * @param taken notified of each shard as it leaves the queue, also if the read then fails
     * @return no empty run
     */
    EncodedRuns next(Consumer<ShardId> taken);

    @Override
    default void close() {}

    /** Each shard is read by itself. */
    static ShardQueue oneByOne(List<ShardId> shards, Function<ShardId, EncodedRuns> read) {
        Deque<ShardId> left = new ArrayDeque<>(shards);
        return new ShardQueue() {
            @Override
            public boolean isEmpty() {
                return left.isEmpty();
            }

            @Override
            public EncodedRuns next(Consumer<ShardId> taken) {
                ShardId shard = left.remove();
                taken.accept(shard);
                return read.apply(shard);
            }
        };
    }
}
