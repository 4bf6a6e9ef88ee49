package io.annealdb.query.partial;

import io.annealdb.points.FieldType;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.Arrays;
import java.util.Comparator;

/**
 * One of the distinct values of a column, and where rows had it.
 *
 * @param number as {@link Values#ordered} has it; of a string what it is found by
 * @param text UTF-8 bytes of a string; null for other types
 * @param count how many rows had it
 * @param first time of the first of them, in the statement's order of time
 * @param last time of the last one
 */
record DistinctValue(long number, byte[] text, long count, long first, long last) {
    /** The order of values: of strings that of their bytes. */
    static final Comparator<DistinctValue> BY_VALUE = DistinctValue::compareValue;

    /** The order in which distinct() lists them. */
    static final Comparator<DistinctValue> BY_TIME =
            (a, b) -> a.first == b.first ? compareValue(a, b) : Long.compare(a.first, b.first);

    /** What {@link #write} takes for a number of one row. */
    static final int WRITTEN_BYTES_MIN = 3 * Long.BYTES + 2;

    /** A value and its place in a list. */
    private static final int BYTES = 64;

    static final RecordForm<DistinctValue> FORM =
            new RecordForm<>() {
                @Override
                public void write(DistinctValue value, ByteWriter out) {
                    value.write(out);
                }

                @Override
                public DistinctValue read(ByteReader in) {
                    return DistinctValue.read(in);
                }

                @Override
                public long heapBytes(DistinctValue value) {
                    return BYTES
                            + (value.text == null
                                    ? 0
                                    : DistinctTable.TEXT_BYTES + value.text.length);
                }
            };

    /** The number of one row. */
    static DistinctValue once(long number, long time) {
        return new DistinctValue(number, null, 1, time, time);
    }

    private static int compareValue(DistinctValue a, DistinctValue b) {
        return a.text == null
                ? Long.compare(a.number, b.number)
                : Arrays.compareUnsigned(a.text, b.text);
    }

    /** The same value, with other rows that have it. */
    DistinctValue and(DistinctValue others, boolean ascending) {
        return new DistinctValue(
                number,
                text,
                count + others.count,
                ascending ? Math.min(first, others.first) : Math.max(first, others.first),
                ascending ? Math.max(last, others.last) : Math.min(last, others.last));
    }

    Object value(FieldType type) {
        return text == null
                ? Values.of(type, Values.ordered(type == FieldType.FLOAT, number), null)
                : Values.of(type, 0, new byte[][] {text});
    }

    void write(ByteWriter out) {
        write(number, text, count, first, last, out);
    }

    /** The same without an object. */
    static void write(long number, byte[] text, long count, long first, long last, ByteWriter out) {
        out.writeLong(number);
        out.writeByte(text == null ? 0 : 1);
        if (text != null) {
            out.writeBlock(text);
        }
        out.writeUnsigned(count);
        out.writeLong(first);
        out.writeLong(last);
    }

    static DistinctValue read(ByteReader in) {
        long number = in.readLong();
        byte[] text = in.readByte() == 0 ? null : in.readBlock();
        return new DistinctValue(number, text, in.readUnsigned(), in.readLong(), in.readLong());
    }
}
