package io.annealdb.points.digest;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import java.util.List;
import java.util.function.Supplier;

/**
 * The values in some slices of some cells, summed by the write that they came with. Sums are those
 * over content and stamp, as {@link CellDigest#version}.
 *
 * @param sums ascending by stamp
 * @param buckets all of the window; empty ones for those outside the scope
 * @param seriesValuesMax the most values that one marked series has
 */
public record StampSums(List<Sum> sums, List<Bucket> buckets, long seriesValuesMax) {
    /**
     * What is summed.
     *
     * @param buckets a bit for each cell of the window
     * @param stampsMax summing is given up where there are more
     */
    public record Scope(int window, long buckets, SliceSet slices, int stampsMax) {
        /** With more, or with more values, summing is given up too: a call waits for it. */
        public static final long SERIES_MAX = 1 << 20;

        public static final long VALUES_MAX = 1 << 25;

        public boolean contains(int bucket) {
            return (buckets >>> bucket & 1) != 0;
        }
    }

    /**
     * The values under one stamp.
     *
     * @param first the earliest of their times
     * @param last the latest
     */
    public record Sum(Stamp stamp, long version, long first, long last) {}

    /**
     * The values of one cell.
     *
     * @param marked gives the series that have a value under a stamp which the caller has marked,
     *     in any order
     */
    public record Bucket(long version, long values, int series, Supplier<List<SeriesKey>> marked) {}
}
