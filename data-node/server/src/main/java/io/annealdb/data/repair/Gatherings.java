package io.annealdb.data.repair;

import com.google.common.collect.MapMaker;
import io.annealdb.points.ShardId;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * What coordinators have gathered from this node's copies, as far as later work depends on it. Any
 * thread may use it.
 */
final class Gatherings {
    /** How often a shard was fenced; kept while some work on the shard holds its counter. */
    private final Map<ShardId, AtomicInteger> fenced = new MapMaker().weakValues().makeMap();

    /** Of the copies that were not whole when they were gathered last. */
    private final Map<ShardId, Integer> losses = new ConcurrentHashMap<>();

    /** A job is about to get the root of a shard behind a fence. */
    void fence(ShardId shard) {
        AtomicInteger count = fenced.get(shard);
        if (count != null) {
            count.incrementAndGet();
        }
    }

    /**
     * For work of a job that begins here. A coordinator gathers only while none of its hops runs:
     * one that still does is that of a leader that has died, or has given up on it. The shard may
     * settle from then on, and the hop would bring back what has been deleted and purged.
     *
     * @return says whether the shard has been gathered since
     */
    BooleanSupplier gatheredSince(ShardId shard) {
        AtomicInteger count = fenced.computeIfAbsent(shard, any -> new AtomicInteger());
        int before = count.get();
        return () -> count.get() != before;
    }

    /**
     * @param seen the losses that the answer has counted
     */
    void answered(ShardId shard, boolean whole, int seen) {
        if (whole) {
            losses.remove(shard);
        } else {
            losses.put(shard, seen);
        }
    }

    /**
     * For the hop of a coordinator of an older release, which does not say what it has gathered. A
     * check in between passes for its gathering.
     *
     * @throws IOException if the copy has lost something since
     */
    void requireAsGathered(Shard source) throws IOException {
        Integer seen = losses.get(source.spec().id());
        if (source.health() != ShardHealth.WHOLE && (seen == null || seen != source.losses())) {
            throw lostMeanwhile(source);
        }
    }

    static IOException lostMeanwhile(Shard source) {
        return new IOException(
                "its source has lost a part of shard %s since the owners were compared: %s"
                        .formatted(source.spec().id(), source.trouble()));
    }
}
