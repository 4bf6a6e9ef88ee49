package io.annealdb.query.partial;

import io.annealdb.points.SeriesKey;
import java.util.Arrays;
import java.util.Comparator;

/**
 * A candidate of top() or bottom(). Nobody changes its arrays, which the points of a series share.
 *
 * @param rank the lower, the better its value; the same for equal values
 * @param series null unless keys break ties
 * @param tags the values of the call's tags
 */
record RankedPoint(
        long rank, long time, Number value, SeriesKey series, Object[] beside, String[] tags)
        implements PickingPartial.Candidate {

    /** By value, then the earlier one, then by tags and by series. */
    static final Comparator<RankedPoint> BEST_FIRST = RankedPoint::compare;

    /** A point, its value, and its place in a list. */
    private static final int POINT_BYTES = 80;

    private static int compare(RankedPoint a, RankedPoint b) {
        if (a.rank != b.rank) {
            return Long.compare(a.rank, b.rank);
        }
        if (a.time != b.time) {
            return Long.compare(a.time, b.time);
        }
        int byTags = Arrays.compare(a.tags, b.tags);
        return byTags != 0 || a.series == null ? byTags : a.series.compareTo(b.series);
    }

    /** Whether it is better than every point of a rank and a time. */
    boolean beats(long otherRank, long otherTime) {
        return rank == otherRank ? time < otherTime : rank < otherRank;
    }

    boolean hasTags(String[] others) {
        return Arrays.equals(tags, others);
    }

    long heapBytes() {
        return POINT_BYTES
                + Values.heapBytes(beside)
                + (tags.length == 0 ? 0 : Values.heapBytes(tags))
                + (series == null ? 0 : series.heapBytes());
    }
}
