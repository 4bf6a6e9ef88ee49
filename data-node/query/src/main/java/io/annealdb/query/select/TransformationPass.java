package io.annealdb.query.select;

import io.annealdb.query.HeldBytes;
import io.annealdb.query.QueryContext;
import io.annealdb.query.exec.CallPoint;
import io.annealdb.query.partial.Values;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.rows.OrderedRows;
import io.annealdb.query.rows.SeriesCursor;
import io.annealdb.query.transform.Transformation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Supplier;

/**
 * One pass over the stored rows of a group for several transformations, however many fields they
 * work on. Results that wait to be taken count as held. For one thread.
 */
final class TransformationPass {
    /** A result in a queue. */
    private static final int POINT_BYTES = 56;

    private final CompiledSelect select;
    private final Supplier<OrderedRows> open;
    private final HeldBytes held;
    private final List<Results> calls = new ArrayList<>();
    private OrderedRows rows; // null until the first is read
    private long queued;
    private boolean ended;

    TransformationPass(CompiledSelect select, Supplier<OrderedRows> open, QueryContext context) {
        this.select = select;
        this.open = open;
        this.held = new HeldBytes(context.holding());
    }

    /**
     * Before any row is read.
     *
     * @param column which of the rows' the field is
     * @param lookback ns before the statement's range that count too
     */
    Results add(Transformation transformation, int column, long lookback) {
        Results results = new Results(transformation, column, lookback);
        calls.add(results);
        return results;
    }

    /**
     * Reads a row, unless it comes after a time in the statement's order; false if none was read.
     */
    boolean advanceTo(long time) {
        SeriesCursor next = ended ? null : head();
        boolean after =
                next != null && (select.ascending() ? next.time() > time : next.time() < time);
        return !after && advance();
    }

    /** Reads a row, or ends the transformations after the last; false once they have ended. */
    boolean advance() {
        if (ended) {
            return false;
        }
        SeriesCursor row = head();
        if (row == null) {
            ended = true;
            calls.forEach(Results::end);
        } else {
            for (int call = 0; call < calls.size(); call++) {
                calls.get(call).take(row);
            }
            rows.advance();
        }
        held.are(queued * POINT_BYTES);
        return true;
    }

    private SeriesCursor head() {
        if (rows == null) {
            rows = open.get();
        }
        return rows.head();
    }

    /** Of one transformation. {@link #hasNext} reads as many rows as it takes. */
    final class Results implements Iterator<CallPoint>, Transformation.Output {
        private final Transformation transformation;
        private final int column;
        private final long min;
        private final long max;
        private final Deque<CallPoint> ready = new ArrayDeque<>(2);
        private boolean abandoned;

        private Results(Transformation transformation, int column, long lookback) {
            this.transformation = transformation;
            this.column = column;
            // Buckets of a subquery begin before the range that they are of.
            boolean all = lookback == select.lookback();
            this.min = all ? Long.MIN_VALUE : select.minTime(lookback);
            this.max = all ? Long.MAX_VALUE : select.maxTime(lookback);
        }

        private void take(SeriesCursor row) {
            long time = row.time();
            if (!abandoned && time >= min && time <= max) {
                Object value = Values.of(row.run().columns()[column], row.row());
                if (value != null) {
                    transformation.add(time, value, this);
                }
            }
        }

        private void end() {
            for (boolean more = !abandoned; more; ) {
                more = transformation.end(this);
            }
        }

        @Override
        public void give(long time, Object value) {
            ready.add(new CallPoint(time, value, null));
            queued++;
        }

        /** Whether there is a next one without reading a row. */
        boolean isReady() {
            return !ready.isEmpty();
        }

        /** No more are wanted. */
        void abandon() {
            abandoned = true;
            queued -= ready.size();
            ready.clear();
        }

        @Override
        public boolean hasNext() {
            for (boolean more = true; more && ready.isEmpty(); ) {
                more = advance();
            }
            return isReady();
        }

        @Override
        public CallPoint next() {
            if (!hasNext()) {
                throw new NoSuchElementException("no more points");
            }
            queued--;
            return ready.remove();
        }
    }
}
