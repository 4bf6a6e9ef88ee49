package io.annealdb.query.exec;

import io.annealdb.points.RowSink;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSummary;
import io.annealdb.query.Holding;

/** Gives totals the rows of a scan, and whole blocks by their statistics where that is correct. */
final class TotalsSink implements RowSink {
    private final GroupTotals totals;
    private final Aggregation what;
    private final boolean rowByRow;
    private final Holding holding;
    private BlockCondition condition; // null until a block is offered, and without a condition

    /**
     * @param what one that it {@link #serves}
     * @param rowByRow as {@link Aggregation#addsRowByRow}
     */
    TotalsSink(GroupTotals totals, Aggregation what, boolean rowByRow, Holding holding) {
        this.totals = totals;
        this.what = what;
        this.rowByRow = rowByRow;
        this.holding = holding;
    }

    /** Under a condition {@code first()} and {@code last()} need a scan that stops at a row. */
    static boolean serves(Aggregation what) {
        return !what.filtersRows()
                || what.subquery().isEmpty()
                        && what.edge() == Edge.NONE
                        && BlockCondition.appliesTo(what.filter());
    }

    @Override
    public boolean takes(SeriesSummary block) {
        if (!what.filtersRows()) {
            return takesWhole(block);
        }
        condition =
                condition == null ? new BlockCondition(what.filter(), what.reader()) : condition;
        return switch (condition.rowsOf(block)) {
            case ALL -> totals.mayTake(block.minTime(), block.maxTime()) && takesWhole(block);
            case NONE -> true;
            case UNKNOWN -> false;
        };
    }

    private boolean takesWhole(SeriesSummary block) {
        // A stored sum was added from 0, oldest row first.
        boolean sameDigits = block.earliest() && what.times().ascending();
        return (sameDigits || !rowByRow) && totals.takes(block);
    }

    /** Under a condition a block may be left out, whatever its buckets. */
    @Override
    public boolean mayTake(long minTime, long maxTime) {
        return what.filtersRows() || totals.mayTake(minTime, maxTime);
    }

    @Override
    public void take(SeriesColumns rows) {
        holding.accept(0);
        totals.take(rows);
    }

    @Override
    public Order order() {
        return what.order();
    }

    @Override
    public Edge edge() {
        return totals.edge();
    }

    @Override
    public boolean hasNearerRows(SeriesKey series, long time) {
        return totals.hasNearerRows(series, time);
    }

    @Override
    public boolean takesEdge(SeriesColumns row) {
        holding.accept(0);
        return totals.takesEdge(row);
    }
}
