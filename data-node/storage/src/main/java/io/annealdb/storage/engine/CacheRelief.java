package io.annealdb.storage.engine;

import com.google.common.collect.Maps;
import io.annealdb.points.time.Scheduler;
import io.annealdb.storage.FirstFailure;
import io.annealdb.storage.cache.CacheSize;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.shard.LocalShard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the caches of all shards together below their limit, by flushing the largest. Any thread.
 */
final class CacheRelief {
    private static final Logger LOG = LoggerFactory.getLogger(CacheRelief.class);

    /** More makes a start after a crash slow, and queries of the newest rows. */
    private static final long BACKLOG_BYTES_MAX = 48L << 20;

    /** Where a flush frees less than this part of the limit, the series are too many for it. */
    private static final int CROWDED_SHARE = 4;

    /** Of their limit, what caches have while the heap is short. */
    private static final int SHORTAGE_SHARE = 4;

    private final OpenShards shards;
    private final long configuredBytes;
    private final HeapShortage shortage;
    private final Scheduler scheduler;
    private final StorageMetrics metrics;

    /**
     * Held while a shard is flushed: whoever waits for it looks at the limits again. Fair, so that
     * a writer waits for one flush, and not for those of a thousand shards.
     */
    private final Lock relieving = new ReentrantLock(true);

    private boolean warned; // guarded by the lock

    private volatile boolean planned;
    private volatile boolean stopped;

    /**
     * @param shards those that are open, as they come and go
     */
    CacheRelief(
            OpenShards shards,
            long bytesMax,
            HeapShortage shortage,
            Scheduler scheduler,
            StorageMetrics metrics) {
        this.shards = shards;
        this.configuredBytes = bytesMax;
        this.shortage = shortage;
        this.scheduler = scheduler;
        this.metrics = metrics;
    }

    /** What the caches hold, series included. */
    long bytes() {
        return shards.caches().heap();
    }

    private long bytesMax() {
        return shortage.level() == HeapShortage.Level.NONE
                ? configuredBytes
                : configuredBytes / SHORTAGE_SHARE;
    }

    private boolean isDue(CacheSize size) {
        long half = bytesMax() / 2;
        return size.freed() > half || size.backlog() > Math.min(half, BACKLOG_BYTES_MAX);
    }

    /**
     * Plans a flush when there is a backlog, or rows and new series fill half of the limit. Series
     * that keep being written do not count: else many would be flushed every few rows. Above all of
     * the limit it flushes here and now. If that fails, what was taken stays acknowledged, and the
     * gate refuses what comes next.
     */
    void grown() {
        flushIfFull();
        if (!planned && !stopped && isDue(shards.caches())) {
            planned = true;
            scheduler.execute(this::flushAsPlanned);
        } else if (shards.caches().backlog() > 2 * BACKLOG_BYTES_MAX) {
            awaitFlush();
        }
    }

    /**
     * Flushes only what is above the limit. A start leaves its backlog to the first write, or to
     * {@link IdleFlush}: a flush would take a core from it.
     */
    void flushIfFull() {
        if (isFull()) {
            flushLogged(this::isFull);
        }
    }

    /** Slows a writer down that is faster than the flushes, however much room there is. */
    private void awaitFlush() {
        relieving.lock();
        relieving.unlock();
    }

    private boolean isFull() {
        return bytes() > bytesMax();
    }

    private void flushAsPlanned() {
        try {
            flushLogged(() -> isDue(shards.caches()) || isFull());
        } finally {
            planned = false;
        }
    }

    private void flushLogged(BooleanSupplier needed) {
        try {
            flushWhile(() -> !stopped && needed.getAsBoolean());
        } catch (IOException | RuntimeException e) {
            metrics.failures.inc();
            LOG.error("A cache could not be flushed; its rows stay in memory and in the log", e);
        }
    }

    /**
     * Flushes shards, the largest cache first, until the caches are within their limit.
     *
     * @throws IOException at the end, if one could not be flushed: that keeps no other from it
     */
    void flushLargest() throws IOException {
        flushWhile(this::isFull);
    }

    /** Goes through the shards once at most. */
    private void flushWhile(BooleanSupplier needed) throws IOException {
        FirstFailure failure = new FirstFailure();
        Iterator<LocalShard> left = null; // sorted once it is this caller's turn
        while (left == null || left.hasNext()) {
            relieving.lock();
            try {
                if (!needed.getAsBoolean()) {
                    break;
                }
                left = left == null ? largestFirst().iterator() : left;
                if (left.hasNext()) {
                    failure.of(left.next()::flush);
                }
            } finally {
                relieving.unlock();
            }
        }
        failure.rethrow();
    }

    private List<LocalShard> largestFirst() {
        warnIfCrowded(shards.caches());
        // At the turn of a group the old shard has the largest cache, and none of the backlog.
        boolean forHeap = bytes() > bytesMax() || shards.caches().freed() > bytesMax() / 2;
        ToLongFunction<CacheSize> weight = forHeap ? CacheSize::weight : CacheSize::backlog;
        Map<LocalShard, Long> weights =
                Maps.toMap(shards, shard -> weight.applyAsLong(shard.cacheSize()));
        List<LocalShard> bySize = new ArrayList<>(weights.keySet());
        bySize.sort(Comparator.comparing(weights::get, Comparator.reverseOrder()));
        return bySize;
    }

    private void warnIfCrowded(CacheSize size) {
        if (!warned
                && size.heap() > configuredBytes
                && size.freed() < configuredBytes / CROWDED_SHARE) {
            warned = true;
            LOG.warn(
                    "The series that are written take {} of the {} bytes of [data]"
                            + " cache-max-memory-size, so each flush has few of their rows, and"
                            + " writes wait for it. Raise that setting, or the heap.",
                    size.heap() - size.freed(),
                    configuredBytes);
        }
    }

    /** Begins no flush any more. */
    void stop() {
        stopped = true;
    }
}
