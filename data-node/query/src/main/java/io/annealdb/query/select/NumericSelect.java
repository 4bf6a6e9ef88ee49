package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import io.annealdb.points.FieldType;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.plan.BoundSelect;
import java.util.Arrays;
import java.util.Optional;

/**
 * A statement that reads and shows floats and integers alone, so that its rows can be computed in
 * columns.
 *
 * @param inputs the types of its calls, or of its fields if it has no call
 */
record NumericSelect(BoundSelect bound, FieldType[] inputs, StoredColumns outputs) {
    static Optional<NumericSelect> of(BoundSelect bound) {
        boolean hasCalls = !bound.calls().isEmpty();
        if (Iterables.any(bound.columns(), column -> hasCalls || column.asStored())) {
            return Optional.empty();
        }
        FieldType[] inputs = new FieldType[bound.calls().size() + bound.columns().size()];
        Arrays.setAll(
                inputs,
                i -> hasCalls ? bound.calls().get(i).resultType() : bound.columns().get(i).type());
        FieldType[] outputs = bound.outputTypes().toArray(new FieldType[0]);
        if (!areNumbers(inputs) || !areNumbers(outputs)) {
            return Optional.empty();
        }
        int[] offsets = new int[outputs.length];
        Arrays.setAll(offsets, i -> i);
        StoredColumns shown = new StoredColumns(new String[outputs.length], null, offsets, outputs);
        return Optional.of(new NumericSelect(bound, inputs, shown));
    }

    private static boolean areNumbers(FieldType[] types) {
        return Iterables.all(
                Arrays.asList(types), type -> type == FieldType.FLOAT || type == FieldType.INTEGER);
    }
}
