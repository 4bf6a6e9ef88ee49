package io.annealdb.storage.series;

import org.roaringbitmap.IntConsumer;
import org.roaringbitmap.RoaringBitmap;

/** Unions of the series of very many names, most of which have few. */
public final class Bitmaps {
    /** A union copies up to 8 KB of the larger bitmap, however small the other one is. */
    private static final int ADDED_SINGLY_MAX = 8;

    private Bitmaps() {}

    public static void addTo(RoaringBitmap all, RoaringBitmap some) {
        if (some.cardinalityExceeds(ADDED_SINGLY_MAX)) {
            all.or(some);
        } else {
            some.forEach((IntConsumer) all::add);
        }
    }
}
