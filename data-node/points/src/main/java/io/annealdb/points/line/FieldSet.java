package io.annealdb.points.line;

import java.util.stream.IntStream;

/**
 * {@link FieldNames} in one body, in the order of the last line that had them: the guess for the
 * next one. For one thread.
 */
final class FieldSet {
    private final FieldNames names;
    private final long hash;
    private final Placement placement;
    private final FieldName[] order;

    /** For each of the names the last attempt that has found it. */
    private final int[] foundIn;

    private int attempt;

    FieldSet(FieldNames names, long hash, int shapeIndex) {
        this.names = names;
        this.hash = hash;
        this.order = new FieldName[names.size()];
        this.foundIn = new int[order.length];
        this.placement = new Placement(this, order.length);
        placement.shape = names.shape();
        placement.shapeIndex = shapeIndex;
        takeFirstOrder();
    }

    private void takeFirstOrder() {
        for (int field = 0; field < order.length; field++) {
            put(field, field);
        }
    }

    private void put(int field, int index) {
        order[field] = names.get(index);
        placement.columns[field] = order[field].column();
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
                takeFirstOrder();
                return false;
            }
            foundIn[index] = attempt;
            put(field, index);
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

    Placement placement() {
        return placement;
    }
}
