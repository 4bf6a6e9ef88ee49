package io.annealdb.query.exec;

import io.annealdb.query.partial.Quantiles;
import java.util.Optional;

/**
 * Which values shards may leave out of {@code median()} and {@code percentile()}, and of the calls
 * that count distinct values. It only saves work: a shard may always keep all, as those of earlier
 * releases do.
 *
 * @param sampled the buckets for which a sample will do
 * @param tails the greatest values of a bucket that will do
 * @param ranges outside of which values may be counted instead
 * @param picked all that is needed of a bucket that a shard takes to be its own alone
 * @param picksDistinct whether of such a bucket the result of {@code mode()} or {@code
 *     count(distinct())} will do
 * @param shardBuckets how many buckets of time a shard has, at most and about
 */
public record QuantilePass(
        SampleLimits sampled,
        TailLimits tails,
        Optional<QuantileRanges> ranges,
        Quantiles picked,
        boolean picksDistinct,
        int shardBuckets) {
    public static final QuantilePass WHOLE =
            first(SampleLimits.NONE, TailLimits.NONE, Quantiles.NONE, 0);

    public static QuantilePass first(
            SampleLimits sampled, TailLimits tails, Quantiles picked, int shardBuckets) {
        return new QuantilePass(sampled, tails, Optional.empty(), picked, false, shardBuckets);
    }

    /** Of calls that count distinct values, and quantiles beside them; all values come next. */
    public static QuantilePass picking(Quantiles picked, int shardBuckets) {
        return new QuantilePass(
                SampleLimits.NONE, TailLimits.NONE, Optional.empty(), picked, true, shardBuckets);
    }

    boolean picks() {
        return picksDistinct || picked.size() > 0;
    }

    /** Buckets with ranges are not picked from; if not all have room there, none is. */
    public QuantilePass second(QuantileRanges found) {
        return new QuantilePass(
                SampleLimits.NONE,
                TailLimits.NONE,
                Optional.of(found),
                found.isFull() ? Quantiles.NONE : picked,
                false,
                shardBuckets);
    }
}
