package io.annealdb.storage.index;

import io.annealdb.points.SeriesSketch;
import io.annealdb.storage.series.LeastHashes;
import org.roaringbitmap.RoaringBitmap;

/**
 * The {@link LeastHashes} of the first keys in a {@link KeyTable}. Computed by those who count, so
 * writers pay nothing. For any thread.
 */
final class KeyHashes {
    /** All keys are hashed again once more than one in so many is new. */
    private static final int NEW_SHARE = 4;

    /**
     * @param end they are of the series with lower numbers
     */
    private record Hashed(LeastHashes least, int end) {}

    /** Null before the first count of many series. */
    private volatile Hashed hashed;

    /**
     * Adds those of some series to a sketch that are hashed already, or worth it.
     *
     * @return the series with lower numbers were added, no others
     */
    int addTo(SeriesSketch sketch, RoaringBitmap some, KeysInMemory keys) {
        int first = keys.first();
        int end = first + keys.size();
        if (!LeastHashes.suffice(some.rangeCardinality(first, end), keys.size())) {
            return first;
        }
        Hashed known = hashed;
        if (known == null || end - known.end > keys.size() / NEW_SHARE) {
            known = new Hashed(keys.leastHashes(), end);
            hashed = known;
        }
        return known.least.addTo(sketch, some, some.rangeCardinality(first, known.end))
                ? known.end
                : first;
    }

    long heapBytes() {
        Hashed known = hashed;
        return known == null ? 0 : known.least.heapBytes();
    }
}
