package io.annealdb.storage.series;

import java.util.function.IntPredicate;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * Tests numbers of series, however many come: in their bitmap at first, and in a {@link
 * NumberFilter} once so many were others that it pays. For one thread.
 */
public final class WantedNumbers {
    /** Until so many were others, the series are not even counted. */
    private static final int OTHERS_MIN = 256;

    /** Looking a number up costs about as much as passing over so many bytes of a bitmap. */
    private static final int PROBE_BYTES = 32;

    /** More may be dense, and are then intersected word by word. */
    private static final int PROBED_MAX = 4_096;

    private final RoaringBitmap all;
    private long size;
    private long bytes; // 0 until both are needed
    private long others;
    private long othersMax = OTHERS_MIN;
    private NumberFilter filter;

    /**
     * @param all not to be changed
     */
    public WantedNumbers(RoaringBitmap all) {
        this.all = all;
    }

    RoaringBitmap all() {
        return all;
    }

    /**
     * Whether one of some series is wanted. To intersect two sparse bitmaps passes over both, so
     * the smaller one is looked up in the other where their sizes differ much.
     */
    public boolean hasAny(RoaringBitmap some) {
        if (bytes == 0) {
            size = all.getLongCardinality();
            bytes = all.getLongSizeInBytes();
        }
        if (!some.cardinalityExceeds(Math.min(PROBED_MAX, bytes / PROBE_BYTES))) {
            return anyMatch(some, this::has);
        }
        return size <= PROBED_MAX && size * PROBE_BYTES < some.getLongSizeInBytes()
                ? anyMatch(all, some::contains)
                : RoaringBitmap.intersects(all, some);
    }

    private static boolean anyMatch(RoaringBitmap numbers, IntPredicate test) {
        for (IntIterator each = numbers.getIntIterator(); each.hasNext(); ) {
            if (test.test(each.next())) {
                return true;
            }
        }
        return false;
    }

    public boolean has(int number) {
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
