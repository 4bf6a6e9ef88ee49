package io.annealdb.storage.shard.read;

import com.google.common.collect.Iterators;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.cache.RowWalk;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Finds the rows that the caches of a snapshot have of one series after another. For one thread.
 */
final class CachedRows {
    /** About as many reads of memory as a processor has under way. */
    private static final int SERIES_AHEAD = 16;

    private final Snapshot snapshot;
    private final List<Snapshot.Part> caches;

    /** Of the series that come next. */
    private final List<RowWalk> ahead = new ArrayList<>();

    private SeriesReader.Wanted aheadFor;

    CachedRows(Snapshot snapshot) {
        this.snapshot = snapshot;
        this.caches = snapshot.caches();
    }

    /** The same series, whose rows in a range are collected some series at a time. */
    Iterator<Candidate> readingAhead(Candidates series, SeriesReader.Wanted wanted) {
        if (!snapshot.hasCachedRows() || series.size() < 2) {
            return series.iterator();
        }
        aheadFor = wanted;
        return Iterators.concat(
                Iterators.transform(
                        Iterators.partition(series.iterator(), SERIES_AHEAD), this::begin));
    }

    private Iterator<Candidate> begin(List<Candidate> some) {
        ahead.clear();
        for (Candidate each : some) {
            for (Snapshot.Part part : caches) {
                CachedSeries series = part.held(each.id());
                if (overlaps(series, aheadFor) && series.minTime() < series.maxTime()) {
                    ahead.add(newWalk(part, series, aheadFor));
                }
            }
        }
        RowWalk.advance(ahead);
        return some.iterator();
    }

    boolean mayHave(int id, SeriesReader.Wanted wanted) {
        for (Snapshot.Part part : caches) {
            if (overlaps(part.held(id), wanted)) {
                return true;
            }
        }
        return false;
    }

    /**
     * @param series null if the cache does not have it
     */
    private static boolean overlaps(CachedSeries series, SeriesReader.Wanted wanted) {
        return series != null
                && series.minTime() <= wanted.to()
                && wanted.from() <= series.maxTime();
    }

    /** Of each cache that has any. */
    List<CacheRuns> of(int id, SeriesReader.Wanted wanted) {
        List<CacheRuns> found = List.of();
        for (Snapshot.Part part : caches) {
            CachedSeries series = part.held(id);
            if (overlaps(series, wanted)) {
                CacheRuns runs = walk(part, series, wanted).finish();
                if (!runs.isEmpty()) {
                    found = found.isEmpty() ? new ArrayList<>(2) : found;
                    found.add(runs);
                }
            }
        }
        return found;
    }

    private RowWalk walk(Snapshot.Part part, CachedSeries series, SeriesReader.Wanted wanted) {
        for (int i = 0; wanted == aheadFor && i < ahead.size(); i++) {
            if (ahead.get(i).series() == series) {
                return ahead.remove(i);
            }
        }
        return newWalk(part, series, wanted);
    }

    private static RowWalk newWalk(
            Snapshot.Part part, CachedSeries series, SeriesReader.Wanted wanted) {
        return new RowWalk(part.cache(), series, part.mark(), wanted.from(), wanted.to());
    }
}
