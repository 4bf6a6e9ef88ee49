package io.annealdb.storage.series;

import java.util.Arrays;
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

    private final RoaringBitmap union = new RoaringBitmap();
    private int[] gathered = new int[16];
    private int count;

    @Override
    public void accept(int number) {
        if (count == GATHERED_MAX) {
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

    private void addGathered() {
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
        return union;
    }

    /** Those among some series; the caller's own. */
    public RoaringBitmap finish(RoaringBitmap among) {
        finish().and(among);
        return union;
    }
}
