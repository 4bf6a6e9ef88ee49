package io.annealdb.data.write;

import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ReplicaStore;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.points.parallel.GroupedWork;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Stores fresh rows in this node's own copies. What waits for a shard is stored together. What a
 * disk that hangs leaves waiting is bounded, in heap and in threads. Any thread may use it.
 */
final class OwnWrites {
    private static final long HEAP_BYTES_MAX = 32 << 20;

    /** As many shards at once. */
    private static final int THREADS_MAX = 64;

    /** On the heap; larger writes are better prepared each in a thread of its own. */
    private static final long GROUPED_BYTES_MAX = 64 << 10;

    /**
     * @param answer completed once there is one
     */
    private record Waiting(
            ShardWrite write,
            long heapBytes,
            CompletableFuture<CompletableFuture<ReplicaReply>> answer) {
        static Waiting of(ShardWrite write) {
            return new Waiting(write, write.heapBytes(), new CompletableFuture<>());
        }

        CompletableFuture<ReplicaReply> reply() {
            return answer.thenCompose(Function.identity());
        }

        /** With which others it is stored together. */
        Object group() {
            return heapBytes <= GROUPED_BYTES_MAX ? write.shard() : this;
        }
    }

    private final ReplicaStore own;
    private final AtomicLong heapBytes = new AtomicLong();
    private final GroupedWork<Object, Waiting> waiting;

    OwnWrites(ReplicaStore own, Executor threads) {
        this.own = own;
        this.waiting = new GroupedWork<>(threads, THREADS_MAX, (group, all) -> store(all));
    }

    /** For a caller that has to wait for it. */
    CompletableFuture<ReplicaReply> store(ShardWrite write) {
        Waiting taken = Waiting.of(write);
        heapBytes.addAndGet(taken.heapBytes);
        waiting.addOrDo(taken.group(), taken);
        return taken.reply();
    }

    /**
     * For a caller that goes on.
     *
     * @return what comes of it; empty, and nothing is done, if so much waits already that this
     *     would be too much
     */
    Optional<CompletableFuture<ReplicaReply>> storeBeside(ShardWrite write) {
        Waiting taken = Waiting.of(write);
        if (heapBytes.addAndGet(taken.heapBytes) > HEAP_BYTES_MAX) {
            heapBytes.addAndGet(-taken.heapBytes);
            return Optional.empty();
        }
        waiting.add(taken.group(), taken);
        return Optional.of(taken.reply());
    }

    private void store(List<Waiting> group) {
        List<CompletableFuture<ReplicaReply>> replies;
        try {
            replies = own.write(group.stream().map(Waiting::write).toList());
        } catch (RuntimeException | Error e) { // no memory, for instance
            replies = Collections.nCopies(group.size(), CompletableFuture.failedFuture(e));
        }
        for (int i = 0; i < group.size(); i++) {
            heapBytes.addAndGet(-group.get(i).heapBytes);
            group.get(i).answer.complete(replies.get(i));
        }
    }
}
