package io.annealdb.points.digest;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The values in some slices of some cells, summed by the write that they came with. Sums are those
 * over content and stamp, as {@link CellDigest#version}.
 *
 * @param sums ascending by stamp
 * @param buckets all; empty ones for those outside the scope
 * @param seriesValuesMax the most values that one marked series has
 */
public record StampSums(List<Sum> sums, List<Bucket> buckets, long seriesValuesMax) {
    /**
     * What is summed. Several windows are summed whole: in all slices, however their cells are
     * narrowed.
     *
     * @param lastWindow included
     * @param buckets a bit for each
     * @param stampsMax summing is given up where there are more
     */
    public record Scope(
            int firstWindow, int lastWindow, long buckets, SliceSet slices, int stampsMax) {
        /** With more, or with more values, summing is given up too: a call waits for it. */
        public static final long SERIES_MAX = 1 << 20;

        public static final long VALUES_MAX = 1 << 25;

        public Scope {
            if (lastWindow < firstWindow || lastWindow > firstWindow && !slices.isAll()) {
                throw new IllegalArgumentException(
                        "windows %d to %d cannot be summed in %s"
                                .formatted(firstWindow, lastWindow, slices));
            }
        }

        public static Scope ofWindow(int window, long buckets, SliceSet slices, int stampsMax) {
            return new Scope(window, window, buckets, slices, stampsMax);
        }

        public static Scope ofWindows(int first, int last, long buckets, int stampsMax) {
            return new Scope(first, last, buckets, SliceSet.ALL, stampsMax);
        }

        public boolean hasOneWindow() {
            return firstWindow == lastWindow;
        }

        /** The sum of a bucket's cells in these windows, with all their slices. */
        public CellDigest sumOf(int bucket, DigestGrid grid) {
            return grid.bucketSum(bucket, firstWindow, lastWindow);
        }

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
     * The values of one bucket.
     *
     * @param marked gives the series that have a value in a window under a stamp which the caller
     *     has marked, in any order
     */
    public record Bucket(
            long version, long values, int series, IntFunction<List<SeriesKey>> marked) {}
}
