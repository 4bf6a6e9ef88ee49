package io.annealdb.query.select;

import io.annealdb.points.Each;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.query.plan.BoundSelect;
import java.util.Arrays;
import java.util.List;

/**
 * The results of the calls in one group, filled and limited by themselves as InfluxDB does, then
 * put side by side where their times agree.
 */
final class CallMerge implements ComputedRows.Source {
    private final boolean ascending;
    private final List<CallCursor> calls;
    private final TransformationPass pass;
    private CallCursor first; // has a result in the next row; null until it is found

    CallMerge(BoundSelect bound, CallResults results) {
        this.ascending = bound.select().ascending();
        this.calls = Each.map(bound.calls(), results::cursor);
        this.pass = results.pass();
    }

    @Override
    public boolean hasNext() {
        if (first == null) {
            first = first();
        }
        return first != null;
    }

    /** The earliest result, once no call that waits for rows can get one up to its time. */
    private CallCursor first() {
        while (true) {
            CallCursor earliest = null;
            boolean waits = false;
            for (int i = 0; i < calls.size(); i++) { // no stream: answers have many groups
                CallCursor call = calls.get(i);
                if (!call.hasResult()) {
                    waits |= call.waits();
                } else if (earliest == null || isBefore(call.time(), earliest.time())) {
                    earliest = call;
                }
            }
            if (!waits || earliest != null && pass.isPast(earliest.time()) || !pass.advance()) {
                return earliest;
            }
        }
    }

    private boolean isBefore(long time, long other) {
        return ascending ? time < other : time > other;
    }

    /** Of the next row. */
    long time() {
        return first.time();
    }

    /** Null if the call has no result in the next row. */
    CallCursor result(int call) {
        return calls.get(call).isAt(time()) ? calls.get(call) : null;
    }

    /** Goes on after rows in all of which the same calls have a result. */
    void advance(int rows) {
        long time = time();
        for (int call = 0; call < calls.size(); call++) {
            if (calls.get(call).isAt(time)) {
                calls.get(call).advance(rows);
            }
        }
        first = null;
    }

    @Override
    public void moveTo(RunBuilder out, int rowsMax) {
        int rows = aligned(rowsMax);
        out.addRows(first.run().times(), first.row(), rows);
        for (int column = 0; column < calls.size(); column++) {
            CallCursor call = result(column);
            if (call == null) {
                out.set(column, Column.MISSING, 0);
            } else {
                out.set(column, call.run().column(), call.row());
            }
        }
        advance(rows);
    }

    /** How many of the next rows are known to have results of the same calls; at least 1. */
    private int aligned(int rowsMax) {
        int rows = Math.min(rowsMax, first.remaining());
        for (int i = 0; i < calls.size() && rows > 1; i++) {
            CallCursor call = calls.get(i);
            if (call.waits() && !pass.isPast(first.run().times()[first.row() + rows - 1])) {
                return 1;
            }
            if (call != first && call.hasResult()) {
                int differs =
                        Arrays.mismatch(
                                first.run().times(),
                                first.row(),
                                first.row() + rows,
                                call.run().times(),
                                call.row(),
                                call.row() + call.remaining());
                rows = differs < 0 ? rows : differs;
            }
        }
        return Math.max(1, rows);
    }
}
