package io.annealdb.storage.engine;

import io.annealdb.points.ShardId;
import io.annealdb.storage.shard.state.Merge;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * Runs the merges of all shards in the background, two at a time: each may take an eighth of the
 * heap, and one delete makes them due in years of shards at once. Only one may be a long merge,
 * which can take hours, so that a shard that is written to is not kept waiting. The shard with the
 * most files goes first; of equals, the one that has waited longest. A shard has one entry at most,
 * and may rest while it waits. For any thread.
 */
final class MergeQueue {
    static final int AT_ONCE = 2;

    private record Waiting(ShardId shard, SortedSet<Merge> merges, int files) {}

    private record Turn(ShardId shard, Merge merge) {}

    private final Executor threads;
    private final BiConsumer<ShardId, Merge> merger;
    private final Map<ShardId, Waiting> waiting = new LinkedHashMap<>();
    private final Map<ShardId, Merge> running = new HashMap<>();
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
        SortedSet<Merge> merges = known == null ? new TreeSet<>() : known.merges();
        merges.add(merge);
        waiting.put(shard, new Waiting(shard, merges, files));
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
        take().ifPresent(next -> {
            try {
                merger.accept(next.shard(), next.merge());
            } finally {
                ended(next.shard());
            }
        });
    }

    /** Empty ends the worker: all that waits has to wait for the merge under way. */
    private synchronized Optional<Turn> take() {
        boolean mayBeLong = running.values().stream().noneMatch(Merge::isLong);
        Optional<Waiting> next =
                waiting.values().stream()
                        .filter(each -> !running.containsKey(each.shard()))
                        .filter(each -> mayBeLong || !each.merges().first().isLong())
                        .max(Comparator.comparingInt(Waiting::files));
        if (next.isEmpty()) {
            workers--;
        }
        return next.map(each -> begin(each, mayBeLong));
    }

    /** The widest merge that may run stands for all narrower ones. */
    private Turn begin(Waiting next, boolean mayBeLong) {
        SortedSet<Merge> allowed = mayBeLong ? next.merges() : next.merges().headSet(Merge.DROPPED);
        Turn turn = new Turn(next.shard(), allowed.last());
        allowed.clear();
        if (next.merges().isEmpty()) {
            waiting.remove(next.shard());
        }
        running.put(turn.shard(), turn.merge());
        return turn;
    }

    private synchronized void ended(ShardId shard) {
        workers--;
        if (running.remove(shard).isLong()) {
            startWorker(); // the other may have ended for want of work that it could take
        }
        startWorker();
    }
}
