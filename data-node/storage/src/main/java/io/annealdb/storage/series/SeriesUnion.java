package io.annealdb.storage.series;

import com.google.common.primitives.Ints;
import java.util.Arrays;
import org.roaringbitmap.BitSetUtil;
import org.roaringbitmap.IntConsumer;
import org.roaringbitmap.RoaringBitmap;

/**
 * Unites the series of very many names, most of which have few. A union of two bitmaps passes over
 * up to 8 KB for each 65,536 numbers, however small one of them is; so the numbers of small ones
 * are gathered, and added together. For one use.
 */
public final class SeriesUnion implements IntConsumer {
    /** A larger bitmap is added by itself. */
    private static final int SMALL_MAX = 1_024;

    private static final int GATHERED_MAX = 1 << 15;

    /** Fewer numbers are not worth the buffers of a sort. */
    private static final int SORTED_MIN = 256;

    /** Of the numbers that {@link #words} covers: 2 MiB. */
    private static final int WINDOW_MAX = 1 << 24;

    private static final int CONTAINER_MASK = (1 << 16) - 1;

    private final RoaringBitmap union = new RoaringBitmap();
    private int[] gathered = new int[16];
    private int count;

    /** A bit for each number from {@link #first}; null until very many are gathered. */
    private long[] words;

    private int first;

    @Override
    public void accept(int number) {
        if (count == GATHERED_MAX) {
            openWindow();
            addGathered();
        } else if (count == gathered.length) {
            gathered = Arrays.copyOf(gathered, 2 * count);
        }
        gathered[count++] = number;
    }

    /**
     * @param some neither changed nor kept
     */
    public void add(RoaringBitmap some) {
        if (some.cardinalityExceeds(SMALL_MAX)) {
            union.or(some);
        } else {
            some.forEach(this);
        }
    }

    /** The same where only those among some series are needed; others may be added too. */
    public void add(RoaringBitmap some, RoaringBitmap among) {
        add(some.cardinalityExceeds(SMALL_MAX) ? RoaringBitmap.and(some, among) : some);
    }

    /** The series of one name mostly lie all over those of its file, and so will the next ones. */
    private void openWindow() {
        if (words == null) {
            first = Ints.min(gathered) & ~CONTAINER_MASK;
            long span = (Ints.max(gathered) | CONTAINER_MASK) + 1L - first;
            words = new long[(int) Math.min(span, WINDOW_MAX) / Long.SIZE];
        }
    }

    /** Leaves those gathered that are outside of it. */
    private void moveToWindow() {
        int outside = 0;
        for (int at = 0; at < count; at++) {
            int word = gathered[at] - first >> 6;
            if (word >= 0 && word < words.length) {
                words[word] |= 1L << gathered[at];
            } else {
                gathered[outside++] = gathered[at];
            }
        }
        count = outside;
    }

    private void addGathered() {
        if (words != null) {
            moveToWindow();
        }
        if (count < SORTED_MIN) {
            union.addN(gathered, 0, count);
        } else {
            union.or(RoaringBitmap.bitmapOfUnordered(Arrays.copyOf(gathered, count)));
        }
        count = 0;
    }

    /** The caller's own. */
    public RoaringBitmap finish() {
        addGathered();
        if (words != null) {
            union.or(RoaringBitmap.addOffset(BitSetUtil.bitmapOf(words), first));
        }
        return union;
    }

    /** Those among some series; the caller's own. */
    public RoaringBitmap finish(RoaringBitmap among) {
        finish().and(among);
        return union;
    }
}
