package io.annealdb.storage.shard.read;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.merge.GridSum;
import io.annealdb.storage.shard.state.KeptDeletes;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.ArrayList;
import java.util.List;

/**
 * Corrects sums where several parts of a shard have rows of one series and one time: takes out what
 * the parts come to one by one, and puts in what they come to merged. That reads these series
 * alone, where a cell has a 64th of all. No delete may reach the rows. For one thread.
 */
final class SharedSums {
    /** A correction reads up to three times. */
    private static final int BRIEF_PART = 4;

    private final Snapshot snapshot;
    private final GridSum sum;
    private final SeriesReader merged;
    private final List<SeriesReader> files = new ArrayList<>();
    private final SeriesReader caches;
    private final DigestGrid together = new DigestGrid();
    private final DigestGrid apart = new DigestGrid();

    SharedSums(Snapshot snapshot, GridSum sum) {
        this.snapshot = snapshot;
        this.sum = sum;
        this.merged = new SeriesReader(snapshot);
        this.caches = reader(List.of());
        for (ShardFile file : snapshot.files()) {
            files.add(reader(List.of(file)));
        }
    }

    private static SeriesReader reader(List<ShardFile> some) {
        return new SeriesReader(Snapshot.ofFiles(some, KeptDeletes.NONE));
    }

    /** Whether a series costs less to correct over that time than its window costs to read. */
    static boolean isBrief(GridGeometry geometry, long nanos) {
        return Long.compareUnsigned(nanos, geometry.windowNanos() / BRIEF_PART) < 0;
    }

    /** Of a series of which each file's own sum was added. */
    void mergeFiles(SeriesKey key, int id, long from, long to) {
        SeriesReader.Wanted wanted = SeriesReader.Wanted.versions(from, to);
        SeriesHash hash = sum.hash().series(key);
        files.forEach(file -> add(file, id, List.of(), wanted, hash, apart));
        add(merged, id, List.of(), wanted, hash, together);
    }

    /**
     * Of a series that files and what was counted of caches have been merged for.
     *
     * @param late rows of a cache that come to it
     * @param added whether their own sum was added already
     */
    void merge(CachedSeries series, CacheRuns late, boolean added) {
        SeriesReader.Wanted wanted = SeriesReader.Wanted.versions(late.minTime(), late.maxTime());
        SeriesHash hash = sum.hash().series(series.key());
        List<CacheRuns> cached = counted(snapshot, series.key(), wanted);
        add(merged, series.id(), cached, wanted, hash, apart);
        if (added) {
            add(caches, series.id(), List.of(late), wanted, hash, apart);
        }
        cached.add(late);
        add(merged, series.id(), cached, wanted, hash, together);
    }

    /** The rows of a series that were counted, of each cache that has any. */
    static List<CacheRuns> counted(Snapshot snapshot, SeriesKey key, SeriesReader.Wanted times) {
        List<CacheRuns> counted = new ArrayList<>();
        for (Snapshot.Part part : snapshot.caches()) {
            CachedSeries held = part.held(key);
            if (held != null) {
                CacheRuns runs = CacheRuns.counted(part.cache(), held, times.from(), times.to());
                if (!runs.isEmpty()) {
                    counted.add(runs);
                }
            }
        }
        return counted;
    }

    private void add(
            SeriesReader reader,
            int id,
            List<CacheRuns> cached,
            SeriesReader.Wanted wanted,
            SeriesHash hash,
            DigestGrid into) {
        reader.startAll(id, cached, wanted, List.of());
        while (reader.next()) {
            sum.add(into, hash, reader.rows());
        }
    }

    void correct(DigestGrid grid) {
        grid.add(together);
        grid.subtract(apart);
    }
}
