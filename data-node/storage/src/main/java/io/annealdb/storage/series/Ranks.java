package io.annealdb.storage.series;

import org.roaringbitmap.PeekableIntIterator;
import org.roaringbitmap.RoaringBitmap;

/** How many numbers of a bitmap are below each of some ascending ones. For one thread. */
final class Ranks {
    /** Over so many numbers it is faster to step than to count them. */
    private static final int STEPS_MAX = 64;

    /** So far ahead the bitmap is tested for gaps, once for each such stretch. */
    private static final int STRETCH = 4_096;

    private final RoaringBitmap numbers;
    private final PeekableIntIterator all;
    private int last;
    private int rank;
    private long stretchEnd;
    private boolean gapless;

    /**
     * @param numbers at least one
     */
    Ranks(RoaringBitmap numbers) {
        this.numbers = numbers;
        this.all = numbers.getIntIterator();
        this.last = numbers.first();
    }

    /**
     * @param number of the bitmap, not below that of the call before
     */
    int of(int number) {
        if (number >= stretchEnd) {
            stretchEnd = (long) number + STRETCH;
            gapless = numbers.rangeCardinality(last, stretchEnd) == stretchEnd - last;
        }
        rank += gapless ? number - last : countUpTo(number);
        last = number;
        return rank;
    }

    private int countUpTo(int number) {
        if (number - last > STEPS_MAX) {
            return (int) numbers.rangeCardinality(last, number);
        }
        int count = 0;
        for (all.advanceIfNeeded(last); all.peekNext() < number; all.next()) {
            count++;
        }
        return count;
    }
}
