package io.annealdb.query.partial;

/** How often each of some keys has come: a hash table without objects. For one thread. */
final class KeyCounts {
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private long[] keys = new long[16];

    /** By the place of its key; 0 where a place is free. */
    private long[] counts = new long[16];

    private int size;

    int size() {
        return size;
    }

    long count(long key) {
        return counts[place(key)];
    }

    long heapBytes() {
        return 2L * Long.BYTES * keys.length;
    }

    /**
     * Counts a key, unless it is a new one and the table has as many as it may.
     *
     * @param count above 0
     * @return whether it was counted
     */
    boolean add(long key, long count, long sizeMax) {
        int place = place(key);
        if (counts[place] != 0) {
            counts[place] += count;
            return true;
        }
        if (size >= sizeMax) {
            return false;
        }
        keys[place] = key;
        counts[place] = count;
        if (2 * ++size > keys.length) {
            grow();
        }
        return true;
    }

    private int place(long key) {
        int mask = keys.length - 1;
        int place = (int) (key * SPREAD >>> Long.numberOfLeadingZeros(mask));
        while (keys[place] != key && counts[place] != 0) {
            place = place + 1 & mask;
        }
        return place;
    }

    /**
     * Makes room for so many keys. To be called before those of another table are added: in the
     * order of their hashes they would pile up in a smaller one.
     */
    void reserve(int count) {
        while (2L * count > keys.length) {
            grow();
        }
    }

    private void grow() {
        long[] oldKeys = keys;
        long[] oldCounts = counts;
        keys = new long[2 * oldKeys.length];
        counts = new long[keys.length];
        for (int old = 0; old < oldKeys.length; old++) {
            if (oldCounts[old] != 0) {
                int place = place(oldKeys[old]);
                keys[place] = oldKeys[old];
                counts[place] = oldCounts[old];
            }
        }
    }

    /** Each key and after it its count, in no order. */
    long[] pairs() {
        long[] pairs = new long[2 * size];
        for (int place = 0, next = 0; next < pairs.length; place++) {
            if (counts[place] != 0) {
                pairs[next++] = keys[place];
                pairs[next++] = counts[place];
            }
        }
        return pairs;
    }
}
