package io.annealdb.data.http.answer;

import io.annealdb.query.QueryException;
import io.annealdb.query.Spill;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * An answer that cannot be sent before its end, since its format has lengths before contents. What
 * memory has no room for waits on the query's disk. For one thread.
 */
public final class DocumentBytes {
    /** Less than half of G1's smallest region. */
    public static final int PAGE_BYTES = 256 << 10;

    private static final int FIRST_BYTES = 4096;

    /** With a full disk, memory takes so many times its usual part. */
    private static final int FULL_DISK_FACTOR = 4;

    /** Takes the bytes, a page at a time. */
    public interface Sink<E extends Exception> {
        void put(byte[] bytes, int count) throws E;
    }

    private static final class Page {
        private byte[] bytes; // null if they are on disk
        private long offset = -1; // on disk, where the next document finds it again; -1 for none
    }

    private final Supplier<Spill> spill;
    private final List<Page> pages = new ArrayList<>();
    private int full; // of the pages, those that belong to this document
    private byte[] tail = new byte[FIRST_BYTES];
    private int used; // of the tail

    /**
     * @param spill the same each time; not asked for while there is one page
     */
    public DocumentBytes(Supplier<Spill> spill) {
        this.spill = spill;
    }

    public int size() {
        return full * PAGE_BYTES + used;
    }

    /**
     * @throws QueryException if neither memory nor the disk has room
     */
    public void put(int value) {
        if (used == tail.length) {
            makeRoom();
        }
        tail[used++] = (byte) value;
    }

    /** As {@link #put(int)}. */
    public void put(byte[] bytes) {
        put(bytes, bytes.length);
    }

    /** The first so many. */
    public void put(byte[] bytes, int length) {
        for (int from = 0; from < length; ) {
            if (used == tail.length) {
                makeRoom();
            }
            int count = Math.min(length - from, tail.length - used);
            System.arraycopy(bytes, from, tail, used, count);
            used += count;
            from += count;
        }
    }

    private void makeRoom() {
        if (tail.length < PAGE_BYTES) {
            tail = Arrays.copyOf(tail, 2 * tail.length);
            return;
        }
        if (pages.size() == full) {
            pages.add(new Page());
        }
        Page page = pages.get(full);
        if (!writeTail(page)) {
            page.bytes = tail;
            tail = new byte[PAGE_BYTES];
        }
        full++;
        used = 0;
    }

    /** Returns false if it is to stay in memory. */
    private boolean writeTail(Page page) {
        Spill disk = spill.get();
        if (size() <= disk.bytesInMemory()) {
            return false;
        }
        try {
            if (page.offset < 0) {
                page.offset = disk.append(tail, PAGE_BYTES);
            } else {
                disk.overwrite(page.offset, tail);
            }
            return true;
        } catch (QueryException noRoom) {
            if (size() / FULL_DISK_FACTOR > disk.bytesInMemory()) {
                throw noRoom;
            }
            return false;
        }
    }

    public byte get(int offset) {
        int within = offset % PAGE_BYTES;
        if (offset / PAGE_BYTES == full) {
            return tail[within];
        }
        Page page = pages.get(offset / PAGE_BYTES);
        return page.bytes != null
                ? page.bytes[within]
                : spill.get().read(page.offset + within, 1)[0];
    }

    public void set(int offset, int value) {
        int within = offset % PAGE_BYTES;
        if (offset / PAGE_BYTES == full) {
            tail[within] = (byte) value;
            return;
        }
        Page page = pages.get(offset / PAGE_BYTES);
        if (page.bytes != null) {
            page.bytes[within] = (byte) value;
        } else {
            spill.get().overwrite(page.offset + within, new byte[] {(byte) value});
        }
    }

    /** Forgets all from an offset on. */
    public void truncate(int size) {
        int last = Math.min(full, size / PAGE_BYTES);
        if (last < full) {
            if (size % PAGE_BYTES > 0) {
                tail = bytesOf(pages.get(last));
            }
            pages.subList(last, full).forEach(page -> page.bytes = null);
            full = last;
        }
        used = size - last * PAGE_BYTES;
    }

    private byte[] bytesOf(Page page) {
        return page.bytes != null ? page.bytes : spill.get().read(page.offset, PAGE_BYTES);
    }

    /** Gives all bytes away, and is empty then. */
    public <E extends Exception> void moveTo(Sink<E> sink) throws E {
        for (Page page : pages.subList(0, full)) {
            sink.put(bytesOf(page), PAGE_BYTES);
        }
        sink.put(tail, used);
        truncate(0);
    }
}
