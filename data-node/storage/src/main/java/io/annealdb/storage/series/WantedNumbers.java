package io.annealdb.storage.series;

import org.roaringbitmap.RoaringBitmap;

/**
 * Tests numbers of series, however many come: in their bitmap at first, and in a {@link
 * NumberFilter} once so many were others that it pays. For one thread.
 */
final class WantedNumbers {
    /** Until so many were others, the series are not even counted. */
    private static final int OTHERS_MIN = 256;

    private final RoaringBitmap all;
    private long others;
    private long othersMax = OTHERS_MIN;
    private NumberFilter filter;

    /**
     * @param all not to be changed
     */
    WantedNumbers(RoaringBitmap all) {
        this.all = all;
    }

    RoaringBitmap all() {
        return all;
    }

    boolean has(int number) {
        if (filter != null) {
            return filter.has(number);
        }
        if (all.contains(number)) {
            return true;
        }
        if (++others == othersMax) {
            othersMax = all.getLongCardinality();
            filter = othersMax <= others && !all.isEmpty() ? new NumberFilter(all, true) : null;
        }
        return false;
    }
}
