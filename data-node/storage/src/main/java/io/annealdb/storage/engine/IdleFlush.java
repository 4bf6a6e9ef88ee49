package io.annealdb.storage.engine;

import io.annealdb.points.ShardId;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.shard.LocalShard;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flushes shards that are not written to, since blocks are read faster than a cache and take no
 * heap: after a short pause where rows are worth a file of their own, such as behind an import,
 * else after {@link EngineOptions#flushAfterIdle}. Has their files merged where that is cheap, and
 * those of cold ones in any case, one shard at a time: after a start all may be worth it at once.
 */
final class IdleFlush {
    private static final Logger LOG = LoggerFactory.getLogger(IdleFlush.class);

    /** Backlog of a cache that makes a file worth having: a row of many series is none. */
    static final long FILE_BYTES_MIN = 8L << 20;

    /** The same of a shard whose time is over: no agent goes on writing to it. */
    static final long PAST_FILE_BYTES_MIN = 1L << 20;

    /** Longer than agents wait between two batches: they mostly send every ten seconds. */
    static final Duration SHORT_PAUSE = Duration.ofSeconds(15);

    /** Limits the searches for dropped series while deletes keep coming, and after a start. */
    private static final int LOOKS_PER_SEARCH = 8;

    private static final Duration RETRY_DELAY = Duration.ofMinutes(5);

    private final Collection<LocalShard> shards;
    private final Duration pause;
    private final Duration coldAfter;
    private final Predicate<ShardId> spared;
    private final InstantSource clock;
    private final StorageMetrics metrics;
    private final long beganMillis;
    private final Cooldown afterFailure;
    private long looks;

    /**
     * @param shards those that are open, as they come and go
     * @param spared shards that are not to be rewritten at present for being idle or cold
     */
    IdleFlush(
            Collection<LocalShard> shards,
            Duration pause,
            Duration coldAfter,
            Predicate<ShardId> spared,
            InstantSource clock,
            StorageMetrics metrics) {
        this.shards = shards;
        this.pause = pause;
        this.coldAfter = coldAfter;
        this.spared = spared;
        this.clock = clock;
        this.beganMillis = clock.millis();
        this.metrics = metrics;
        this.afterFailure = new Cooldown(clock, RETRY_DELAY);
    }

    /** How long to wait between two looks. */
    Duration interval() {
        return (pause.compareTo(SHORT_PAUSE) < 0 ? pause : SHORT_PAUSE).dividedBy(4).plusMillis(1);
    }

    /**
     * Flushes what has paused for long enough, and what never pauses and keeps the journal long or
     * is read often.
     */
    void look() {
        boolean merging = false;
        boolean searches = ++looks % LOOKS_PER_SEARCH == 0;
        for (LocalShard shard : shards) {
            long paused = pausedMillis(shard);
            boolean idle = paused >= pause.toMillis();
            boolean full = shard.cacheSize().backlog() >= fileBytesMin(shard);
            try {
                boolean due =
                        idle || full && paused >= SHORT_PAUSE.toMillis() || shard.holdsUpJournal();
                if (due && shard.hasUnflushedRows()) {
                    shard.flushToRest();
                } else if (shard.isCacheReadOften()) {
                    flushForReads(shard);
                }
                if (idle && !spared.test(shard.spec().id())) {
                    shard.upkeep().lookWhileIdle();
                } else if (!idle && searches) {
                    shard.upkeep().lookForDropped();
                }
                merging = merging || isMerging(shard, paused);
            } catch (IOException | RuntimeException e) {
                metrics.failures.inc();
                LOG.error("{} could not be flushed", shard, e);
            }
        }
    }

    private long fileBytesMin(LocalShard shard) {
        long endMillis = TimeUnit.NANOSECONDS.toMillis(shard.spec().grid().range().end());
        return endMillis <= clock.millis() ? PAST_FILE_BYTES_MIN : FILE_BYTES_MIN;
    }

    /** Nothing depends on it, so it adds no file while merges fail, and pauses after a failure. */
    private void flushForReads(LocalShard shard) throws IOException {
        if (isStarting() || !afterFailure.isOver() || shard.upkeep().hasFailed()) {
            return;
        }
        try {
            shard.flush();
        } catch (IOException | RuntimeException e) {
            afterFailure.begin();
            throw e;
        }
    }

    /** A start counts as a write for a moment: the first queries need the cores. */
    private long pausedMillis(LocalShard shard) {
        return clock.millis() - Math.max(shard.lastWriteMillis(), isStarting() ? beganMillis : 0);
    }

    private boolean isStarting() {
        long since = clock.millis() - beganMillis;
        return since >= 0 && since < SHORT_PAUSE.toMillis();
    }

    /** Has its files merged, if that is due. */
    private boolean isMerging(LocalShard shard, long paused) {
        return isCold(shard) && !spared.test(shard.spec().id()) && shard.upkeep().mergeCold()
                || paused >= SHORT_PAUSE.toMillis()
                        && !shard.hasUnflushedRows()
                        && shard.upkeep().mergeAlike();
    }

    /** When a shard was written to before the start is not known. */
    private boolean isCold(LocalShard shard) {
        long since = Math.max(beganMillis, shard.lastWriteMillis());
        return !coldAfter.isZero() && clock.millis() - since >= coldAfter.toMillis();
    }
}
