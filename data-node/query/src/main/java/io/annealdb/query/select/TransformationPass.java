package io.annealdb.query.select;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.query.HeldBytes;
import io.annealdb.query.QueryContext;
import io.annealdb.query.exec.CallRun;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.rows.OrderedRows;
import io.annealdb.query.rows.SeriesCursor;
import io.annealdb.query.transform.Transformation;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Supplier;

/**
 * One pass over the stored rows of a group for several transformations, however many fields they
 * work on. Results that wait to be taken count as held. For one thread.
 */
final class TransformationPass {
    private final CompiledSelect select;
    private final int runRows;
    private final Supplier<OrderedRows> open;
    private final HeldBytes held;
    private final List<Results> calls = new ArrayList<>();
    private OrderedRows rows; // null until the first is read
    private long queued;
    private boolean ended;

    TransformationPass(BoundSelect bound, Supplier<OrderedRows> open, QueryContext context) {
        this.select = bound.select();
        this.runRows = RunLength.of(bound);
        this.open = open;
        this.held = new HeldBytes(context.holding());
    }

    /**
     * Before any row is read.
     *
     * @param column which of the rows' the field is
     */
    Results add(CallSpec.Transformation call, Transformation transformation, int column) {
        Results results = new Results(call, transformation, column);
        calls.add(results);
        return results;
    }

    /** Whether all rows up to a time, in the statement's order, have given their results. */
    boolean isPast(long time) {
        if (ended) {
            return true;
        }
        SeriesCursor next = head();
        return next != null && (select.ascending() ? next.time() > time : next.time() < time);
    }

    /** Reads some rows, or ends the transformations after the last; false once they have ended. */
    boolean advance() {
        if (ended) {
            return false;
        }
        held.are(queued * CallRun.RESULT_BYTES);
        if (head() == null) {
            ended = true;
            calls.forEach(Results::end);
        }
        for (int left = runRows; left > 0 && rows.head() != null; ) {
            SeriesCursor head = rows.head();
            int count = rows.consecutive(left);
            if (!feed(head, count)) {
                ended = true; // the next row may be far away
                break;
            }
            rows.advance(count);
            left -= count;
        }
        return true;
    }

    /** Returns whether any call wants more rows. */
    private boolean feed(SeriesCursor from, int count) {
        boolean more = false;
        for (int i = 0; i < calls.size(); i++) {
            Results call = calls.get(i);
            call.take(from.run(), from.row(), from.row() + count);
            more |= call.wanted > 0;
        }
        return more;
    }

    private SeriesCursor head() {
        if (rows == null) {
            rows = open.get();
        }
        return rows.head();
    }

    /** Of one transformation. {@link #hasNext} reads as many rows as it takes. */
    final class Results implements Iterator<CallRun>, Transformation.Output {
        private final Transformation transformation;
        private final FieldType type;
        private final int column;
        private final long min;
        private final long max;
        private CallRun ready; // null without any
        private int expected; // as many as were taken last
        private long wanted = Long.MAX_VALUE;

        private Results(CallSpec.Transformation call, Transformation transformation, int column) {
            this.transformation = transformation;
            this.type = call.resultType();
            this.column = column;
            // Buckets of a subquery begin before the range that they are of.
            boolean all = call.lookback() == select.lookback();
            this.min = all ? Long.MIN_VALUE : select.minTime(call.lookback());
            this.max = all ? Long.MAX_VALUE : select.maxTime(call.lookback());
        }

        private void take(SeriesColumns run, int from, int to) {
            Column values = run.columns()[column];
            for (int row = from; row < to && wanted > 0; row++) {
                long time = run.times()[row];
                if (time >= min && time <= max && values.has(row)) {
                    transformation.add(time, values.bits()[row], this);
                }
            }
        }

        private void end() {
            for (boolean more = wanted > 0; more; ) {
                more = transformation.end(this);
            }
        }

        @Override
        public void give(long time, long bits) {
            if (ready == null) {
                ready = new CallRun(type, expected);
            }
            ready.add(time, bits);
            queued++;
            wanted--;
        }

        /** Whether there is a next one without reading a row. */
        boolean isReady() {
            return ready != null;
        }

        /** No more than so many are wanted; before any row is read. */
        void limit(long results) {
            wanted = results;
        }

        @Override
        public boolean hasNext() {
            for (boolean more = true; more && ready == null; ) {
                more = advance();
            }
            return isReady();
        }

        @Override
        public CallRun next() {
            if (!hasNext()) {
                throw new NoSuchElementException("no more points");
            }
            CallRun next = ready;
            ready = null;
            queued -= next.size();
            expected = Math.min(next.size(), runRows);
            return next;
        }
    }
}
