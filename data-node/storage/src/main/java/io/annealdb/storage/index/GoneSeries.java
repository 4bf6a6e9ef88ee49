package io.annealdb.storage.index;

import org.roaringbitmap.RoaringBitmap;

/**
 * Series that no shard holds, but whose keys can be read until the files that name them are written
 * anew. Guarded by the index that it belongs to.
 */
final class GoneSeries {
    private final RoaringBitmap numbers = new RoaringBitmap();

    /** Those asked for since a sweep began; null while there is none. */
    private RoaringBitmap asked;

    /** Their numbers; not to be changed. */
    RoaringBitmap numbers() {
        return numbers;
    }

    boolean contains(int number) {
        return numbers.contains(number);
    }

    /**
     * Whoever asks for a series keeps it, whatever the sweep finds that is under way.
     *
     * @return how many were gone: 1 or 0
     */
    int noteAsked(int number) {
        if (asked != null) {
            asked.add(number);
        }
        return numbers.checkedRemove(number) ? 1 : 0;
    }

    /** The same of many. */
    int noteAsked(RoaringBitmap some) {
        int back = RoaringBitmap.andCardinality(numbers, some);
        numbers.andNot(some);
        if (asked != null) {
            asked.or(some);
        }
        return back;
    }

    void beginSweep() {
        asked = new RoaringBitmap();
    }

    /**
     * Takes in those that nobody has asked for since {@link #beginSweep}.
     *
     * @param left all that there are, without those that shards hold; taken over
     * @return those that are new here
     */
    RoaringBitmap endSweep(RoaringBitmap left) {
        left.andNot(asked);
        left.andNot(numbers);
        asked = null;
        numbers.or(left);
        return left;
    }

    /** No file names them any more. */
    void forget(RoaringBitmap some) {
        numbers.andNot(some);
    }
}
