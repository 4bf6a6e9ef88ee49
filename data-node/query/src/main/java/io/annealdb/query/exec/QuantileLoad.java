package io.annealdb.query.exec;

import io.annealdb.points.ScanEstimate;

/**
 * What a shard expects of a pass over quantiles, beside what its memory holds.
 *
 * @param calls how many keep the values of a field
 * @param shardBuckets of time, one or more
 * @param bytesInMemory what lists may take before they go to disk
 */
record QuantileLoad(ScanEstimate size, int calls, int shardBuckets, long bytesInMemory) {
    /** Of a bucket; fewer are sent in less time than some are left out. */
    static final int BUCKET_ROWS_MIN = 16;

    /** With its share of a bucket, and room to grow. */
    private static final int LISTED_VALUE_BYTES = 12;

    /** Of all groups together in one bucket of time, about. */
    double bucketRows() {
        return (double) size.rows() / shardBuckets;
    }

    double buckets(GroupCensus census) {
        return (double) census.groups() * shardBuckets;
    }

    /** So many can be listed before lists go to disk. */
    double rowsInMemory() {
        return (double) bytesInMemory / (LISTED_VALUE_BYTES * calls);
    }
}
