package io.annealdb.storage.block;

import io.annealdb.points.Shape;
import io.annealdb.storage.merge.ColumnArrays;

/**
 * The columns of a stored block on their way into a {@link ShapeBuffer} of the same shape.
 *
 * @param texts by column, the strings that its values number; null for other types
 */
record DecodedBlock(int rows, long[] times, long[] stamps, long[][] columns, byte[][][] texts) {

    /** Valid until another block is opened. */
    static DecodedBlock read(BlockSource source, int block, Shape shape) {
        BlockDecoder decoder = source.open(block);
        ColumnArrays arrays = source.reader().arrays();
        long[] times = arrays.takeAtLeast(decoder.rows());
        decoder.times(times);
        long[] stamps = source.stamps(decoder);
        long[][] columns = new long[shape.size()][];
        byte[][][] texts = new byte[shape.size()][][];
        for (int column = 0; column < columns.length; column++) {
            columns[column] = arrays.take(decoder.rows());
            texts[column] = decoder.column(column, shape.type(column), columns[column]);
        }
        return new DecodedBlock(decoder.rows(), times, stamps, columns, texts);
    }

    /** How many of the next rows a buffer takes, which is not full. */
    int fitting(int from, ShapeBuffer to) {
        int count = Math.min(rows - from, to.room());
        if (!hasTexts()) {
            return count;
        }
        int row = from;
        for (long room = to.textRoom(); room > 0 && row < from + count; row++) {
            for (int column = 0; column < texts.length; column++) {
                room -= texts[column] == null ? 0 : text(column, row).length;
            }
        }
        return row - from;
    }

    private boolean hasTexts() {
        for (byte[][] column : texts) {
            if (column != null) {
                return true;
            }
        }
        return false;
    }

    private byte[] text(int column, int row) {
        return texts[column][(int) columns[column][row]];
    }

    /** The buffer has room reserved for them. */
    void append(int from, int count, ShapeBuffer to) {
        System.arraycopy(times, from, to.times, to.size, count);
        System.arraycopy(stamps, from, to.stamps, to.size, count);
        for (int column = 0; column < columns.length; column++) {
            if (texts[column] == null) {
                System.arraycopy(columns[column], from, to.columns[column], to.size, count);
            } else {
                for (int i = 0; i < count; i++) {
                    to.text(column, to.size + i, text(column, from + i));
                }
            }
        }
        to.size += count;
    }
}
