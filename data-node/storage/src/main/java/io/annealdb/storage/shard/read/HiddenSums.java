package io.annealdb.storage.shard.read;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.annealdb.points.Delete;
import io.annealdb.points.DeleteIndex;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.merge.GridSum;
import io.annealdb.storage.shard.state.KeptDeletes;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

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
    private final SeriesReader ofCaches;

    /**
     * @param counted how many of the snapshot's first deletes are the earlier ones
     */
    HiddenSums(Snapshot snapshot, int counted, GridGeometry geometry) {
        this.snapshot = snapshot;
        this.earlier = snapshot.kept().first(counted);
        this.added = new DeleteIndex(snapshot.deletes().subList(counted, snapshot.kept().size()));
        this.sum = new GridSum(geometry);
        this.ofCaches = new SeriesReader(snapshot.withoutFiles());
    }

    /** The disjoint ranges of time that new deletes reach in a series. */
    List<SeriesReader.Wanted> reach(SeriesKey key) {
        List<Delete> deletes = added.of(key);
        return deletes.isEmpty()
                ? List.of()
                : Each.map(timesOf(deletes).asRanges(), SeriesReader.Wanted::versions);
    }

    static RangeSet<Long> timesOf(List<Delete> deletes) {
        RangeSet<Long> times = TreeRangeSet.create();
        for (Delete delete : deletes) {
            if (delete.minTime() <= delete.maxTime()) {
                times.add(Range.closed(delete.minTime(), delete.maxTime()));
            }
        }
        return times;
    }

    /** Sums what the files have of some series, as if the caches had nothing. */
    void addFiles(RoaringBitmap series, SeriesIndex index) {
        SurvivingSeries shown =
                SurvivingSeries.of(Snapshot.ofFiles(snapshot.files(), earlier), index, series);
        RoaringBitmap left = SurvivingSeries.of(snapshot.withoutCaches(), index, shown.ids()).ids();
        SeriesReader reader = new SeriesReader(shown.snapshot());
        index.catalog()
                .forEachToRead(
                        shown.ids(),
                        (key, id) -> {
                            if (left.contains(id)) {
                                for (SeriesReader.Wanted reach : reach(key)) {
                                    add(reader, new Candidate(key, id), List.of(), reach);
                                }
                            } else {
                                addDropped(reader, key, id);
                            }
                        });
    }

    /** Of a series that the new deletes leave nothing of. */
    private void addDropped(SeriesReader reader, SeriesKey key, int id) {
        SeriesHash hash = sum.hash().series(key);
        reader.startAll(key, id, SeriesReader.Wanted.versions(Long.MIN_VALUE, Long.MAX_VALUE));
        while (reader.next()) {
            sum.add(before, hash, reader.rows());
        }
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
