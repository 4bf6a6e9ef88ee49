package io.annealdb.storage.cache;

import io.annealdb.points.Shape;

/**
 * A row in {@link RowChunks} that names its own fields, since its shape is not worth a {@link
 * RowLayout}. A field is named by the number of the shape that has it alone. After time and link:
 *
 * <pre>
 *   hash of the shape 16, fields 16, stamp 32 │ a shape's number 32 for each field │ a value 64 for each
 * </pre>
 */
final class SparseRow {
    /** In place of the number of a layout, and of a shape. */
    static final int LAYOUT = (1 << RowChunks.LAYOUT_BITS) - 1;

    static final int FIELDS_MAX = Character.MAX_VALUE;

    private static final int HEAD_LONGS = 3;

    private SparseRow() {}

    /** With its head. */
    static int longs(int fields) {
        return HEAD_LONGS + (fields + 1) / 2 + fields;
    }

    /** Writes all but time, link and stamp into longs that are zero. */
    static void write(Shape shape, int[] numbers, long[] values, long[] chunk, int row) {
        int fields = shape.size();
        chunk[row + 2] = (long) signature(shape) << Integer.SIZE;
        for (int field = 0; field < fields; field++) {
            chunk[row + HEAD_LONGS + field / 2] |=
                    (long) numbers[field] << field % 2 * Integer.SIZE;
        }
        System.arraycopy(values, 0, chunk, row + longs(fields) - fields, fields);
    }

    private static int signature(Shape shape) {
        return shape.hashCode() << Character.SIZE | shape.size();
    }

    /** By a hash, so it is true of some others too. */
    static boolean mayHave(long[] chunk, int row, Shape shape) {
        return (int) (chunk[row + 2] >>> Integer.SIZE) == signature(shape);
    }

    static int fields(long[] chunk, int row) {
        return (char) (chunk[row + 2] >>> Integer.SIZE);
    }

    static int shapeNumber(long[] chunk, int row, int field) {
        return (int) (chunk[row + HEAD_LONGS + (field >> 1)] >>> (field & 1) * Integer.SIZE);
    }

    /** The offset of its first value in the chunk. */
    static int values(long[] chunk, int row) {
        int fields = fields(chunk, row);
        return row + longs(fields) - fields;
    }
}
