package io.annealdb.query.exec;

/**
 * From when on a sample and a second pass cost less than all values of a bucket.
 *
 * @param listedMin values that a bucket has in one shard; 0: never
 * @param groupsMax so many groups may be sampled before they have these, since the second pass has
 *     room for the ranges of all their buckets
 */
public record SampleLimits(int listedMin, int groupsMax) {
    public static final SampleLimits NONE = new SampleLimits(0, 0);
}
