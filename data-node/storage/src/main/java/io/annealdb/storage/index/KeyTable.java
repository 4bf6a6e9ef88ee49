package io.annealdb.storage.index;

import io.annealdb.points.ByteHash;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keys of series in the order in which they came: an open table over pages of bytes. No array is
 * large, since a collector may find no room for one in a heap that is half empty. For one thread at
 * a time.
 */
final class KeyTable {
    /** An offset is the number of a page, and so many bits of the offset in it. */
    static final int PAGE_BITS = 16;

    static final int PAGE_BYTES = 1 << PAGE_BITS;

    private static final int PAGES_MAX = 1 << Integer.SIZE - 1 - PAGE_BITS;
    private static final int FIRST_ENTRIES = 64;
    private static final int FIRST_BYTES = 1024;

    /** A key lies in one of them; a long one has its own. */
    private byte[][] pages = {new byte[FIRST_BYTES]};

    /** Shared with readers, which must not keep the table itself. */
    private final AtomicLong writtenBytes = new AtomicLong();

    private int page;
    private int used; // of that page
    private long pageBytes = FIRST_BYTES;
    private long keyBytes;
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
        if (used + key.length >= pages[page].length) {
            addPage(key.length);
        }
        System.arraycopy(key, 0, pages[page], used, key.length);
        offset[count] = page << PAGE_BITS | used;
        length[count] = key.length;
        used += key.length;
        keyBytes += key.length;
        slots[slot(key)] = ++count;
    }

    private void addPage(int bytesMin) {
        byte[] next = new byte[(int) Math.max(bytesMin, Math.min(PAGE_BYTES, pageBytes))];
        if (page + 1 == pages.length) {
            pages = Arrays.copyOf(pages, 2 * pages.length);
        }
        pages[++page] = next;
        pageBytes += next.length;
        used = 0;
    }

    /** Whether one more key can be added: offsets have their end. */
    boolean hasRoom() {
        return page + 1 < PAGES_MAX;
    }

    int size() {
        return count;
    }

    /** Of the keys alone. */
    long keyBytes() {
        return keyBytes;
    }

    long heapBytes() {
        return pageBytes + (long) Integer.BYTES * (offset.length + length.length + slots.length);
    }

    /**
     * All keys, in the order in which they came.
     *
     * @param first the number of the first; the others follow it
     */
    KeysInMemory keys(int first) {
        return new KeysInMemory(first, pages, offset, length, count, writtenBytes);
    }

    /** Its keys are in a file: only readers that began before keep them in the heap. */
    void markWritten() {
        writtenBytes.set(heapBytes() - (long) Integer.BYTES * slots.length);
    }

    private void growEntries() {
        int larger = 2 * count;
        offset = Arrays.copyOf(offset, larger);
        length = Arrays.copyOf(length, larger);
        slots = new int[4 * larger];
        for (int entry = 0; entry < count; entry++) {
            byte[] bytes = pages[offset[entry] >>> PAGE_BITS];
            int from = offset[entry] & PAGE_BYTES - 1;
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
        byte[] bytes = pages[offset[entry] >>> PAGE_BITS];
        int from = offset[entry] & PAGE_BYTES - 1;
        return Arrays.equals(bytes, from, from + length[entry], key, 0, key.length);
    }
}
