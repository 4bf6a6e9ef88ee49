package io.annealdb.query.exec;

import io.annealdb.query.partial.Quantiles;
import java.util.Optional;

/**
 * Which values shards may leave out of {@code median()} and {@code percentile()}. It only saves
 * work: a shard may always keep all, as those of earlier releases do.
 *
 * @param sampledMin a sample will do for a bucket that has so many in a shard; 0: for none
 * @param ranges outside of which values may be counted instead
 * @param picked all that is needed of a bucket that a shard takes to be its own alone
 * @param shardBuckets how many buckets of time a shard has, at most and about
 */
public record QuantilePass(
        int sampledMin, Optional<QuantileRanges> ranges, Quantiles picked, int shardBuckets) {
    public static final QuantilePass WHOLE =
            new QuantilePass(0, Optional.empty(), Quantiles.NONE, 0);

    public static QuantilePass first(int sampledMin, Quantiles picked, int shardBuckets) {
        return new QuantilePass(sampledMin, Optional.empty(), picked, shardBuckets);
    }

    /** Buckets with ranges are not picked from; if not all have room there, none is. */
    public QuantilePass second(QuantileRanges found) {
        return new QuantilePass(
                0, Optional.of(found), found.isFull() ? Quantiles.NONE : picked, shardBuckets);
    }

    QuantilePass onlyRanges() {
        return new QuantilePass(0, ranges, Quantiles.NONE, shardBuckets);
    }
}
