package io.annealdb.storage.series;

import io.annealdb.points.SeriesSketch;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.roaringbitmap.RoaringBitmap;

/**
 * The series of a large file whose keys hash least, with those hashes. They are all that a {@link
 * SeriesSketch} needs of any large share of the file, so its keys are hashed once, not for each
 * count. Immutable.
 */
final class LeastHashes {
    /** About so many are kept: enough for a quarter of the file's series, or more. */
    static final int KEPT = 4 * SeriesSketch.KEPT;

    private final long[] hashes;
    private final int[] numbers;

    /**
     * @param series how many keys the cursor has; more than {@link #KEPT}
     */
    LeastHashes(TableCursor keys, long series) {
        long limit = Long.divideUnsigned(-1L, series) * KEPT;
        LongStream.Builder least = LongStream.builder();
        IntStream.Builder of = IntStream.builder();
        while (keys.next()) {
            long hash = SeriesSketch.hash(keys.key(), 0, keys.length());
            if (Long.compareUnsigned(hash, limit) < 0) {
                least.add(hash);
                of.add(keys.number());
            }
        }
        this.hashes = least.build().toArray();
        this.numbers = of.build().toArray();
    }

    /** Those of some series: every hash of theirs up to the greatest that is given. */
    long[] of(RoaringBitmap some) {
        return IntStream.range(0, numbers.length)
                .filter(at -> some.contains(numbers[at]))
                .mapToLong(at -> hashes[at])
                .toArray();
    }

    long heapBytes() {
        return (long) hashes.length * (Long.BYTES + Integer.BYTES);
    }
}
