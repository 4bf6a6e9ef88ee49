package io.annealdb.storage.shard.read;

import io.annealdb.points.Delete;
import io.annealdb.points.DeleteIndex;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.merge.GridSum;
import io.annealdb.storage.shard.state.KeptDeletes;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.List;
import java.util.Optional;

/**
 * What new deletes take out of a shard's sums: the series that they reach, summed under all
 * deletes, less the same under the earlier ones. That reads these series alone, where a few hundred
 * series lie in every cell. For one thread.
 */
final class HiddenSums {
    private final Snapshot snapshot;
    private final KeptDeletes earlier;
    private final DeleteIndex added;
    private final GridSum sum;
    private final DigestGrid before = new DigestGrid();
    private final DigestGrid after = new DigestGrid();
    private final SeriesReader ofFiles;
    private final SeriesReader ofCaches;

    /**
     * @param counted how many of the snapshot's first deletes are the earlier ones
     */
    HiddenSums(Snapshot snapshot, int counted, GridGeometry geometry) {
        this.snapshot = snapshot;
        this.earlier = snapshot.kept().first(counted);
        this.added = new DeleteIndex(snapshot.deletes().subList(counted, snapshot.kept().size()));
        this.sum = new GridSum(geometry);
        this.ofFiles = new SeriesReader(snapshot);
        this.ofCaches = new SeriesReader(snapshot.withoutFiles());
    }

    /** From the first to the last time that new deletes reach in a series; empty if none does. */
    Optional<SeriesReader.Wanted> reach(SeriesKey key) {
        long from = Long.MAX_VALUE;
        long to = Long.MIN_VALUE;
        for (Delete delete : added.of(key)) {
            from = Math.min(from, delete.minTime());
            to = Math.max(to, delete.maxTime());
        }
        return from > to ? Optional.empty() : Optional.of(SeriesReader.Wanted.versions(from, to));
    }

    /** Sums what the files have of a series, as if the caches had nothing. */
    void addFiles(SeriesKey key, int id) {
        reach(key).ifPresent(reach -> add(ofFiles, new Candidate(key, id), List.of(), reach));
    }

    /** Sums rows of caches, at whose times the files have nothing. */
    void addCached(CachedSeries series, List<CacheRuns> rows, SeriesReader.Wanted reach) {
        add(ofCaches, new Candidate(series.key(), series.id()), rows, reach);
    }

    private void add(
            SeriesReader reader,
            Candidate series,
            List<CacheRuns> cached,
            SeriesReader.Wanted reach) {
        SeriesKey key = series.key();
        SeriesHash hash = sum.hash().series(key);
        reader.startAll(
                series.id(), cached, reach, earlier.reaching(key, reach.from(), reach.to()));
        while (reader.next()) {
            sum.add(before, hash, reader.rows());
        }
        reader.startAll(
                series.id(), cached, reach, snapshot.deletesFor(key, reach.from(), reach.to()));
        while (reader.next()) {
            sum.add(after, hash, reader.rows());
        }
    }

    long valuesRead() {
        return before.total().values();
    }

    void correct(DigestGrid grid) {
        grid.add(after);
        grid.subtract(before);
    }
}
