package io.annealdb.query.select;

import io.annealdb.points.FieldType;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.partial.Values;
import io.annealdb.query.plan.BoundSelect;

/** Makes rows of the answer. */
final class OutputRows {
    private OutputRows() {}

    /**
     * @param row the values of calls, then of columns
     */
    static Object[] of(BoundSelect bound, long time, Object[] row) {
        Object[] out = new Object[bound.outputs().size() + 1];
        out[0] = time;
        for (int i = 1; i < out.length; i++) {
            out[i] = shown(bound.outputs().get(i - 1).of(row));
        }
        return out;
    }

    /** Null for a float that is not finite. */
    static Object shown(Object value) {
        return value instanceof Double number && !Double.isFinite(number) ? null : value;
    }

    /**
     * Whether a row without a value takes that of the row before; a call takes none of a later
     * time.
     */
    static boolean repeatsPrevious(BoundSelect bound) {
        return bound.select().fill() instanceof Fill.Previous
                && (bound.calls().isEmpty() || bound.select().ascending());
    }

    /** What stands where a row has no value: null, or the number of fill(). */
    static Object missing(Fill fill, FieldType type) {
        if (!(fill instanceof Fill.Number number)) {
            return null;
        }
        boolean numeric = type != null && type.numeric();
        return numeric ? Values.filled(number.value(), type) : number.value();
    }
}
