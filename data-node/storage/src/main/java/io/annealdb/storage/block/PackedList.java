package io.annealdb.storage.block;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.io.IOException;
import java.util.Arrays;

/**
 * Many whole numbers in little heap, as {@link Stretch}es. Readable by any thread once all are
 * added.
 */
final class PackedList {
    private static final int STRETCH_BITS = Stretch.LENGTH_BITS;
    private static final int STRETCH = Stretch.LENGTH;

    /** Parts are written together once they have so many. */
    private static final int RECORD_BYTES = 1 << 18;

    private Stretch[] stretches;
    private long[] open; // the stretch that is not full
    private int size;

    /**
     * @param expected how many will come, about
     */
    PackedList(int expected) {
        stretches = new Stretch[(expected >>> STRETCH_BITS) + 1];
        open = new long[Math.min(STRETCH, expected + 1)];
    }

    void add(long value) {
        int at = size++ & STRETCH - 1;
        if (at == open.length) {
            open = Arrays.copyOf(open, STRETCH);
        }
        open[at] = value;
        if ((size & STRETCH - 1) == 0) {
            close(STRETCH);
        }
    }

    private void close(int count) {
        int number = size - 1 >>> STRETCH_BITS;
        if (number == stretches.length) {
            stretches = Arrays.copyOf(stretches, 2 * number);
        }
        stretches[number] = Stretch.of(open, count);
    }

    /** All are added. */
    PackedList end() {
        if ((size & STRETCH - 1) > 0) {
            close(size & STRETCH - 1);
        }
        open = null;
        return this;
    }

    int size() {
        return size;
    }

    /** How many parts it is written in. */
    int parts() {
        return size + STRETCH - 1 >>> STRETCH_BITS;
    }

    /** Takes some parts, one after the other. */
    @FunctionalInterface
    interface PartsSink {
        void accept(byte[] parts) throws IOException;
    }

    /** Writes all parts, some at a time. */
    void write(PartsSink sink) throws IOException {
        ByteWriter out = new ByteWriter(RECORD_BYTES);
        for (int part = 0; part < parts(); part++) {
            stretches[part].write(out);
            if (out.size() >= RECORD_BYTES || part == parts() - 1) {
                sink.accept(out.toBytes());
                out.clear();
            }
        }
    }

    /** Reads a part that {@link #write} wrote of a list of that size. */
    void readPart(int part, ByteReader in) {
        stretches[part] = Stretch.read(in, Math.min(STRETCH, size - (part << STRETCH_BITS)));
    }

    /** A list whose parts are read one by one. */
    static PackedList ofParts(int size) {
        PackedList list = new PackedList(size);
        list.open = null;
        list.size = size;
        return list;
    }

    long get(int at) {
        return stretches[at >>> STRETCH_BITS].get(at & STRETCH - 1);
    }
}
