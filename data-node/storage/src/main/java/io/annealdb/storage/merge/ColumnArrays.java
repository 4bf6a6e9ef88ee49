package io.annealdb.storage.merge;

import java.util.Arrays;

/**
 * Arrays that the columns of a series are decoded into, and those of the next series again: memory
 * that was just used is faster than new. For one thread.
 */
public final class ColumnArrays {
    private static final int KEPT_MAX = 128;

    private final int keptMax;
    private long[][] kept = {};
    private int[] lengths = {}; // of those kept: searched without touching them
    private int count;
    private int lent; // the first so many of those kept
    private long series;

    private ColumnArrays(int keptMax) {
        this.keptMax = keptMax;
    }

    /** For a reader whose rows are done with when it begins the next series. */
    public static ColumnArrays usedAgain() {
        return new ColumnArrays(KEPT_MAX);
    }

    /** For a reader that gives its rows away. */
    public static ColumnArrays usedOnce() {
        return new ColumnArrays(0);
    }

    /** An array of that very length, whatever stands in it. */
    public long[] take(int length) {
        for (int i = lent; i < count; i++) {
            if (lengths[i] == length) {
                return lend(i, kept[i]);
            }
        }
        long[] made = new long[length];
        if (count < keptMax) {
            if (count == kept.length) {
                kept = Arrays.copyOf(kept, 2 * count + 4);
                lengths = Arrays.copyOf(lengths, kept.length);
            }
            return lend(count++, made);
        }
        return lent < count ? lend(lent, made) : made;
    }

    /** An array of that length or more: one of few lengths, and so mostly one just used. */
    public long[] takeAtLeast(int length) {
        return take(keptMax == 0 ? length : Math.max(1, Integer.highestOneBit(length - 1) << 1));
    }

    /** Puts an array after those that are lent; what was there goes to an index that is free. */
    private long[] lend(int free, long[] array) {
        kept[free] = kept[lent];
        lengths[free] = lengths[lent];
        kept[lent] = array;
        lengths[lent++] = array.length;
        return array;
    }

    /** The next series begins: nobody looks at what was taken any more. */
    public void takeBack() {
        lent = 0;
        series++;
    }

    /** How many series have begun. */
    public long series() {
        return series;
    }
}
