package io.annealdb.storage.shard.read;

import com.google.common.collect.Iterators;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.cache.RowCache;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Series whose cached rows are fetched from memory side by side, as {@link RowCache#fetch} does.
 */
final class PrefetchedSeries {
    /** About as many loads as a processor has under way. */
    private static final int AT_ONCE = 16;

    /** Fewer gain less than the second walk over their rows costs. */
    private static final int SERIES_MIN = 4;

    private PrefetchedSeries() {}

    /** For one who reads all rows of each in a range. */
    static Iterator<Candidate> of(
            Snapshot snapshot, Candidates series, SeriesReader.Wanted wanted) {
        if (!snapshot.hasCachedRows() || series.size() < SERIES_MIN) {
            return series.iterator();
        }
        List<Snapshot.Part> caches = snapshot.caches();
        return Iterators.concat(
                Iterators.transform(
                        Iterators.partition(series.iterator(), AT_ONCE),
                        some -> {
                            caches.forEach(part -> fetch(part, some, wanted));
                            return some.iterator();
                        }));
    }

    private static void fetch(
            Snapshot.Part part, List<Candidate> some, SeriesReader.Wanted wanted) {
        List<CachedSeries> held = new ArrayList<>(some.size());
        for (Candidate series : some) {
            CachedSeries cached = part.held(series.id());
            if (cached != null
                    && cached.minTime() < cached.maxTime()
                    && cached.minTime() <= wanted.to()) {
                held.add(cached);
            }
        }
        part.cache().fetch(held, wanted.from());
    }
}
