package io.annealdb.data.write;

import com.google.common.cache.CacheBuilder;
import io.annealdb.points.ShardId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;

/**
 * Shards whose writes go into no {@link WriteBatch} for a while, since one has {@link
 * ShardFanOut.Caller#onContended been contended}: agents repeat such rows, and all writes of a
 * batch would wait for them. Any thread may use it.
 */
final class ContendedShards {
    static final Duration REMEMBERED = Duration.ofMinutes(2);
    private static final int SHARDS_MAX = 1_024;

    private final InstantSource clock;
    private final Map<ShardId, Instant> until =
            CacheBuilder.newBuilder().maximumSize(SHARDS_MAX).<ShardId, Instant>build().asMap();

    ContendedShards(InstantSource clock) {
        this.clock = clock;
    }

    void add(ShardId shard) {
        until.put(shard, clock.instant().plus(REMEMBERED));
    }

    boolean contains(ShardId shard) {
        Instant end = until.get(shard);
        return end != null && clock.instant().isBefore(end);
    }
}
