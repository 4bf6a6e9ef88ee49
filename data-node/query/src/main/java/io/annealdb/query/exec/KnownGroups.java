package io.annealdb.query.exec;

import io.annealdb.points.SeriesKey;
import java.util.Arrays;

/**
 * Remembers the groups of keys that come again and again, as those of {@link
 * io.annealdb.points.ShardContent#partsByTags} do. These are hashed already; other keys are not
 * worth it. For one thread.
 */
final class KnownGroups {
    /** A short scan is not worth the arrays. */
    private static final int MISSES_BEFORE_USE = 64;

    private static final int SLOTS_MAX = 1 << 13;

    /** Nobody counts the heap of the keys that are held. */
    private static final int KEY_BYTES_MAX = 128;

    private SeriesKey[] keys = {};
    private int[] groups = {};
    private int misses;

    /** The number of a key's group; -1 if it is not known. */
    int find(SeriesKey key) {
        if (keys.length == 0 || key.knownHash() == 0) {
            return -1;
        }
        int slot = key.knownHash() & keys.length - 1;
        return keys[slot] != null && keys[slot].bytes() == key.bytes() ? groups[slot] : -1;
    }

    /** Notes what was not found. */
    void put(SeriesKey key, int group) {
        if (key.knownHash() == 0 || key.bytes().length > KEY_BYTES_MAX) {
            return;
        }
        if (++misses > MISSES_BEFORE_USE + keys.length / 4 && keys.length < SLOTS_MAX) {
            keys = new SeriesKey[Math.min(SLOTS_MAX, 8 * Integer.highestOneBit(misses))];
            groups = new int[keys.length];
        }
        if (keys.length > 0) {
            int slot = key.knownHash() & keys.length - 1;
            keys[slot] = key;
            groups[slot] = group;
        }
    }

    /** Groups are numbered anew. */
    void clear() {
        Arrays.fill(keys, null);
    }
}
