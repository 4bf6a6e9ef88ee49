package io.annealdb.storage.engine;

import com.google.common.collect.Comparators;
import io.annealdb.points.ShardId;
import io.annealdb.storage.shard.state.Merge;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * Runs the merges of all shards in the background, two at a time: each may take an eighth of the
 * heap, and one delete makes them due in years of shards at once. The shard with the most files
 * goes first, so one that is written to waits for no more than a merge under way; of equals, the
 * one that has waited longest. A shard has one entry at most, and may rest while it waits. For any
 * thread.
 */
final class MergeQueue {
    static final int AT_ONCE = 2;

    private record Waiting(ShardId shard, Merge merge, int files) {}

    private final Executor threads;
    private final BiConsumer<ShardId, Merge> merger;
    private final Map<ShardId, Waiting> waiting = new LinkedHashMap<>();
    private final Set<ShardId> running = new HashSet<>();
    private int workers;

    /**
     * @param merger runs a merge to its end
     */
    MergeQueue(Executor threads, BiConsumer<ShardId, Merge> merger) {
        this.threads = threads;
        this.merger = merger;
    }

    /**
     * @param files how many the shard has
     */
    synchronized void add(ShardId shard, Merge merge, int files) {
        Waiting known = waiting.get(shard);
        Merge widest = known == null ? merge : Comparators.max(merge, known.merge());
        waiting.put(shard, new Waiting(shard, widest, files));
        startWorker();
    }

    /** How many shards wait for their turn. */
    synchronized int size() {
        return waiting.size();
    }

    private void startWorker() {
        if (workers < Math.min(AT_ONCE, waiting.size() + running.size())) {
            workers++;
            threads.execute(this::runNext);
        }
    }

    private void runNext() {
        take().ifPresent(
                        next -> {
                            try {
                                merger.accept(next.shard(), next.merge());
                            } finally {
                                ended(next.shard());
                            }
                        });
    }

    /** Empty ends the worker: what waits is of shards that are being merged. */
    private synchronized Optional<Waiting> take() {
        Optional<Waiting> next =
                waiting.values().stream()
                        .filter(each -> !running.contains(each.shard()))
                        .max(Comparator.comparingInt(Waiting::files));
        if (next.isEmpty()) {
            workers--;
        } else {
            waiting.remove(next.get().shard());
            running.add(next.get().shard());
        }
        return next;
    }

    private synchronized void ended(ShardId shard) {
        running.remove(shard);
        workers--;
        startWorker();
    }
}
