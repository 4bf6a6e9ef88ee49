package io.annealdb.query.plan;

import com.google.common.math.LongMath;

/**
 * The times that a statement reads, and how it cuts them into buckets.
 *
 * @param minTime ns, included
 * @param maxTime ns, included
 * @param buckets of GROUP BY time()
 * @param lookback ns before the range, in order of time, that transformations need too
 * @param earliest the first time that the outermost statement lets a subquery read
 * @param latest the last such time
 */
public record ReadTimes(
        long minTime,
        long maxTime,
        TimeBuckets buckets,
        boolean ascending,
        long lookback,
        long earliest,
        long latest) {
    /** Of a statement that none is around. */
    public ReadTimes(
            long minTime, long maxTime, TimeBuckets buckets, boolean ascending, long lookback) {
        this(minTime, maxTime, buckets, ascending, lookback, Times.MIN, Times.MAX);
    }

    /** What is left of the lookback within what may be read. */
    public long boundedLookback() {
        if (ascending ? earliest == Times.MIN : latest == Times.MAX) {
            return lookback;
        }
        return ascending ? minTime - minTime(lookback) : maxTime(lookback) - maxTime;
    }

    /** Whether a call that needs so much before the range reads less time than the statement. */
    public boolean readsLess(long before) {
        return before < lookback
                && (minTime(before) > minTime(lookback) || maxTime(before) < maxTime(lookback));
    }

    /** ns of GROUP BY time(), 0 without. */
    public long interval() {
        return buckets.interval();
    }

    /** The start of the bucket that a time falls in; without an interval that is the range's. */
    public long bucket(long time) {
        return interval() == 0 ? minTime : buckets.start(time);
    }

    /** The first time behind that bucket. */
    public long bucketEnd(long time) {
        return interval() == 0 ? maxTime + 1 : buckets.end(time);
    }

    /** The first time to read where so much is needed before the range, in order of time. */
    public long minTime(long before) {
        if (!ascending || minTime == Times.MIN) {
            return minTime;
        }
        return Math.max(earliest, LongMath.saturatedSubtract(minTime, before));
    }

    /** The last time to read where so much is needed before the range, in order of time. */
    public long maxTime(long before) {
        if (ascending || maxTime == Times.MAX) {
            return maxTime;
        }
        return Math.min(latest, LongMath.saturatedAdd(maxTime, before));
    }
}
