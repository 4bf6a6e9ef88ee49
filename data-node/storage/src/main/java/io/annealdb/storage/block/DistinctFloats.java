package io.annealdb.storage.block;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import java.util.Arrays;

/**
 * Doubles that come again and again:
 *
 * <pre>
 *   count │ bytes │ the distinct ones, ascending by bits, as a {@link FloatColumn} │ frames of numbers into them
 * </pre>
 */
final class DistinctFloats {
    private DistinctFloats() {}

    /** Null if more than half of the values are distinct. */
    static ByteWriter write(long[] bits, int count) {
        long[] sorted = Arrays.copyOf(bits, count);
        Arrays.sort(sorted);
        int distinct = 0;
        for (int i = 0; i < count; i++) {
            if (i == 0 || sorted[i] != sorted[i - 1]) {
                sorted[distinct++] = sorted[i];
            }
        }
        if (distinct * 2 > count) {
            return null;
        }
        ByteWriter values = new ByteWriter(8 * distinct);
        FloatColumn.write(sorted, distinct, values);
        ByteWriter out = new ByteWriter(values.size() + count);
        out.writeUnsigned(distinct);
        out.writeUnsigned(values.size());
        out.writeBytes(values.array(), 0, values.size());
        long[] numbers = new long[count];
        for (int i = 0; i < count; i++) {
            numbers[i] = Arrays.binarySearch(sorted, 0, distinct, bits[i]);
        }
        IntColumn.writeFrames(numbers, count, out);
        return out;
    }

    static void read(byte[] source, ByteReader in, int to, int count, long[] into) {
        long[] values = new long[in.readCount(count, "distinct values")];
        int bytes = in.readCount(to - in.position(), "bytes of distinct values");
        int end = in.position() + bytes;
        if (values.length > 0) {
            FloatColumn.read(source, in.position(), end, values.length, values);
        }
        int wanted = Math.min(count, into.length);
        IntColumn.readFrames(source, end, to, wanted, into, 0);
        for (int i = 0; i < wanted; i++) {
            if (into[i] < 0 || into[i] >= values.length) {
                throw new MalformedException("value " + into[i] + " of " + values.length);
            }
            into[i] = values[(int) into[i]];
        }
    }
}
