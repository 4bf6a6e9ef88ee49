package io.annealdb.storage.engine;

import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.shard.LocalShard;
import java.time.Duration;
import java.util.OptionalLong;

/** Decides how long a shard that nobody uses keeps its files open. */
final class IdleShards {
    static final Duration LOOK_EVERY = Duration.ofSeconds(4);

    /** A minute. */
    static final int LOOKS_BEFORE_CLOSE = 15;

    /** An hour: a dashboard over a year would otherwise open all its shards at each refresh. */
    static final int LOOKS_AFTER_READ = 60 * LOOKS_BEFORE_CLOSE;

    /** Shards that stay open that long take at most this part of the heap that caches may. */
    private static final int READ_SHARE = 4;

    /** So many times as many shards as should be open may stay so while they are in use. */
    private static final int IN_USE_FACTOR = 4;

    private IdleShards() {}

    /**
     * To be called every {@link #LOOK_EVERY}. Of too many open shards only the excess is closed
     * early, and what queries keep reading only if there are far more. Shards with rows in their
     * cache cannot be closed, and count only towards the latter: else they would crowd out all that
     * are read.
     */
    static void close(Iterable<HeldShard> shards, OpenShards open, EngineOptions options) {
        long bytesLeft = options.cacheBytesMax() / READ_SHARE;
        long written = open.stream().filter(LocalShard::hasCachedRows).count();
        for (HeldShard shard : shards) {
            int looks = LOOKS_BEFORE_CLOSE;
            if (open.size() - written > options.openShardsMax()) {
                looks = open.size() <= (long) IN_USE_FACTOR * options.openShardsMax() ? 1 : 0;
            } else {
                OptionalLong bytes = shard.heapBytesIfRead();
                if (bytes.isPresent() && bytes.getAsLong() <= bytesLeft) {
                    bytesLeft -= bytes.getAsLong();
                    looks = LOOKS_AFTER_READ;
                }
            }
            shard.restUnlessUsed(looks);
        }
    }
}
