package io.annealdb.storage.shard.read;

import io.annealdb.storage.block.BlockCursor;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.List;

/**
 * Finds a time that no row of a series is before, in the order of a scan: by the times of its
 * blocks and caches, without reading any. For one thread.
 */
final class SeriesBounds {
    private final int files;
    private final List<Snapshot.Part> caches;
    private final SeriesPlaces places;
    private final SeriesReader.Wanted wanted;
    private long min;
    private long max;

    SeriesBounds(Snapshot snapshot, SeriesPlaces places, SeriesReader.Wanted wanted) {
        this.files = snapshot.files().size();
        this.caches = snapshot.caches();
        this.places = places;
        this.wanted = wanted;
    }

    /** Looks at a series; false if it has no row in the scan's time. */
    boolean find(int id) {
        min = Long.MAX_VALUE;
        max = Long.MIN_VALUE;
        places.find(id);
        for (int file = 0; file < files; file++) {
            BlockCursor blocks =
                    places.blocks(file, wanted.from(), wanted.to()).keepEdge(wanted.ascending());
            for (int block = blocks.first(); block < blocks.end(); block++) {
                include(blocks.minTime(block), blocks.maxTime(block));
            }
        }
        for (Snapshot.Part cache : caches) {
            CachedSeries held = cache.held(id);
            if (held != null) {
                include(held.minTime(), held.maxTime());
            }
        }
        return min <= max;
    }

    private void include(long minTime, long maxTime) {
        if (minTime <= wanted.to() && wanted.from() <= maxTime) {
            min = Math.min(min, minTime);
            max = Math.max(max, maxTime);
        }
    }

    /** Of the series that was found last. */
    long time() {
        return wanted.ascending() ? Math.max(min, wanted.from()) : Math.min(max, wanted.to());
    }
}
