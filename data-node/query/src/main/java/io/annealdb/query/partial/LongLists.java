package io.annealdb.query.partial;

/**
 * Which buckets are worth a sample and a second pass: those that list many values, unless these
 * will be counted.
 *
 * @param keysMin that a bucket has so far
 * @param expectedKeys that a bucket will have in the end, about
 */
public record LongLists(int keysMin, double expectedKeys) {
    /** Counting is faster where each number of a range comes so often. */
    private static final int REPEATS_MIN = 8;

    boolean contain(BucketKeys keys) {
        return keys.lists(keysMin) && !keys.bag().hasDecimalsWithin(expectedKeys / REPEATS_MIN);
    }
}
