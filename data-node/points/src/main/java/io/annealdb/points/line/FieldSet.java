package io.annealdb.points.line;

import java.util.stream.IntStream;

/**
 * {@link FieldNames} in one body, in the order of the last line that had them: the guess for the
 * next one. For one thread.
 */
final class FieldSet {
    private final FieldNames names;
    private final long hash;
    private final int shapeIndex;
    private FieldName[] order;

    /** For each of the names the last attempt that has found it. */
    private final int[] foundIn;

    private int attempt;

    FieldSet(FieldNames names, long hash, int shapeIndex) {
        this.names = names;
        this.hash = hash;
        this.shapeIndex = shapeIndex;
        this.order = names.toArray();
        this.foundIn = new int[order.length];
    }

    /** Takes the order of a hashed line, if that has exactly these fields. */
    boolean arrange(LineFields line) {
        if (line.size() != order.length) {
            return false;
        }
        if (names.repeatsName()) {
            return IntStream.range(0, order.length).allMatch(field -> line.is(field, order[field]));
        }
        attempt++;
        for (int field = 0; field < order.length; field++) {
            int index = names.indexOf(line, field);
            if (index < 0 || foundIn[index] == attempt) {
                order = names.toArray();
                return false;
            }
            foundIn[index] = attempt;
            order[field] = names.get(index);
        }
        return true;
    }

    long hash() {
        return hash;
    }

    int size() {
        return order.length;
    }

    FieldName name(int field) {
        return order[field];
    }

    FieldNames names() {
        return names;
    }

    /** Copies values from the order of the line into the shape's, from an offset on. */
    void place(long[] bits, long[] values, int offset) {
        for (int field = 0; field < order.length; field++) {
            int column = order[field].column();
            if (column != FieldName.NO_COLUMN) {
                values[offset + column] = bits[field];
            }
        }
    }

    int shapeIndex() {
        return shapeIndex;
    }
}
