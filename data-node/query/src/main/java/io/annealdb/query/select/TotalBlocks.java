package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import com.google.common.collect.PeekingIterator;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SeriesBlock;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRun;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.GroupRows;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.BucketCursor;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.plan.RowExpr;
import java.time.ZoneOffset;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * The series of an answer that shows results of aggregates and nothing else, as many at a time as
 * are worth a piece of work: as {@link AggregateRows} gives them, without an object a value. They
 * end before a group that is too large for one run.
 */
final class TotalBlocks implements Iterator<SeriesBlock> {
    /** Of longer series the values are what costs, not the series. */
    private static final long BUCKETS_MAX = 10_000;

    private final GroupTotals totals;
    private final PeekingIterator<GroupKey> groups;
    private final SeriesBlockBuilder block;
    private final QueryContext context;
    private final StoredColumns columns;
    private final long[] buckets;
    private StoredRun next;

    /**
     * @param bound of which {@link #canShow} is true
     * @param groups in the order of the answer
     */
    TotalBlocks(
            BoundSelect bound,
            GroupTotals totals,
            PeekingIterator<GroupKey> groups,
            SeriesBlockBuilder block,
            QueryContext context) {
        this.totals = totals;
        this.groups = groups;
        this.block = block;
        this.context = context;
        this.columns = columns(bound);
        this.buckets = showsEmpty(bound.select()) ? buckets(bound.select()) : null;
    }

    /**
     * Whether a statement shows what such blocks can hold.
     *
     * @param what its aggregates, portable
     */
    static boolean canShow(BoundSelect bound, Aggregation what) {
        CompiledSelect select = bound.select();
        boolean whole = select.limit() == 0 && select.rowOffset() == 0;
        boolean plain =
                bound.calls().equals(what.calls())
                        && bound.columns().isEmpty()
                        && !Iterables.any(
                                what.calls(), call -> call.resultType() == FieldType.STRING)
                        && Iterables.all(bound.outputs(), RowExpr.Place.class::isInstance);
        boolean filled = select.fill() instanceof Fill.Null;
        boolean known =
                !showsEmpty(select)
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

    private static boolean showsEmpty(CompiledSelect select) {
        return select.interval() > 0 && !(select.fill() instanceof Fill.None);
    }

    private static StoredColumns columns(BoundSelect bound) {
        int[] places = Each.toInts(bound.outputs(), each -> ((RowExpr.Place) each).at());
        FieldType[] types = new FieldType[places.length];
        for (int i = 0; i < places.length; i++) {
            types[i] = bound.calls().get(places[i]).resultType();
        }
        return new StoredColumns(new String[places.length], null, places, types);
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

    @Override
    public boolean hasNext() {
        while (next == null && groups.hasNext()) {
            GroupRows rows = totals.rows(groups.peek()).orElse(null);
            if (rows == null || !rows.fitOneRun(buckets)) {
                return false;
            }
            GroupKey group = groups.next();
            next = rows.isEmpty() ? null : rows.byRow(group.series(), columns, buckets);
        }
        return next != null;
    }

    @Override
    public SeriesBlock next() {
        if (!hasNext()) {
            throw new NoSuchElementException("no more series");
        }
        context.checkCancelled();
        block.begin();
        do {
            block.add(next);
            next = null;
        } while (!block.isFull() && hasNext());
        return block.build();
    }
}
