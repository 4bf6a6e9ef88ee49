package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;

/**
 * The keys that scans of few series have read from series files lately: a statement asks for the
 * same ones in each shard. A number never stands for another key while the index is open, so
 * nothing here goes stale. For any thread.
 */
final class RecentKeys {
    private static final int SLOTS = 1 << 10;

    /** With the slots, this bounds its heap. */
    private static final int KEY_BYTES_MAX = 512;

    private record Entry(int number, SeriesKey key) {}

    /** Null until a key comes. Without a lock: an entry is immutable, a lost one is read again. */
    private Entry[] slots;

    /** Null if it is not here. */
    SeriesKey get(int number) {
        Entry[] known = slots;
        Entry entry = known == null ? null : known[slot(number)];
        return entry != null && entry.number == number ? entry.key : null;
    }

    void put(int number, SeriesKey key) {
        if (key.bytes().length <= KEY_BYTES_MAX) {
            Entry[] known = slots;
            if (known == null) {
                known = new Entry[SLOTS];
                slots = known;
            }
            known[slot(number)] = new Entry(number, key);
        }
    }

    /** The series of a tag value are often a fixed step apart. */
    private static int slot(int number) {
        return number * 0x9E3779B9 >>> Integer.numberOfLeadingZeros(SLOTS - 1);
    }
}
