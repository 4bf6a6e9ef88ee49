package io.annealdb.query.partial;

/**
 * Which buckets are worth a sample and a second pass: those that list many values, unless these
 * will be counted.
 *
 * @param keysMin that a bucket has so far
 * @param countedWidthMax decimals in a range of so many places are counted
 */
public record LongLists(int keysMin, double countedWidthMax) {
    boolean contain(BucketKeys keys) {
        return keys.lists(keysMin) && !keys.bag().hasDecimalsWithin(countedWidthMax);
    }
}
