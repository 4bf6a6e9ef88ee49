package io.annealdb.storage.cache;

import io.annealdb.points.AppendOnlyTable;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.function.Predicate;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * The series of a cache by their numbers. Those that are written together mostly have consecutive
 * numbers, so they share a page and its slot in the hash table. One thread at a time adds; any
 * thread reads without a lock.
 */
final class SeriesById {
    private static final VarHandle ENTRIES =
            MethodHandles.arrayElementVarHandle(CachedSeries[].class);
    private static final int PAGE_BITS = 3;
    private static final int PAGE_SIZE = 1 << PAGE_BITS;
    private static final int PAGE_BYTES =
            16 + Integer.BYTES * PAGE_SIZE + AppendOnlyTable.ELEMENT_BYTES;
    private static final int SPREAD = 0x9E3779B9;

    private final AppendOnlyTable<CachedSeries[]> pages = new AppendOnlyTable<>();

    void add(CachedSeries series) {
        int hash = pageHash(series.id());
        CachedSeries[] page = pages.first(hash);
        if (page == null) {
            page = new CachedSeries[PAGE_SIZE];
            pages.add(hash, page);
        }
        ENTRIES.setRelease(page, series.id() & PAGE_SIZE - 1, series);
    }

    /** Null if there is none. */
    CachedSeries get(int id) {
        CachedSeries[] page = pages.first(pageHash(id));
        return page == null ? null : (CachedSeries) ENTRIES.getAcquire(page, id & PAGE_SIZE - 1);
    }

    /**
     * @param ids of series that it has
     */
    RoaringBitmap filter(RoaringBitmap ids, Predicate<CachedSeries> wanted) {
        RoaringBitmap found = new RoaringBitmap();
        CachedSeries[] page = null;
        int pageNumber = -1;
        for (IntIterator each = ids.getIntIterator(); each.hasNext(); ) {
            int id = each.next();
            if (id >>> PAGE_BITS != pageNumber) {
                pageNumber = id >>> PAGE_BITS;
                page = pages.first(pageHash(id));
            }
            if (wanted.test((CachedSeries) ENTRIES.getAcquire(page, id & PAGE_SIZE - 1))) {
                found.add(id);
            }
        }
        return found;
    }

    long heapBytes() {
        return (long) PAGE_BYTES * pages.size();
    }

    /** No two pages have the same. */
    private static int pageHash(int id) {
        int spread = (id >>> PAGE_BITS) * SPREAD;
        return spread ^ spread >>> Short.SIZE;
    }
}
