package io.annealdb.query.exec;

/**
 * How many of its greatest values a shard keeps of a bucket, where only high percentiles are
 * wanted. It does not know how many the other shards have, and all of the greatest may be its own.
 *
 * @param share of a bucket's values in all shards that lie above the lowest percentile; 1 if all
 *     values are needed
 * @param shards among which the series of a bucket are divided by their hash
 */
public record TailLimits(double share, int shards) {
    public static final TailLimits NONE = new TailLimits(1, 1);

    /** Series do not all write at the same pace. */
    private static final double SLACK = 1.2;

    /** Added to the root of a count that is drawn by chance: three standard deviations. */
    private static final double ROOT_MARGIN = 1.5;

    /** The share of its own values, in a group of which it has so many series. */
    double keptShare(double series) {
        double ofAnother = Math.pow(Math.sqrt(series) + ROOT_MARGIN, 2);
        return SLACK * share * (1 + (shards - 1) * ofAnother / series);
    }
}
