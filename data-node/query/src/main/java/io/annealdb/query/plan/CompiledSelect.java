package io.annealdb.query.plan;

import com.google.common.math.LongMath;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.ast.SelectStatement;
import java.util.List;

/**
 * A SELECT that is right in itself: checked, time taken out of condition and columns, {@code now()}
 * evaluated. What it means on the data at hand is {@link BoundSelect}.
 *
 * @param fields without {@code time}; never empty
 * @param into whether the rows are written as points; as in InfluxDB, those of a subquery never are
 * @param timeName the name of the time column
 * @param condition without time; null if nothing is left
 * @param lowerBound whether the statement itself bounds time below
 * @param minTime ns, included
 * @param maxTime ns, included
 * @param buckets of GROUP BY time()
 * @param dimensions tags: VarRef, Wildcard or Regex
 * @param aggregates whether there are calls; else rows go out as they are stored
 * @param lookback ns before the range, in order of time, that transformations need too
 * @param reach ns before the range that its subqueries may read, if it is the outermost statement
 * @param earliest the first time that the outermost statement lets a subquery read
 * @param latest the last such time
 */
public record CompiledSelect(
        List<SelectStatement.Field> fields,
        boolean into,
        String timeName,
        Expr condition,
        boolean lowerBound,
        long minTime,
        long maxTime,
        TimeBuckets buckets,
        List<Expr> dimensions,
        Fill fill,
        boolean ascending,
        long limit,
        long rowOffset,
        long seriesLimit,
        long seriesOffset,
        boolean aggregates,
        long lookback,
        long reach,
        long earliest,
        long latest) {
    public CompiledSelect {
        fields = List.copyOf(fields);
        dimensions = List.copyOf(dimensions);
    }

    /**
     * The same over less time.
     *
     * @param bounded whether the answer begins with the range, not with the first value
     */
    CompiledSelect within(long min, long max, boolean bounded) {
        return copy(condition, bounded, min, max, lookback, limit);
    }

    /** The same subquery, within the time that the statement around it reads. */
    public CompiledSelect within(CompiledSelect around) {
        return within(
                Math.max(minTime, around.minTime(around.lookback)),
                Math.min(maxTime, around.maxTime(around.lookback)),
                lowerBound);
    }

    /** The same for those of its calls that need less time before the range. */
    public CompiledSelect withLookback(long shorter) {
        return copy(condition, lowerBound, minTime, maxTime, shorter, limit);
    }

    /** The same with another condition and LIMIT. */
    CompiledSelect narrowed(Expr newCondition, long newLimit) {
        return copy(newCondition, lowerBound, minTime, maxTime, lookback, newLimit);
    }

    private CompiledSelect copy(
            Expr newCondition, boolean bounded, long min, long max, long before, long newLimit) {
        return new CompiledSelect(
                fields,
                into,
                timeName,
                newCondition,
                bounded,
                min,
                max,
                buckets,
                dimensions,
                fill,
                ascending,
                newLimit,
                rowOffset,
                seriesLimit,
                seriesOffset,
                aggregates,
                before,
                reach,
                earliest,
                latest);
    }

    /** Whether it has SLIMIT or SOFFSET. */
    public boolean slicesSeries() {
        return seriesLimit > 0 || seriesOffset > 0;
    }

    /** LIMIT and OFFSET together; {@link Long#MAX_VALUE} without a limit. */
    public long rowsNeeded() {
        return limit == 0 ? Long.MAX_VALUE : LongMath.saturatedAdd(limit, rowOffset);
    }

    /** The times to read. */
    public ReadTimes times() {
        return new ReadTimes(minTime, maxTime, buckets, ascending, lookback, earliest, latest);
    }

    /** The start of the bucket that a time falls in; without an interval that is the range's. */
    public long bucket(long time) {
        return times().bucket(time);
    }

    /** ns of GROUP BY time(), 0 without. */
    public long interval() {
        return buckets.interval();
    }

    /** The first time to read where so much is needed before the range, in order of time. */
    public long minTime(long before) {
        return times().minTime(before);
    }

    /** The last time to read where so much is needed before the range, in order of time. */
    public long maxTime(long before) {
        return times().maxTime(before);
    }
}
