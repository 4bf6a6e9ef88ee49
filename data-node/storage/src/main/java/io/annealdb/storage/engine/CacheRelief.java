package io.annealdb.storage.engine;

import io.annealdb.points.time.Scheduler;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.shard.LocalShard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the caches of all shards together below their limit, by flushing the largest. Any thread.
 */
final class CacheRelief {
    private static final Logger LOG = LoggerFactory.getLogger(CacheRelief.class);

    private final OpenShards shards;
    private final long bytesMax;
    private final Scheduler scheduler;
    private final StorageMetrics metrics;

    /** Held while shards are flushed: whoever waits for it looks at the limits again. */
    private final Lock relieving = new ReentrantLock();

    private volatile boolean planned;
    private volatile boolean stopped;

    /**
     * @param shards those that are open, as they come and go
     */
    CacheRelief(OpenShards shards, long bytesMax, Scheduler scheduler, StorageMetrics metrics) {
        this.shards = shards;
        this.bytesMax = bytesMax;
        this.scheduler = scheduler;
        this.metrics = metrics;
    }

    /** What the caches hold, series included. */
    long bytes() {
        return shards.cacheBytes();
    }

    private long rowBytes() {
        return shards.cachedRowBytes();
    }

    /**
     * Plans a flush when rows and new series fill half of the limit. Series that keep being written
     * do not count: else many would be flushed every few rows. Above all of the limit it flushes
     * here and now. If that fails, what was taken stays acknowledged, and the gate refuses what
     * comes next.
     */
    void grown() {
        if (bytes() > bytesMax) {
            flushAsPlanned();
        } else if (!planned && !stopped && rowBytes() > bytesMax / 2) {
            planned = true;
            scheduler.execute(this::flushAsPlanned);
        }
    }

    private void flushAsPlanned() {
        try {
            if (!stopped) {
                flushLargest();
            }
        } catch (IOException | RuntimeException e) {
            metrics.failures.inc();
            LOG.error("A cache could not be flushed; its rows stay in memory and in the log", e);
        } finally {
            planned = false;
        }
    }

    /**
     * Flushes shards, the largest cache first, until half of the limit is free.
     *
     * @throws IOException at the end, if one could not be flushed: that keeps no other from it
     */
    void flushLargest() throws IOException {
        relieving.lock();
        try {
            flushWhileAboveLimits();
        } finally {
            relieving.unlock();
        }
    }

    private void flushWhileAboveLimits() throws IOException {
        List<LocalShard> bySize = new ArrayList<>(shards);
        bySize.sort(Comparator.comparingLong(LocalShard::cacheWeight).reversed());
        FirstFailure failure = new FirstFailure();
        for (LocalShard shard : bySize) {
            if (rowBytes() <= bytesMax / 2 && bytes() <= bytesMax) {
                break;
            }
            failure.of(shard::flush);
        }
        failure.rethrow();
    }

    /** Begins no flush any more. */
    void stop() {
        stopped = true;
    }
}
