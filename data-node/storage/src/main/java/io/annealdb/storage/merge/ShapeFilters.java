package io.annealdb.storage.merge;

import io.annealdb.points.Shape;
import java.util.function.IntPredicate;

/**
 * A Bloom filter of 64 bits over the columns of each shape of a file, so that a search among
 * thousands of shapes looks at few of them. Immutable.
 */
public final class ShapeFilters {
    private final long[] filters;

    /**
     * @param shapes null for one that is not in use
     */
    public ShapeFilters(Shape[] shapes) {
        filters = new long[shapes.length];
        for (int offset = 0; offset < shapes.length; offset++) {
            filters[offset] = shapes[offset] == null ? 0 : bitsOf(shapes[offset]);
        }
    }

    private static long bitsOf(Shape shape) {
        long bits = 0;
        for (Shape.Column column : shape.columns()) {
            bits |= bitsOf(column);
        }
        return bits;
    }

    private static long bitsOf(Shape.Column column) {
        long hash = column.name().hashCode() * 0x9E3779B97F4A7C15L;
        return 1L << (hash >>> 58) | 1L << (hash >>> 52) | 1L << (hash >>> 46);
    }

    /** False for the offset of a shape only if it has none of some columns. */
    IntPredicate mayHaveAny(Shape.Column[] columns) {
        long[] wanted = new long[columns.length];
        for (int at = 0; at < wanted.length; at++) {
            wanted[at] = bitsOf(columns[at]);
        }
        return offset -> {
            for (long bits : wanted) {
                if ((filters[offset] & bits) == bits) {
                    return true;
                }
            }
            return false;
        };
    }
}
