package io.annealdb.storage.index;

import io.annealdb.points.ByteHash;
import java.util.Arrays;
import org.roaringbitmap.RoaringBitmap;

/**
 * Postings that series were entered into of late, by the bytes that a key names them with. A new
 * series has most tags of its neighbours: their escapes and UTF-8 are not decoded again.
 */
final class RecentPostings {
    private static final int SLOTS = 1024;

    /**
     * @param name the bytes of a key
     * @param series those that have it, which are a part of {@code among}
     */
    private record Recent(byte[] name, NamePostings among, RoaringBitmap series) {}

    private final Recent[] slots = new Recent[SLOTS];

    /**
     * Adds a series to those that bytes {@code [from, to)} of its key name.
     *
     * @return false if they are not among these
     */
    boolean add(byte[] key, int from, int to, int id) {
        Recent recent = slots[slot(key, from, to)];
        boolean found =
                recent != null && Arrays.equals(recent.name, 0, recent.name.length, key, from, to);
        if (found) {
            recent.among.add(recent.series, id);
        }
        return found;
    }

    void put(byte[] key, int from, int to, NamePostings among, RoaringBitmap series) {
        slots[slot(key, from, to)] = new Recent(Arrays.copyOfRange(key, from, to), among, series);
    }

    private static int slot(byte[] key, int from, int to) {
        return ByteHash.of(key, from, to) & SLOTS - 1;
    }
}
