package io.annealdb.storage.index;

import com.dynatrace.hash4j.hashing.Hasher64;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSketch;
import io.annealdb.storage.series.KeyVisitor;
import io.annealdb.storage.series.LeastHashes;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.roaringbitmap.PeekableIntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * The keys of the newest series of a database, by their numbers, which follow one another. Never
 * changes, so any thread may read it without a lock.
 */
public final class KeysInMemory {
    private final int first;
    private final byte[][] pages;
    private final int[] offset;
    private final int[] length;
    private final int size;
    private final KeyOrder order;
    private final KeyHashes hashes;
    private final AtomicLong writtenBytes;

    /**
     * @param first the number of the first key
     * @param pages as {@link KeyTable} has them, in which nothing of the first {@code size} keys is
     *     written any more
     */
    KeysInMemory(
            int first,
            byte[][] pages,
            int[] offset,
            int[] length,
            int size,
            KeyOrder order,
            KeyHashes hashes,
            AtomicLong writtenBytes) {
        this.first = first;
        this.pages = pages;
        this.offset = offset;
        this.length = length;
        this.size = size;
        this.order = order;
        this.hashes = hashes;
        this.writtenBytes = writtenBytes;
    }

    /** Their heap once they are written to a file, 0 before. */
    public long writtenBytes() {
        return writtenBytes.get();
    }

    /** Whether it has the keys of all these numbers. */
    public boolean hasAll(RoaringBitmap numbers) {
        return numbers.isEmpty() || numbers.first() >= first && numbers.last() < first + size;
    }

    public boolean has(int number) {
        return number >= first && number < first + size;
    }

    int first() {
        return first;
    }

    int size() {
        return size;
    }

    /** The numbers of those among some series, in the order of their keys. */
    public int[] inOrder(RoaringBitmap some) {
        return order.of(
                this,
                hasAll(some)
                        ? some
                        : RoaringBitmap.and(
                                some, RoaringBitmap.bitmapOfRange(first, (long) first + size)));
    }

    /** Visits those among some series, but for the keys that are not wanted. */
    void forEach(RoaringBitmap some, KeyVisitor visitor) {
        PeekableIntIterator each = some.getIntIterator();
        each.advanceIfNeeded(first);
        byte[] last = null;
        while (each.hasNext() && each.peekNext() < first + size) {
            int number = each.next();
            if (last == null || !isAbove(number - first, last)) {
                SeriesKey key = key(number);
                last = visitor.series(key, number) ? last : key.bytes();
            }
        }
    }

    /** The same in the order of their keys. */
    void forEachInOrder(RoaringBitmap some, KeyVisitor visitor) {
        for (int number : inOrder(some)) {
            if (!visitor.series(key(number), number)) {
                return;
            }
        }
    }

    private boolean isAbove(int at, byte[] key) {
        int from = from(at);
        return Arrays.compareUnsigned(page(at), from, from + length[at], key, 0, key.length) > 0;
    }

    /** Adds those among some series to a sketch. */
    void count(RoaringBitmap some, SeriesSketch sketch) {
        PeekableIntIterator each = some.getIntIterator();
        each.advanceIfNeeded(hashes.addTo(sketch, some, this));
        while (each.hasNext() && each.peekNext() < first + size) {
            int at = each.next() - first;
            sketch.add(page(at), from(at), length[at]);
        }
    }

    /** Hashes all keys; only where {@link LeastHashes#suffice}. */
    LeastHashes leastHashes() {
        LeastHashes.Builder all = new LeastHashes.Builder(size);
        for (int at = 0; at < size; at++) {
            all.add(page(at), from(at), length[at], first + at);
        }
        return all.build();
    }

    long hash(int number, Hasher64 hasher) {
        int at = number - first;
        return hasher.hashBytesToLong(page(at), from(at), length[at]);
    }

    /** A key, made for the caller. */
    public SeriesKey key(int number) {
        int at = number - first;
        return SeriesKey.ofCanonical(page(at), from(at), from(at) + length[at]);
    }

    private byte[] page(int at) {
        return pages[offset[at] >>> KeyTable.PAGE_BITS];
    }

    private int from(int at) {
        return offset[at] & KeyTable.PAGE_BYTES - 1;
    }
}
