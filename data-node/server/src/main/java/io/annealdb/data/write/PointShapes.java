package io.annealdb.data.write;

import io.annealdb.points.Rows;
import io.annealdb.points.Shape;

/**
 * The shapes of rows by a hash of their series and time, without an object for each. For one thread
 * at a time.
 */
final class PointShapes {
    private static final long SPREAD = 0x9E3779B97F4A7C15L;
    private static final int FIRST_SLOTS = 64;

    private long[] hashes = new long[FIRST_SLOTS];
    private Shape[] shapes =
            new Shape[FIRST_SLOTS]; // null where a slot is free, as half of them are
    private int size;

    /** False if one of the rows' points is here with another shape; rarely also if none is. */
    boolean agreeWith(Rows rows) {
        for (int row = 0; row < rows.size(); row++) {
            long hash = hash(rows, row);
            for (int slot = first(hash); shapes[slot] != null; slot = next(slot)) {
                if (hashes[slot] == hash && !shapes[slot].equals(rows.shape(row))) {
                    return false;
                }
            }
        }
        return true;
    }

    void addAll(Rows rows) {
        for (int row = 0; row < rows.size(); row++) {
            if (2 * size == shapes.length) {
                grow();
            }
            add(hash(rows, row), rows.shape(row));
        }
    }

    private void add(long hash, Shape shape) {
        int slot = first(hash);
        for (; shapes[slot] != null; slot = next(slot)) {
            if (hashes[slot] == hash && shapes[slot].equals(shape)) {
                return;
            }
        }
        hashes[slot] = hash;
        shapes[slot] = shape;
        size++;
    }

    private void grow() {
        long[] oldHashes = hashes;
        Shape[] oldShapes = shapes;
        hashes = new long[4 * oldShapes.length];
        shapes = new Shape[hashes.length];
        size = 0;
        for (int slot = 0; slot < oldShapes.length; slot++) {
            if (oldShapes[slot] != null) {
                add(oldHashes[slot], oldShapes[slot]);
            }
        }
    }

    private static long hash(Rows rows, int row) {
        return (rows.series(row).hashCode() * SPREAD + rows.time(row)) * SPREAD;
    }

    private int first(long hash) {
        return (int) (hash >>> Long.numberOfLeadingZeros(shapes.length - 1));
    }

    private int next(int slot) {
        return slot + 1 & shapes.length - 1;
    }
}
