package io.annealdb.storage.series;

import io.annealdb.points.SeriesSketch;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.roaringbitmap.RoaringBitmap;

/**
 * The series of a large set whose keys hash least, with those hashes. They are all that a {@link
 * SeriesSketch} needs of any large share of the set, so its keys are hashed once, not for each
 * count. Immutable.
 */
public final class LeastHashes {
    /** About so many are kept: enough for a quarter of the set's series, or more. */
    static final int KEPT = 4 * SeriesSketch.KEPT;

    /** Takes all keys of a set, in any order. For one thread. */
    public static final class Builder {
        private final long limit;
        private final LongStream.Builder hashes = LongStream.builder();
        private final IntStream.Builder numbers = IntStream.builder();

        /**
         * @param series how many there are; more than {@link #KEPT}
         */
        public Builder(long series) {
            this.limit = Long.divideUnsigned(-1L, series) * KEPT;
        }

        public void add(byte[] key, int offset, int length, int number) {
            long hash = SeriesSketch.hash(key, offset, length);
            if (Long.compareUnsigned(hash, limit) < 0) {
                hashes.add(signed(hash));
                numbers.add(number);
            }
        }

        public LeastHashes build() {
            return new LeastHashes(
                    signed(limit), hashes.build().toArray(), numbers.build().toArray());
        }
    }

    /** All hashes below it are here; {@link #signed}, as they are. */
    private final long limit;

    /** Sorted. */
    private final long[] hashes;

    private final int[] numbers;

    private LeastHashes(long limit, long[] unsorted, int[] theirNumbers) {
        this.limit = limit;
        this.hashes = unsorted.clone();
        Arrays.sort(hashes);
        this.numbers = new int[hashes.length];
        Arrays.fill(numbers, -1);
        for (int each = 0; each < unsorted.length; each++) {
            numbers[freeIndexOf(unsorted[each])] = theirNumbers[each];
        }
    }

    /** Two keys may have one hash. */
    private int freeIndexOf(long hash) {
        int at = Arrays.binarySearch(hashes, hash);
        while (at > 0 && hashes[at - 1] == hash) {
            at--;
        }
        while (numbers[at] >= 0) {
            at++;
        }
        return at;
    }

    /** Turns the order of unsigned numbers into that of signed ones, and back. */
    private static long signed(long hash) {
        return hash ^ Long.MIN_VALUE;
    }

    /** Whether they would serve to count so many of the series of a set. */
    public static boolean suffice(long counted, long all) {
        return all > KEPT && counted * KEPT > all * SeriesSketch.KEPT;
    }

    /**
     * Adds those of the set's series that are among some to a sketch.
     *
     * @param count how many these are
     * @return false if too few of them are here; then nothing was added
     */
    public boolean addTo(SeriesSketch sketch, RoaringBitmap some, long count) {
        long bound = signed(sketch.bound());
        long[] least = new long[SeriesSketch.KEPT];
        int found = 0;
        for (int at = 0; at < hashes.length && hashes[at] <= bound && found < least.length; at++) {
            if (some.contains(numbers[at])) {
                least[found++] = signed(hashes[at]);
            }
        }
        if (found < least.length && bound >= limit) {
            return false;
        }
        sketch.addAll(count, Arrays.copyOf(least, found));
        return true;
    }

    public long heapBytes() {
        return (long) hashes.length * (Long.BYTES + Integer.BYTES);
    }
}
