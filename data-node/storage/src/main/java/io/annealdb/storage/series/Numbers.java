package io.annealdb.storage.series;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.roaringbitmap.IntConsumer;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * The numbers of series as bytes: of a few their count and the gaps between them, of many a bitmap
 * behind a zero.
 */
final class Numbers {
    private static final int GAPS_MAX = 32;

    /** A smaller bitmap is decoded whole. */
    private static final int IN_PLACE_BYTES_MIN = 4 << 10;

    private Numbers() {}

    static void write(RoaringBitmap numbers, ByteWriter out) {
        int count = numbers.getCardinality();
        if (count > GAPS_MAX) {
            out.writeUnsigned(0);
            byte[] bitmap = toBytes(numbers);
            out.writeBytes(bitmap, 0, bitmap.length);
            return;
        }
        out.writeUnsigned(count);
        int last = 0;
        for (IntIterator each = numbers.getIntIterator(); each.hasNext(); ) {
            int number = each.next();
            out.writeUnsigned(number - last);
            last = number;
        }
    }

    static byte[] toBytes(RoaringBitmap numbers) {
        numbers.runOptimize();
        ByteBuffer bytes = ByteBuffer.allocate(numbers.serializedSizeInBytes());
        numbers.serialize(bytes);
        return bytes.array();
    }

    static RoaringBitmap bitmap(byte[] bytes, int from, int to) {
        RoaringBitmap numbers = new RoaringBitmap();
        try {
            numbers.deserialize(ByteBuffer.wrap(bytes, from, to - from));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return numbers;
    }

    static void addTo(RoaringBitmap found, byte[] bytes, int from, int to) {
        addTo(found, bytes, from, to, null);
    }

    /**
     * Adds those that are among some series, and perhaps others.
     *
     * @param among null for all
     */
    static void addTo(RoaringBitmap found, byte[] bytes, int from, int to, RoaringBitmap among) {
        if (bytes[from] == 0) {
            found.or(bitmap(bytes, from + 1, to, among));
        } else {
            forEachOfGaps(bytes, from, to, found::add);
        }
    }

    /**
     * The same for one of many names.
     *
     * @param among null for all
     */
    static void addTo(SeriesUnion found, byte[] bytes, int from, int to, RoaringBitmap among) {
        if (bytes[from] == 0) {
            found.add(bitmap(bytes, from + 1, to, among));
        } else {
            forEachOfGaps(bytes, from, to, found);
        }
    }

    /** Visits those that are among some series, and perhaps others. */
    static void forEach(byte[] bytes, int from, int to, RoaringBitmap among, IntConsumer each) {
        if (bytes[from] == 0) {
            bitmap(bytes, from + 1, to, among).forEach(each);
        } else {
            forEachOfGaps(bytes, from, to, each);
        }
    }

    private static RoaringBitmap bitmap(byte[] bytes, int from, int to, RoaringBitmap among) {
        return among == null || to - from < IN_PLACE_BYTES_MIN
                ? bitmap(bytes, from, to)
                : new StoredBitmap(bytes, from, to, among).intersection();
    }

    private static void forEachOfGaps(byte[] bytes, int from, int to, IntConsumer each) {
        ByteReader in = new ByteReader(bytes, from, to);
        int number = 0;
        for (long left = in.readUnsigned(); left > 0; left--) {
            number += (int) in.readUnsigned();
            each.accept(number);
        }
    }

    /** Whether any of some series is among them. */
    static boolean meet(WantedNumbers wanted, byte[] bytes, int from, int to) {
        ByteReader in = new ByteReader(bytes, from, to);
        long count = in.readUnsigned();
        if (count == 0) {
            return to - from < IN_PLACE_BYTES_MIN
                    ? wanted.hasAny(bitmap(bytes, in.position(), to))
                    : new StoredBitmap(bytes, in.position(), to, wanted.all()).intersects();
        }
        int number = 0;
        for (long i = 0; i < count; i++) {
            number += (int) in.readUnsigned();
            if (wanted.has(number)) {
                return true;
            }
        }
        return false;
    }
}
