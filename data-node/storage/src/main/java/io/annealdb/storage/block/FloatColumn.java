package io.annealdb.storage.block;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;

/**
 * Doubles, as their bits; every bit pattern comes back as it was. The shortest of:
 *
 * <pre>
 *   0 decimal      {@link DecimalFloats}
 *   1 xor          {@link XorFloats}
 *   3 near decimal {@link DecimalFloats}, with corrections
 *   4 dictionary   {@link DistinctFloats}
 * </pre>
 */
final class FloatColumn {
    private static final int DECIMAL = 0;
    private static final int XOR = 1;
    private static final int NEAR_DECIMAL = 3;
    private static final int DICTIONARY = 4;

    private int codec;
    private ByteWriter shortest;

    private FloatColumn() {}

    static void write(long[] bits, int count, ByteWriter out) {
        FloatColumn column = new FloatColumn();
        DecimalFloats decimal = DecimalFloats.exact(bits, count);
        if (decimal != null) {
            column.offer(DECIMAL, decimal.bytes());
        }
        if (decimal == null || decimal.exceptions() > 0 || decimal.bytes().size() > 2L * count) {
            column.tryOthers(bits, count);
        }
        out.writeByte(column.codec);
        out.writeBytes(column.shortest.array(), 0, column.shortest.size());
    }

    private void tryOthers(long[] bits, int count) {
        DecimalFloats near = DecimalFloats.near(bits, count);
        if (near != null) {
            offer(NEAR_DECIMAL, near.bytes());
        }
        offer(XOR, XorFloats.write(bits, count));
        ByteWriter dictionary = DistinctFloats.write(bits, count);
        if (dictionary != null) {
            offer(DICTIONARY, dictionary);
        }
    }

    private void offer(int codec, ByteWriter bytes) {
        if (shortest == null || bytes.size() < shortest.size()) {
            this.codec = codec;
            this.shortest = bytes;
        }
    }

    /**
     * Reads the first values, as many as the array takes.
     *
     * @param count of all values
     * @throws MalformedException if the bytes are no such column
     */
    static void read(byte[] source, int from, int to, int count, long[] into) {
        ByteReader in = new ByteReader(source, from, to);
        switch (in.readByte()) {
            case DECIMAL -> DecimalFloats.read(source, in, to, count, into, false);
            case NEAR_DECIMAL -> DecimalFloats.read(source, in, to, count, into, true);
            case XOR -> XorFloats.read(source, in, to, Math.min(count, into.length), into);
            case DICTIONARY -> DistinctFloats.read(source, in, to, count, into);
            default -> throw new MalformedException("unknown float codec");
        }
    }
}
