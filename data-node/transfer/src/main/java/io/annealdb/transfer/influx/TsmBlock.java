package io.annealdb.transfer.influx;

import io.airlift.compress.v3.MalformedInputException;
import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import io.annealdb.points.FieldType;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The values of one field of one series over some time, as a block of a TSM file packs them:
 *
 * <pre>
 *   type 1 │ length of the times, varint │ times │ values
 *   both: 1 byte, the upper four bits say how the rest is packed
 * </pre>
 *
 * Numbers are big-endian. Used again for the next block.
 */
final class TsmBlock {
    private static final int RAW = 0;
    private static final int PACKED = 1;
    private static final int REPEATED = 2;

    /** By the number that a block begins with. */
    private static final FieldType[] TYPES = {
        FieldType.FLOAT, FieldType.INTEGER, FieldType.BOOLEAN, FieldType.STRING, FieldType.UNSIGNED
    };

    private int size;
    private long[] times = new long[0];
    private long[] bits = new long[0];
    private byte[][] texts = new byte[0][];
    private FieldType type = FieldType.FLOAT;

    /** Makes room for values that {@link #add} brings. */
    void begin(FieldType ofAll, int count) {
        type = ofAll;
        room(count);
        size = 0;
        texts = ofAll == FieldType.STRING ? new byte[count][] : texts;
    }

    /** The next value, of a later time. */
    void add(long time, long value, byte[] text) {
        times[size] = time;
        bits[size] = value;
        if (type == FieldType.STRING) {
            texts[size] = text;
        }
        size++;
    }

    int size() {
        return size;
    }

    FieldType type() {
        return type;
    }

    long time(int at) {
        return times[at];
    }

    /** How many times of two blocks are the same, one after the other from two places on. */
    int sameTimes(int from, TsmBlock other, int otherFrom, int max) {
        int differs =
                Arrays.mismatch(times, from, from + max, other.times, otherFrom, otherFrom + max);
        return differs < 0 ? max : differs;
    }

    /** A double's bits, a number, or 1 for true. */
    long bits(int at) {
        return bits[at];
    }

    byte[] text(int at) {
        return texts[at];
    }

    /**
     * @param block without its checksum
     * @throws IOException if it is not one
     */
    void read(ByteBuffer block) throws IOException {
        try {
            int number = block.get();
            if (number < 0 || number >= TYPES.length) {
                throw new IOException("values of an unknown type " + number);
            }
            type = TYPES[number];
            int length = Math.toIntExact(Varint.read(block));
            ByteBuffer packedTimes = block.slice().limit(length);
            readTimes(packedTimes);
            readValues(block.position(block.position() + length).slice());
        } catch (BufferUnderflowException
                | IndexOutOfBoundsException
                | IllegalArgumentException
                | ArithmeticException
                | MalformedInputException e) {
            throw new IOException("a block that cannot be unpacked: " + e.getMessage(), e);
        }
    }

    private void readTimes(ByteBuffer in) throws IOException {
        int head = in.get();
        long unit = 1;
        for (int i = 0; i < (head & 0xF); i++) {
            unit *= 10;
        }
        switch (head >>> 4) {
            case RAW -> {
                room(in.remaining() / Long.BYTES);
                in.asLongBuffer().get(times, 0, size);
                unit = 1;
            }
            case PACKED -> {
                long first = in.getLong();
                room(1 + Simple8b.count(in));
                times[0] = first;
                Simple8b.read(in, times, 1);
            }
            case REPEATED -> {
                long first = in.getLong();
                long delta = Varint.read(in);
                room(Math.toIntExact(Varint.read(in)));
                Arrays.fill(times, 0, size, delta);
                times[0] = first;
            }
            default -> throw new IOException("times are packed in an unknown way");
        }
        for (int i = 1; i < size; i++) {
            times[i] = times[i - 1] + times[i] * unit;
        }
    }

    private void room(int values) {
        size = values;
        if (times.length < values) {
            times = new long[values];
            bits = new long[values];
        }
    }

    private void readValues(ByteBuffer in) throws IOException {
        switch (type) {
            case FLOAT -> readFloats(in);
            case INTEGER, UNSIGNED -> readIntegers(in);
            case BOOLEAN -> readBooleans(in);
            case STRING -> readStrings(in);
        }
    }

    /** Each is the one before it, changed in some bits: Gorilla's way. */
    private void readFloats(ByteBuffer in) {
        in.get();
        BitReader reader = new BitReader(in);
        int trailing = 0;
        int width = 0;
        for (int i = 0; i < size; i++) {
            if (i == 0) {
                bits[0] = reader.read(Long.SIZE);
                continue;
            }
            long changed = 0;
            if (reader.read(1) == 1) {
                if (reader.read(1) == 1) {
                    int leading = (int) reader.read(5);
                    width = (int) reader.read(6);
                    width = width == 0 ? Long.SIZE : width;
                    trailing = Long.SIZE - leading - width;
                }
                changed = reader.read(width) << trailing;
            }
            bits[i] = bits[i - 1] ^ changed;
        }
    }

    /** Differences, the sign in the lowest bit. */
    private void readIntegers(ByteBuffer in) throws IOException {
        switch (in.get() >>> 4) {
            case RAW -> in.asLongBuffer().get(bits, 0, size);
            case PACKED -> {
                long first = in.getLong();
                if (1 + Simple8b.count(in) != size) {
                    throw new IOException("as many values as times are missing");
                }
                bits[0] = first;
                Simple8b.read(in, bits, 1);
            }
            case REPEATED -> {
                long first = in.getLong();
                Arrays.fill(bits, 0, size, Varint.read(in));
                bits[0] = first;
            }
            default -> throw new IOException("numbers are packed in an unknown way");
        }
        long value = 0;
        for (int i = 0; i < size; i++) {
            value += bits[i] >>> 1 ^ -(bits[i] & 1);
            bits[i] = value;
        }
    }

    private void readBooleans(ByteBuffer in) {
        in.get();
        Varint.read(in);
        for (int i = 0; i < size; i++) {
            bits[i] = in.get(in.position() + (i >>> 3)) >>> 7 - (i & 7) & 1;
        }
    }

    private void readStrings(ByteBuffer in) {
        in.get();
        byte[] packed = new byte[in.remaining()];
        in.get(packed);
        int length = new SnappyJavaDecompressor().getUncompressedLength(packed, 0);
        byte[] unpacked = new byte[length];
        new SnappyJavaDecompressor().decompress(packed, 0, packed.length, unpacked, 0, length);
        ByteBuffer all = ByteBuffer.wrap(unpacked);
        if (texts.length < size) {
            texts = new byte[size][];
        }
        for (int i = 0; i < size; i++) {
            texts[i] = new byte[Math.toIntExact(Varint.read(all))];
            all.get(texts[i]);
        }
    }
}
