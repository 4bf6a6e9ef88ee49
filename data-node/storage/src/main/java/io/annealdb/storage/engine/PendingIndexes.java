package io.annealdb.storage.engine;

import io.annealdb.storage.FirstFailure;
import io.annealdb.storage.block.PendingIndex;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.HeldShard;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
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

    private final Collection<HeldShard> shards;
    private final long waitingSeriesMax;
    private final Executor sideFiles;
    private final Cooldown afterFailure;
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
        this.afterFailure = new Cooldown(clock, RETRY_DELAY);
    }

    /** To be called now and then. */
    void look() {
        if (planned.get() || !afterFailure.isOver()) {
            return;
        }
        Map<SeriesIndex, PendingIndex> byDatabase = new LinkedHashMap<>();
        for (HeldShard shard : shards) {
            PendingIndex pending = shard.pendingIndex();
            if (pending.series() > 0) {
                byDatabase.merge(shard.index(), pending, PendingIndex::plus);
            }
        }
        byDatabase
                .entrySet()
                .removeIf(
                        each -> !isDue(each.getValue(), each.getKey()) && !isMany(each.getValue()));
        if (!byDatabase.isEmpty() && planned.compareAndSet(false, true)) {
            sideFiles.execute(() -> writeAll(byDatabase));
        }
    }

    private static boolean isDue(PendingIndex pending, SeriesIndex index) {
        return pending.isDue(index.storedEnd());
    }

    private boolean isMany(PendingIndex pending) {
        return pending.series() > waitingSeriesMax;
    }

    /** Those that are due come first: the next look counts what is left. */
    private void writeAll(Map<SeriesIndex, PendingIndex> byDatabase) {
        try {
            byDatabase.forEach(
                    (index, pending) -> {
                        if (!isDue(pending, index)) {
                            attempt("The newest series of a database", index::pack);
                        }
                    });
            for (HeldShard shard : shards) {
                if (isDue(shard.pendingIndex(), shard.index())) {
                    attempt("The indexes of " + shard, shard::writeIndexes);
                }
            }
        } finally {
            planned.set(false);
        }
    }

    private void attempt(String what, FirstFailure.Step write) {
        try {
            if (!stopped) {
                write.run();
            }
        } catch (IOException | RuntimeException e) {
            afterFailure.begin();
            LOG.info("{} are written later: {}", what, e.getMessage());
        }
    }

    /** Begins nothing further. */
    void stop() {
        stopped = true;
    }
}
