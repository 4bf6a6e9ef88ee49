package io.annealdb.storage.index;

import io.annealdb.storage.series.PostingsCache;
import io.annealdb.storage.series.SeriesSet;
import java.util.Optional;

/** Caches the {@link MeasurementTable} of all series of a set, beside postings. For any thread. */
final class MeasurementTables {
    /** One table takes at most one part in so many of the cache. */
    private static final int CACHE_SHARE = 2;

    /**
     * @param series how many the set had: a head only grows, and a file never changes
     * @param table empty if it is too large
     */
    private record Entry(long series, Optional<MeasurementTable> table) {}

    private final PostingsCache cache;

    MeasurementTables(PostingsCache cache) {
        this.cache = cache;
    }

    /** Reads nothing. */
    Optional<MeasurementTable> cached(SeriesSet set) {
        return entry(set).flatMap(Entry::table);
    }

    /**
     * Makes it unless it is cached.
     *
     * @param set not empty
     * @return empty if it is too large for the cache
     */
    Optional<MeasurementTable> load(SeriesSet set) {
        Optional<Entry> known = entry(set);
        if (known.isPresent()) {
            return known.get().table;
        }
        long bytesMax = cache.bytesMax() / CACHE_SHARE;
        if (MeasurementTable.entryBytes(set.numbers()) > bytesMax) {
            return Optional.empty();
        }
        Optional<MeasurementTable> table = MeasurementTable.of(set, set.numbers(), _ -> true);
        long bytes = table.map(MeasurementTable::heapBytes).orElse(0L);
        long series = set.numbers().getLongCardinality();
        if (bytes > bytesMax) {
            cache.put(set.identity(), new Entry(series, Optional.empty()), 0);
        } else {
            cache.put(set.identity(), new Entry(series, table), bytes);
        }
        return table;
    }

    private Optional<Entry> entry(SeriesSet set) {
        return cache.find(set.identity(), Entry.class)
                .filter(entry -> entry.series == set.numbers().getLongCardinality());
    }
}
