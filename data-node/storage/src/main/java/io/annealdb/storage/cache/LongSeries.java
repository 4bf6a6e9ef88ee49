package io.annealdb.storage.cache;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps {@link SortedPlaces} of the long series of a cache whose walks are wasteful. A {@link
 * RowWalk} passes all rows that came after those of its range, and sorts what came out of order; a
 * repair reads one range of a series for each window, or hundreds. For any thread.
 */
final class LongSeries {
    private static final int ROWS_MIN = 64;

    /** A walk that wastes fewer rows is not counted. */
    private static final int WASTED_ROWS_MIN = 16;

    /** A series is sorted once its walks have wasted so many times its rows. */
    private static final int WASTE_RATIO = 2;

    /** Of an entry with its place in the map, without the places; about. */
    private static final int ENTRY_BYTES = 128;

    private static final class Entry {
        private final AtomicLong wastedRows = new AtomicLong();
        private volatile SortedPlaces sorted = SortedPlaces.NONE;
    }

    private final RowCache cache;
    private final Map<CachedSeries, Entry> entries = new ConcurrentHashMap<>();
    private final AtomicLong heapBytes = new AtomicLong();

    LongSeries(RowCache cache) {
        this.cache = cache;
    }

    /** A walk has passed or sorted so many rows. */
    void addWaste(CachedSeries series, int rows) {
        if (rows >= WASTED_ROWS_MIN && series.rows >= ROWS_MIN) {
            entries.computeIfAbsent(series, _ -> newEntry()).wastedRows.addAndGet(rows);
        }
    }

    private Entry newEntry() {
        heapBytes.addAndGet(ENTRY_BYTES);
        return new Entry();
    }

    /** Sorts the series first if that is due. */
    SortedPlaces sorted(CachedSeries series) {
        Entry entry = series.rows < ROWS_MIN || entries.isEmpty() ? null : entries.get(series);
        if (entry == null) {
            return SortedPlaces.NONE;
        }
        if (isDue(series, entry)) {
            sort(series, entry);
        }
        return entry.sorted;
    }

    private static boolean isDue(CachedSeries series, Entry entry) {
        return entry.wastedRows.get() >= (long) WASTE_RATIO * series.rows;
    }

    private void sort(CachedSeries series, Entry entry) {
        synchronized (entry) {
            if (isDue(series, entry)) {
                SortedPlaces all =
                        RowWalk.ofAll(cache, series, entry.sorted).finish().sortedPlaces();
                heapBytes.addAndGet(all.heapBytes() - entry.sorted.heapBytes());
                entry.sorted = all;
                entry.wastedRows.set(0);
            }
        }
    }

    long heapBytes() {
        return heapBytes.get();
    }
}
