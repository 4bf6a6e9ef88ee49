package io.annealdb.query.exec;

import io.annealdb.query.partial.Quantiles;
import java.util.Optional;

/**
 * Which values shards may leave out of {@code median()} and {@code percentile()}. It only saves
 * work: a shard may always keep all, as those of earlier releases do.
 *
 * @param sampled the buckets for which a sample will do
 * @param tails the greatest values of a bucket that will do
 * @param ranges outside of which values may be counted instead
 * @param picked all that is needed of a bucket that a shard takes to be its own alone
 * @param shardBuckets how many buckets of time a shard has, at most and about
 */
public record QuantilePass(
        SampleLimits sampled,
        TailLimits tails,
        Optional<QuantileRanges> ranges,
        Quantiles picked,
        int shardBuckets) {
    public static final QuantilePass WHOLE =
            first(SampleLimits.NONE, TailLimits.NONE, Quantiles.NONE, 0);

    public static QuantilePass first(
            SampleLimits sampled, TailLimits tails, Quantiles picked, int shardBuckets) {
        return new QuantilePass(sampled, tails, Optional.empty(), picked, shardBuckets);
    }

    /** Buckets with ranges are not picked from; if not all have room there, none is. */
    public QuantilePass second(QuantileRanges found) {
        return new QuantilePass(
                SampleLimits.NONE,
                TailLimits.NONE,
                Optional.of(found),
                found.isFull() ? Quantiles.NONE : picked,
                shardBuckets);
    }
}
