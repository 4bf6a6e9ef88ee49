package io.annealdb.query.select;

import io.annealdb.query.exec.CallPoint;
import io.annealdb.query.partial.Values;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.rows.OrderedRows;
import io.annealdb.query.rows.SeriesCursor;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** The values of one field in one group as they are stored, in the statement's order of time. */
final class StoredPoints implements Iterator<CallPoint> {
    private final OrderedRows rows;
    private final int column;
    private final long min;
    private final long max;

    /**
     * @param rows of the group; those without the field give points without a value
     * @param column which of theirs the field is
     * @param lookback ns before the statement's range that count too
     */
    StoredPoints(CompiledSelect select, OrderedRows rows, int column, long lookback) {
        this.rows = rows;
        this.column = column;
        // Buckets of a subquery begin before the range that they are of.
        boolean all = lookback == select.lookback();
        this.min = all ? Long.MIN_VALUE : select.minTime(lookback);
        this.max = all ? Long.MAX_VALUE : select.maxTime(lookback);
    }

    @Override
    public boolean hasNext() {
        while (rows.head() != null && !isInRange(rows.head().time())) {
            rows.advance();
        }
        return rows.head() != null;
    }

    private boolean isInRange(long time) {
        return time >= min && time <= max;
    }

    @Override
    public CallPoint next() {
        if (!hasNext()) {
            throw new NoSuchElementException("no more points");
        }
        SeriesCursor at = rows.head();
        CallPoint point =
                new CallPoint(at.time(), Values.of(at.run().columns()[column], at.row()), null);
        rows.advance();
        return point;
    }
}
