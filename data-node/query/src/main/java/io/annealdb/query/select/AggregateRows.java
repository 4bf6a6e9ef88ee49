package io.annealdb.query.select;

import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.exec.CallPoint;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CallSpec;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * The rows of one group of an aggregate: the results of each call, filled and limited by themselves
 * as InfluxDB does, then put side by side where their times agree.
 */
final class AggregateRows implements Iterator<Object[]> {
    private final BoundSelect bound;
    private final List<CallCursor> calls;
    private final TransformationPass pass;
    private final Object[] row;
    private CallPoint first; // of the next row; null until it is found

    AggregateRows(BoundSelect bound, CallResults results) {
        this.bound = bound;
        this.row = new Object[bound.calls().size() + bound.columns().size()];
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
    private CallPoint first() {
        while (true) {
            CallPoint earliest = null;
            boolean waits = false;
            for (int call = 0; call < calls.size(); call++) { // no stream: answers have many groups
                CallPoint head = calls.get(call).head();
                if (head == null) {
                    waits |= calls.get(call).waits();
                } else if (earliest == null || before(head.time(), earliest.time())) {
                    earliest = head;
                }
            }
            if (!waits || !(earliest == null ? pass.advance() : pass.advanceTo(earliest.time()))) {
                return earliest;
            }
        }
    }

    @Override
    public Object[] next() {
        if (!hasNext()) {
            throw new NoSuchElementException("no more rows");
        }
        long time = first.time();
        first = null;
        for (int call = 0; call < calls.size(); call++) {
            CallPoint head = calls.get(call).head();
            boolean here = head != null && head.time() == time;
            put(call, here ? head.value() : null);
            if (here) {
                putBeside(head.beside());
                calls.get(call).advance();
            }
        }
        return OutputRows.of(bound, time, row);
    }

    private boolean before(long a, long b) {
        return bound.select().ascending() ? a < b : a > b;
    }

    private void putBeside(Object[] beside) {
        for (int i = 0; i < bound.columns().size(); i++) {
            put(bound.calls().size() + i, beside == null ? null : beside[i]);
        }
    }

    /**
     * A value of a row; where there is none, what stood there stays under fill(previous), unless it
     * is of a later time.
     */
    private void put(int place, Object value) {
        if (value == null
                && bound.select().fill() instanceof Fill.Previous
                && bound.select().ascending()) {
            return;
        }
        row[place] = value != null ? value : missing(place);
    }

    /**
     * InfluxDB fills a column that no source has, and a call of a tag, but no other call whose type
     * is not known.
     */
    private Object missing(int place) {
        Fill fill = bound.select().fill();
        int calls = bound.calls().size();
        if (place >= calls) {
            return OutputRows.missing(fill, bound.columns().get(place - calls).type());
        }
        CallSpec call = bound.calls().get(place);
        FieldType type = call.resultType();
        return type == null && !call.column().tag() ? null : OutputRows.missing(fill, type);
    }
}
