package io.annealdb.storage.index;

import io.annealdb.points.ByteHash;
import java.util.Arrays;

/**
 * Keys of series in the order in which they came, in few arrays: an open table over one stretch of
 * bytes. For one thread at a time.
 */
final class KeyTable {
    private static final int FIRST_ENTRIES = 64;
    private static final int FIRST_BYTES = 1024;
    private static final int BYTES_MAX = Integer.MAX_VALUE - 1024;

    private byte[] bytes = new byte[FIRST_BYTES];
    private int used;
    private int count;
    private int[] offset = new int[FIRST_ENTRIES];
    private int[] length = new int[FIRST_ENTRIES];
    private int[] slots = new int[4 * FIRST_ENTRIES]; // entry + 1; 0 is free

    /** As which one a key came, from 0; -1 if the table does not hold it. */
    int indexOf(byte[] key) {
        return slots[slot(key)] - 1;
    }

    /** Adds a key that is not here. */
    void add(byte[] key) {
        if (count == offset.length) {
            growEntries();
        }
        if (used + key.length > bytes.length) {
            long larger = Math.max(used + key.length, 2L * bytes.length);
            bytes = Arrays.copyOf(bytes, (int) Math.min(larger, BYTES_MAX));
        }
        System.arraycopy(key, 0, bytes, used, key.length);
        offset[count] = used;
        length[count] = key.length;
        used += key.length;
        slots[slot(key)] = ++count;
    }

    int size() {
        return count;
    }

    /** Of the keys alone. */
    int keyBytes() {
        return used;
    }

    long heapBytes() {
        return bytes.length + (long) Integer.BYTES * (offset.length + length.length + slots.length);
    }

    /**
     * All keys, in the order in which they came.
     *
     * @param first the number of the first; the others follow it
     */
    KeysInMemory keys(int first) {
        return new KeysInMemory(first, bytes, offset, length, count);
    }

    private void growEntries() {
        int larger = 2 * count;
        offset = Arrays.copyOf(offset, larger);
        length = Arrays.copyOf(length, larger);
        slots = new int[4 * larger];
        for (int entry = 0; entry < count; entry++) {
            int from = offset[entry];
            int slot = ByteHash.of(bytes, from, from + length[entry]) & slots.length - 1;
            while (slots[slot] != 0) {
                slot = slot + 1 & slots.length - 1;
            }
            slots[slot] = entry + 1;
        }
    }

    private int slot(byte[] key) {
        int slot = ByteHash.of(key, 0, key.length) & slots.length - 1;
        while (slots[slot] != 0 && !holds(slots[slot] - 1, key)) {
            slot = slot + 1 & slots.length - 1;
        }
        return slot;
    }

    private boolean holds(int entry, byte[] key) {
        int from = offset[entry];
        return Arrays.equals(bytes, from, from + length[entry], key, 0, key.length);
    }
}
