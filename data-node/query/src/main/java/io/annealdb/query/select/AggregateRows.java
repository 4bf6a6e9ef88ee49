package io.annealdb.query.select;

import io.annealdb.points.FieldType;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CallSpec;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** The rows of one group of a statement with calls, whatever the types of their values. */
final class AggregateRows implements Iterator<Object[]> {
    private final BoundSelect bound;
    private final CallMerge calls;
    private final Object[] row;

    AggregateRows(BoundSelect bound, CallMerge calls) {
        this.bound = bound;
        this.row = new Object[bound.calls().size() + bound.columns().size()];
        this.calls = calls;
    }

    @Override
    public boolean hasNext() {
        return calls.hasNext();
    }

    @Override
    public Object[] next() {
        if (!hasNext()) {
            throw new NoSuchElementException("no more rows");
        }
        long time = calls.time();
        for (int call = 0; call < bound.calls().size(); call++) {
            CallCursor result = calls.result(call);
            put(call, result == null ? null : result.run().value(result.row()));
            if (result != null) {
                putBeside(result.run().beside(result.row()));
            }
        }
        calls.advance(1);
        return OutputRows.of(bound, time, row);
    }

    private void putBeside(Object[] beside) {
        for (int i = 0; i < bound.columns().size(); i++) {
            put(bound.calls().size() + i, beside == null ? null : beside[i]);
        }
    }

    private void put(int place, Object value) {
        if (value == null && OutputRows.repeatsPrevious(bound)) {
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
