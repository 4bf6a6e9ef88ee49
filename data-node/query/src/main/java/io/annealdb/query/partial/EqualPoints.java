package io.annealdb.query.partial;

import io.annealdb.points.SeriesColumns;
import io.annealdb.query.HeldBytes;
import io.annealdb.query.Holding;
import io.annealdb.query.plan.CallSpec.Aggregate;
import java.util.List;
import java.util.Optional;

/**
 * Finds the points of percentiles whose values are known. It holds only points of these values, on
 * disk where they are many. For one thread.
 */
public final class EqualPoints {
    private final List<ValueRank> wanted;
    private final PercentilePointPartial points;
    private final Holding holding;
    private final HeldBytes held;
    private int[] rows = {};

    /**
     * @param wanted by slot
     * @param ascending the statement's order of time
     */
    public EqualPoints(
            List<ValueRank> wanted,
            Aggregate call,
            PickedRow beside,
            boolean ascending,
            Holding holding) {
        this.wanted = wanted;
        this.points =
                new PercentilePointPartial(
                        call.argument().type(), call.parameter(), beside, ascending);
        this.holding = holding;
        this.held = new HeldBytes(holding);
    }

    /**
     * @param run its first column is the call's argument
     */
    public void add(int slot, SeriesColumns run) {
        SeriesColumns.Column column = run.columns()[0];
        long bits = wanted.get(slot).bits();
        rows = rows.length < run.size() ? new int[run.size()] : rows;
        int count = 0;
        for (int row = 0; row < run.size(); row++) {
            if (column.has(row) && column.bits()[row] == bits) {
                rows[count++] = row;
            }
        }
        if (count > 0) {
            points.add(slot, run.rows(rows, count), 0, 0, count);
            countHeap();
        }
    }

    private void countHeap() {
        long bytes = points.valueBytes();
        if (held.isDue(bytes) && holding.spill().wants(bytes - held.notified(), bytes)) {
            for (int slot = 0; slot < wanted.size(); slot++) {
                points.spill(slot, holding.spill());
            }
            held.release();
        } else {
            held.are(bytes);
        }
    }

    /** Empty if too few points of the value have come. */
    public Optional<PartialAggregate.Result> result(int slot) {
        return points.result(slot, wanted.get(slot));
    }
}
