package io.annealdb.storage.block;

import io.annealdb.points.FieldType;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;

/** Reads what {@link BlockEncoder} wrote, a column at a time; the checksum was seen to before. */
final class BlockDecoder {
    private final byte[] bytes;
    private final int rows;

    /** Where times, stamps and each column begin; one more for the end. */
    private final int[] starts;

    /**
     * @param bytes have the block, and slack somewhere behind it for {@link PackedBits}
     * @param from where it begins
     * @param length of the block without its checksum
     */
    BlockDecoder(byte[] bytes, int from, int length, int columns, int rowsExpected) {
        this.bytes = bytes;
        ByteReader in = new ByteReader(bytes, from, from + length);
        this.rows = in.readCount(rowsExpected, "rows");
        if (rows != rowsExpected) {
            throw new MalformedException(rows + " rows where the index has " + rowsExpected);
        }
        this.starts = new int[columns + 3];
        for (int part = 0; part < columns + 2; part++) {
            starts[part + 1] = in.readCount(length, "bytes of a column");
        }
        starts[0] = in.position();
        for (int part = 1; part < starts.length; part++) {
            starts[part] += starts[part - 1];
        }
        if (starts[columns + 2] != from + length) {
            throw new MalformedException("columns do not fill their block");
        }
    }

    int rows() {
        return rows;
    }

    /** Appends the block with another column of stamps, and without its checksum. */
    void copy(ByteWriter stamps, ByteWriter out) {
        out.writeUnsigned(rows);
        for (int part = 0; part + 1 < starts.length; part++) {
            out.writeUnsigned(part == 1 ? stamps.size() : starts[part + 1] - starts[part]);
        }
        out.writeBytes(bytes, starts[0], starts[1]);
        out.writeBytes(stamps.array(), 0, stamps.size());
        out.writeBytes(bytes, starts[2], starts[starts.length - 1]);
    }

    void times(long[] into) {
        TimeColumn.read(bytes, starts[0], starts[1], rows, into);
    }

    /** Numbers into the file's table of stamps. */
    void stamps(long[] into) {
        TimeColumn.read(bytes, starts[1], starts[2], rows, into);
    }

    int[] stamps() {
        long[] numbers = new long[rows];
        stamps(numbers);
        int[] stamps = new int[rows];
        for (int i = 0; i < rows; i++) {
            stamps[i] = (int) numbers[i];
        }
        return stamps;
    }

    /**
     * Decodes the first values of a column.
     *
     * @param into is filled: of at least one row, and at most of all
     * @return the strings that they number, null for other types
     */
    byte[][] column(int column, FieldType type, long[] into) {
        int from = starts[column + 2];
        int to = starts[column + 3];
        switch (type) {
            case FLOAT -> FloatColumn.read(bytes, from, to, rows, into);
            case INTEGER, UNSIGNED -> IntColumn.read(bytes, from, to, into.length, into);
            case BOOLEAN -> IntColumn.readFrames(bytes, from, to, into.length, into, 0);
            case STRING -> {
                return TextColumn.read(bytes, from, to, rows, into);
            }
        }
        return null;
    }
}
