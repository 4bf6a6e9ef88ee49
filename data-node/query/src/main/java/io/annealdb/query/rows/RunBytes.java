package io.annealdb.query.rows;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;

/**
 * Rows of a run as bytes, without the key of their series. Only the statement that wrote them reads
 * them, so the form has no version. Many runs have a single row, for which the envelope, key and
 * compression of ColumnsCodec would cost more than the row.
 *
 * <pre>
 *   rows │ columns │ times, each as a difference │ column │ column ...
 *   column:  type │ for each row: [present, unless all are] [value]
 * </pre>
 */
final class RunBytes {
    private static final int NO_VALUES = 0xff;
    private static final int WITH_GAPS = 0x40;

    private RunBytes() {}

    /** Writes the rows {@code [from, to)}. */
    static void write(SeriesColumns run, int from, int to, ByteWriter out) {
        out.writeUnsigned(to - from);
        out.writeUnsigned(run.columns().length);
        long previous = 0;
        for (int row = from; row < to; row++) {
            out.writeZigzag(run.times()[row] - previous);
            previous = run.times()[row];
        }
        for (Column column : run.columns()) {
            write(column, from, to, out);
        }
    }

    private static void write(Column column, int from, int to, ByteWriter out) {
        int values = 0;
        for (int row = from; row < to; row++) {
            values += column.has(row) ? 1 : 0;
        }
        if (values == 0) {
            out.writeByte(NO_VALUES);
            return;
        }
        boolean gaps = values < to - from;
        out.writeByte(column.type().code() | (gaps ? WITH_GAPS : 0));
        for (int row = from; row < to; row++) {
            if (gaps) {
                out.writeByte(column.has(row) ? 1 : 0);
            }
            if (column.has(row)) {
                writeValue(column, column.bits()[row], out);
            }
        }
    }

    private static void writeValue(Column column, long bits, ByteWriter out) {
        switch (column.type()) {
            case STRING -> out.writeBlock(column.texts()[(int) bits]);
            case FLOAT -> out.writeLong(bits);
            default -> out.writeZigzag(bits);
        }
    }

    static SeriesColumns read(SeriesKey series, ByteReader in) {
        long[] times = new long[(int) in.readUnsigned()];
        Column[] columns = new Column[(int) in.readUnsigned()];
        long time = 0;
        for (int row = 0; row < times.length; row++) {
            time += in.readZigzag();
            times[row] = time;
        }
        for (int column = 0; column < columns.length; column++) {
            columns[column] = readColumn(times.length, in);
        }
        return new SeriesColumns(series, times, columns);
    }

    private static Column readColumn(int rows, ByteReader in) {
        int head = in.readByte();
        if (head == NO_VALUES) {
            return Column.MISSING;
        }
        FieldType type = FieldType.ofCode(head & ~WITH_GAPS);
        long[] bits = new long[rows];
        boolean[] present = (head & WITH_GAPS) == 0 ? null : new boolean[rows];
        byte[][] texts = type == FieldType.STRING ? new byte[rows][] : null;
        for (int row = 0; row < rows; row++) {
            if (present != null) {
                present[row] = in.readByte() != 0;
                if (!present[row]) {
                    continue;
                }
            }
            if (texts != null) {
                texts[row] = in.readBlock();
                bits[row] = row;
            } else {
                bits[row] = type == FieldType.FLOAT ? in.readLong() : in.readZigzag();
            }
        }
        return new Column(type, bits, present, texts);
    }
}
