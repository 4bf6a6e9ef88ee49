package io.annealdb.query.select;

import com.google.common.collect.PeekingIterator;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SeriesBlock;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRun;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.GroupRows;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.RowExpr;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * The series of an answer that shows results of aggregates and nothing else, as many at a time as
 * are worth a piece of work: as {@link AggregateRows} gives them, without an object a value. They
 * end before a group that is too large for one run.
 */
final class TotalBlocks implements Iterator<SeriesBlock> {
    private final GroupTotals totals;
    private final PeekingIterator<GroupKey> groups;
    private final SeriesBlockBuilder block;
    private final QueryContext context;
    private final StoredColumns columns;
    private final int width;
    private final long[] buckets;
    private StoredRun next;

    /**
     * @param bound of which {@link PlainTotals#fits} is true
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
        this.width = bound.calls().size();
        this.buckets = PlainTotals.shownBuckets(bound);
    }

    private static StoredColumns columns(BoundSelect bound) {
        int[] places = Each.toInts(bound.outputs(), each -> ((RowExpr.Place) each).at());
        FieldType[] types = new FieldType[places.length];
        for (int i = 0; i < places.length; i++) {
            types[i] = bound.calls().get(places[i]).resultType();
        }
        return new StoredColumns(new String[places.length], null, places, types);
    }

    @Override
    public boolean hasNext() {
        while (next == null && groups.hasNext()) {
            GroupRows rows = totals.rows(groups.peek()).orElse(null);
            if (rows == null || !rows.fitOneRun(width, buckets)) {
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
