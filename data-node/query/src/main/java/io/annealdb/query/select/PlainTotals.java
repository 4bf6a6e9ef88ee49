package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import io.annealdb.points.FieldType;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.BucketCursor;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.plan.RowExpr;
import java.time.ZoneOffset;

/**
 * Statements that show results of aggregates and nothing else: their rows are made right out of the
 * totals, for an answer by {@link TotalBlocks}, for INTO by {@link WrittenTotals}.
 */
final class PlainTotals {
    /** Of longer series the values are what costs, not the series. */
    private static final long BUCKETS_MAX = 10_000;

    private PlainTotals() {}

    /**
     * Whether a statement is of this kind.
     *
     * @param what its aggregates
     */
    static boolean fits(BoundSelect bound, Aggregation what) {
        CompiledSelect select = bound.select();
        boolean whole = select.limit() == 0 && select.rowOffset() == 0;
        boolean plain =
                what.portable()
                        && bound.calls().equals(what.calls())
                        && bound.columns().isEmpty()
                        && !Iterables.any(
                                what.calls(), call -> call.resultType() == FieldType.STRING)
                        && Iterables.all(bound.outputs(), RowExpr.Place.class::isInstance);
        boolean filled = select.fill() instanceof Fill.Null;
        boolean known =
                !showsEmpty(bound)
                        || select.lowerBound()
                                && select.minTime() <= select.maxTime()
                                && select.buckets().zone().equals(ZoneOffset.UTC)
                                && FilledPoints.count(
                                                select.bucket(select.minTime()),
                                                select.bucket(select.maxTime()),
                                                select.interval())
                                        <= BUCKETS_MAX;
        return whole && plain && (filled || select.fill() instanceof Fill.None) && known;
    }

    /** A row of nulls is no point; one with a count of 0 is. */
    private static boolean showsEmpty(BoundSelect bound) {
        CompiledSelect select = bound.select();
        return select.interval() > 0
                && !(select.fill() instanceof Fill.None)
                && (!select.into()
                        || Iterables.any(bound.aggregates(), CallSpec.Aggregate::counts));
    }

    /** The buckets that have a row in each group; null where only those with a result have. */
    static long[] shownBuckets(BoundSelect bound) {
        return showsEmpty(bound) ? buckets(bound.select()) : null;
    }

    /** All buckets of the range, in the order of the answer. */
    private static long[] buckets(CompiledSelect select) {
        long first = select.bucket(select.ascending() ? select.minTime() : select.maxTime());
        long last = select.bucket(select.ascending() ? select.maxTime() : select.minTime());
        long[] buckets =
                new long
                        [(int)
                                FilledPoints.count(
                                        Math.min(first, last),
                                        Math.max(first, last),
                                        select.interval())];
        BucketCursor cursor = new BucketCursor(select.buckets());
        for (int i = 0; i < buckets.length; i++) {
            buckets[i] = first;
            first = cursor.next(first, select.ascending());
        }
        return buckets;
    }
}
