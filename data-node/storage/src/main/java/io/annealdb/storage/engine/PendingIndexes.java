package io.annealdb.storage.engine;

import io.annealdb.storage.block.PendingIndex;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.HeldShard;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives block files their side file with the numbers of their series. A number is durable only once
 * its series is in a series file, which may be weeks after the flush, when the shard is closed.
 * Where the files of a database wait with many series, the newest are moved into one early.
 */
final class PendingIndexes {
    private static final Logger LOG = LoggerFactory.getLogger(PendingIndexes.class);
    private static final Duration RETRY_DELAY = Duration.ofMinutes(5);

    /**
     * Narrow queries are faster while all series of a database are in the heap: it waits longer.
     */
    static final int ALL_IN_HEAP_FACTOR = 5;

    private final Collection<HeldShard> shards;
    private final long waitingSeriesMax;
    private final Executor sideFiles;
    private final InstantSource clock;
    private final Cooldown packFailure;
    private final Map<HeldShard, Cooldown> unopenable = new ConcurrentHashMap<>();
    private final AtomicBoolean planned = new AtomicBoolean();
    private volatile boolean stopped;

    /**
     * @param shards those that are loaded, as they come and go
     * @param waitingSeriesMax in all files of a database together
     * @param sideFiles runs one task at a time
     */
    PendingIndexes(
            Collection<HeldShard> shards,
            long waitingSeriesMax,
            Executor sideFiles,
            InstantSource clock) {
        this.waitingSeriesMax = waitingSeriesMax;
        this.shards = shards;
        this.sideFiles = sideFiles;
        this.clock = clock;
        this.packFailure = new Cooldown(clock, RETRY_DELAY);
    }

    /** To be called now and then, by one thread. */
    void look() {
        if (planned.get()) {
            return;
        }
        unopenable.values().removeIf(Cooldown::isOver);
        List<HeldShard> due = new ArrayList<>();
        Map<SeriesIndex, Long> waiting = new LinkedHashMap<>();
        for (HeldShard shard : shards) {
            PendingIndex pending = shard.pendingIndex();
            if (pending.series() == 0 || unopenable.containsKey(shard)) {
                continue;
            }
            if (pending.isDue(shard.index().storedEnd())) {
                due.add(shard);
            } else {
                waiting.merge(shard.index(), pending.series(), Long::sum);
            }
        }
        waiting.entrySet().removeIf(each -> !isWorthAPack(each.getKey(), each.getValue()));
        if (!due.isEmpty() || !waiting.isEmpty()) {
            planned.set(true);
            sideFiles.execute(() -> work(waiting.keySet(), due));
        }
    }

    private boolean isWorthAPack(SeriesIndex index, long waitingSeries) {
        int factor = index.storedEnd() == 0 ? ALL_IN_HEAP_FACTOR : 1;
        return waitingSeries > factor * waitingSeriesMax && packFailure.isOver();
    }

    private void work(Collection<SeriesIndex> toPack, List<HeldShard> due) {
        try {
            toPack.forEach(this::pack);
            due.forEach(this::write);
        } finally {
            planned.set(false);
        }
    }

    private void pack(SeriesIndex index) {
        try {
            index.pack();
        } catch (IOException | RuntimeException e) {
            packFailure.begin();
            LOG.info("The newest series of a database stay in memory: {}", e.getMessage());
        }
    }

    private void write(HeldShard shard) {
        try {
            if (!stopped) {
                shard.writeIndexes();
            }
        } catch (IOException | RuntimeException e) {
            unopenable.put(shard, new Cooldown(clock, RETRY_DELAY).begin());
            LOG.info("The files of {} are indexed later: {}", shard, e.getMessage());
        }
    }

    /** Opens no further shard. */
    void stop() {
        stopped = true;
    }
}
