package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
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

    private final KeyOrder order = new KeyOrder();
    private final KeyHashes hashes = new KeyHashes();

    private int page;
    private int used; // of that page
    private long pageBytes = FIRST_BYTES;
    private long keyBytes;
    private int count;
    private int[] offset = new int[FIRST_ENTRIES];
    private int[] length = new int[FIRST_ENTRIES];

    /** A key's hash in the high half, its entry + 1 in the low one; 0 is free. */
    private long[] slots = new long[2 * FIRST_ENTRIES];

    /** As which one a key came, from 0; -1 if the table does not hold it. */
    int indexOf(SeriesKey key) {
        int hash = key.hashCode();
        int mask = slots.length - 1;
        for (int at = hash & mask; slots[at] != 0; at = at + 1 & mask) {
            int entry = (int) slots[at] - 1;
            if ((int) (slots[at] >>> Integer.SIZE) == hash && holds(entry, key.bytes())) {
                return entry;
            }
        }
        return -1;
    }

    /** Adds a key that is not here. */
    void add(SeriesKey series) {
        byte[] key = series.bytes();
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
        insert((long) series.hashCode() << Integer.SIZE | ++count);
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

    /** With its order, whether anybody has asked for that or not. */
    long heapBytes() {
        return pageBytes
                + hashes.heapBytes()
                + (long) Integer.BYTES * (offset.length + length.length + 2L * count)
                + (long) Long.BYTES * slots.length;
    }

    /**
     * All keys, in the order in which they came.
     *
     * @param first the number of the first; the others follow it
     */
    KeysInMemory keys(int first) {
        return new KeysInMemory(first, pages, offset, length, count, order, hashes, writtenBytes);
    }

    /** Its keys are in a file: only readers that began before keep them in the heap. */
    void markWritten() {
        writtenBytes.set(heapBytes() - (long) Long.BYTES * slots.length);
    }

    private void growEntries() {
        int larger = 2 * count;
        offset = Arrays.copyOf(offset, larger);
        length = Arrays.copyOf(length, larger);
        long[] before = slots;
        slots = new long[2 * larger];
        for (long slot : before) {
            if (slot != 0) {
                insert(slot);
            }
        }
    }

    private void insert(long slot) {
        int mask = slots.length - 1;
        int at = (int) (slot >>> Integer.SIZE) & mask;
        while (slots[at] != 0) {
            at = at + 1 & mask;
        }
        slots[at] = slot;
    }

    private boolean holds(int entry, byte[] key) {
        byte[] bytes = pages[offset[entry] >>> PAGE_BITS];
        int from = offset[entry] & PAGE_BYTES - 1;
        return Arrays.equals(bytes, from, from + length[entry], key, 0, key.length);
    }
}
