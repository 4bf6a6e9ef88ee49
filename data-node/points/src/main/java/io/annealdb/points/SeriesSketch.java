package io.annealdb.points;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.util.Arrays;
import java.util.function.Function;

/**
 * How many series there are in several places together, each counted once: exactly while they are
 * few, else to a percent. Of one place alone a sketch says it exactly. For one thread.
 *
 * <p>It keeps the least hashes of the keys: how far these lie apart says how many there are. So
 * nodes must hash alike, whatever their release.
 */
public final class SeriesSketch {
    /** How many of the least hashes are kept. */
    public static final int KEPT = 8192;

    private static final int FIRST_LENGTH = 64;
    private static final Hasher64 HASHER = Hashing.xxh3_64();

    /** The least, sorted as unsigned numbers, and after them others in any order. */
    private long[] hashes = new long[FIRST_LENGTH];

    private int count;
    private int sorted;

    /** How many series were added, if in one place alone; else -1. */
    private long exact;

    /** Of no series. */
    public SeriesSketch() {
        this(0);
    }

    /** Of one place, where it is known how many there are; it says nothing of others together. */
    public SeriesSketch(long exact) {
        this.exact = exact;
    }

    /** As {@link #least} and {@link #exact} said it. */
    public SeriesSketch(long exact, long[] least) {
        this.exact = exact;
        this.hashes = Arrays.copyOf(least, Math.max(FIRST_LENGTH, least.length));
        this.count = least.length;
        this.sorted = count;
    }

    /** Of all series that a place gives page by page. */
    public static SeriesSketch of(Function<Page.Wanted<SeriesKey>, Page<SeriesKey>> place) {
        SeriesSketch sketch = new SeriesSketch();
        Page.forEach(place, sketch::add);
        return sketch;
    }

    /** Adds a series that was not added before. */
    public void add(SeriesKey key) {
        add(key.bytes(), 0, key.bytes().length);
    }

    /** The same of a key that stands in an array. */
    public void add(byte[] key, int offset, int length) {
        exact++;
        add(hash(key, offset, length));
    }

    /** The hash of a key that stands in an array. */
    public static long hash(byte[] key, int offset, int length) {
        return HASHER.hashBytesToLong(key, offset, length);
    }

    /**
     * Adds series that were not added before.
     *
     * @param least their hashes, sorted as unsigned numbers: the {@link #KEPT} least, or all up to
     *     the {@link #bound}
     */
    public void addAll(long series, long[] least) {
        exact += series;
        mergeSorted(least);
    }

    /** No hash above it changes the sketch; unsigned. */
    public long bound() {
        sort();
        return count < KEPT ? -1 : hashes[KEPT - 1];
    }

    private void mergeSorted(long[] others) {
        sort();
        long[] merged = new long[Math.max(FIRST_LENGTH, Math.min(KEPT, count + others.length))];
        int size = 0;
        int own = 0;
        int other = 0;
        while (size < KEPT && (own < count || other < others.length)) {
            boolean isOwn =
                    other == others.length
                            || own < count && Long.compareUnsigned(hashes[own], others[other]) < 0;
            long hash = isOwn ? hashes[own++] : others[other++];
            if (size == 0 || hash != merged[size - 1]) {
                merged[size++] = hash;
            }
        }
        hashes = merged;
        count = size;
        sorted = size;
    }

    private void add(long hash) {
        if (sorted >= KEPT && Long.compareUnsigned(hash, hashes[KEPT - 1]) >= 0) {
            return;
        }
        if (count == hashes.length) {
            if (count >= 2 * KEPT) {
                sort();
            } else {
                hashes = Arrays.copyOf(hashes, 2 * count);
            }
        }
        hashes[count++] = hash;
    }

    private void sort() {
        if (sorted == count) {
            return;
        }
        for (int i = 0; i < count; i++) {
            hashes[i] ^= Long.MIN_VALUE;
        }
        Arrays.sort(hashes, 0, count);
        int distinct = 0;
        for (int i = 0; i < count && distinct < KEPT; i++) {
            if (i == 0 || hashes[i] != hashes[distinct - 1]) {
                hashes[distinct++] = hashes[i];
            }
        }
        for (int i = 0; i < distinct; i++) {
            hashes[i] ^= Long.MIN_VALUE;
        }
        count = distinct;
        sorted = distinct;
    }

    /** Adds the series of another place; some may be the same. */
    public void merge(SeriesSketch other) {
        exact = exact == 0 ? other.exact : other.exact == 0 ? exact : -1;
        mergeSorted(other.least());
    }

    /** As many as there are, about. */
    public long estimate() {
        if (exact >= 0) {
            return exact;
        }
        sort();
        if (count < KEPT) {
            return count;
        }
        double share = (hashes[KEPT - 1] >>> 11) * 0x1.0p-53; // of all hashes, up to the last kept
        return Math.round((KEPT - 1) / share);
    }

    /** How many there are, if in one place alone; else -1. */
    public long exact() {
        return exact;
    }

    /** The least hashes, which say the rest. */
    public long[] least() {
        sort();
        return Arrays.copyOf(hashes, count);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SeriesSketch sketch
                && sketch.exact == exact
                && Arrays.equals(sketch.least(), least());
    }

    @Override
    public int hashCode() {
        return Long.hashCode(estimate());
    }

    @Override
    public String toString() {
        return "about " + estimate() + " series";
    }
}
