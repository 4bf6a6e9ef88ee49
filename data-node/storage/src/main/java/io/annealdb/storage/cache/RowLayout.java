package io.annealdb.storage.cache;

import io.annealdb.points.FieldType;
import io.annealdb.points.Shape;
import java.util.Arrays;

/**
 * Where the values of a shape stand in a row in {@link RowChunks}. A column takes as many bytes as
 * its values have needed so far: the low ones of an integer, the high ones of a float. No value
 * crosses from one long into the next. Immutable.
 */
final class RowLayout {
    /** Of its objects, and of a column in their arrays. */
    private static final int HEAP_BYTES = 96;

    private static final int COLUMN_HEAP_BYTES = 6;

    private final int number;
    private final int shapeNumber;
    private final Shape shape;
    private final int longs;

    /** Of each column's lowest bit, from the start of the row. */
    private final int[] offsets;

    /** How many of 64 bits a column does without. */
    private final byte[] unused;

    /** The left shift that brings the stored bits of a value to the top of a long. */
    private final byte[] toTop;

    private RowLayout(int number, int shapeNumber, Shape shape, byte[] unused) {
        this.number = number;
        this.shapeNumber = shapeNumber;
        this.shape = shape;
        this.unused = unused;
        offsets = new int[unused.length];
        toTop = new byte[unused.length];
        int offset = RowChunks.HEAD_BITS;
        for (int column = 0; column < unused.length; column++) {
            if (offset % Long.SIZE > unused[column]) {
                offset += Long.SIZE - offset % Long.SIZE;
            }
            offsets[column] = offset;
            offset += Long.SIZE - unused[column];
            toTop[column] = shape.type(column) == FieldType.FLOAT ? 0 : unused[column];
        }
        longs = (offset + Long.SIZE - 1) / Long.SIZE;
    }

    /** The first of a shape, with a byte for each column. */
    static RowLayout narrowest(int number, Shape shape) {
        byte[] unused = new byte[shape.size()];
        Arrays.fill(unused, (byte) (Long.SIZE - Byte.SIZE));
        return new RowLayout(number, number, shape, unused);
    }

    /** One that has room for these values too. */
    RowLayout widened(int newNumber, long[] values) {
        byte[] fewer = new byte[unused.length];
        for (int column = 0; column < fewer.length; column++) {
            long value = values[column];
            int spare =
                    shape.type(column) == FieldType.FLOAT
                            ? Long.numberOfTrailingZeros(value)
                            : Long.numberOfLeadingZeros(value ^ value >> (Long.SIZE - 1)) - 1;
            fewer[column] = (byte) Math.min(unused[column], spare - spare % Byte.SIZE);
        }
        return new RowLayout(newNumber, shapeNumber, shape, fewer);
    }

    /**
     * Writes the values of a row into longs that are zero.
     *
     * @return false if one of them does not fit; the longs are zero again then
     */
    boolean pack(long[] values, long[] chunk, int row) {
        long lost = 0;
        for (int column = 0; column < offsets.length; column++) {
            long stored = values[column] << toTop[column] >>> unused[column];
            lost |= values[column] ^ stored << unused[column] >> toTop[column];
            chunk[row + (offsets[column] >>> 6)] |= stored << offsets[column];
        }
        if (lost != 0) {
            Arrays.fill(chunk, row, row + longs, 0);
        }
        return lost == 0;
    }

    long value(long[] chunk, int row, int column) {
        int offset = offsets[column];
        return chunk[row + (offset >>> 6)] >>> offset << unused[column] >> toTop[column];
    }

    /** Among the layouts of its cache. */
    int number() {
        return number;
    }

    int shapeNumber() {
        return shapeNumber;
    }

    Shape shape() {
        return shape;
    }

    /** Of a row, with its head. */
    int longs() {
        return longs;
    }

    /** How many more a row would take with a long for each value. */
    int savedLongs() {
        return (RowChunks.HEAD_BITS + Long.SIZE - 1) / Long.SIZE + offsets.length - longs;
    }

    long heapBytes() {
        return HEAP_BYTES + (long) COLUMN_HEAP_BYTES * offsets.length;
    }
}
