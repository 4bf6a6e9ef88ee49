package io.annealdb.storage.shard.read;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.points.digest.SubcellSums;
import io.annealdb.storage.block.FileSubcells;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.state.KeptDeletes;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.roaringbitmap.RoaringBitmap;

/**
 * What a snapshot shows, summed by subcell: the own sums of its files, in which the series that
 * several parts of the shard may share are corrected one by one.
 *
 * <pre>
 *   own sums of all files
 *     - what files hold of a series that a cache or a delete reaches, or that overlaps in two files
 *     + the same merged
 * </pre>
 *
 * For one thread.
 */
final class SnapshotSubcells {
    /** Where more than one series in so many overlaps, cells are read as they are. */
    private static final int CORRECTED_SHARE = 4;

    /** So few are corrected whatever their share. */
    private static final int CORRECTED_ANYWAY = 1_000;

    /** Deleted series are read for each comparison, within the deadline of one call. */
    private static final long DELETED_VALUES_MAX = 10_000_000;

    private static final SeriesReader.Wanted ALL =
            SeriesReader.Wanted.versions(Long.MIN_VALUE, Long.MAX_VALUE);

    private final Snapshot snapshot;
    private final GridGeometry geometry;
    private final SeriesIndex index;
    private final List<FileSubcells> ofFiles;
    private final SubcellSums sums;

    private SnapshotSubcells(
            Snapshot snapshot,
            GridGeometry geometry,
            SeriesIndex index,
            List<FileSubcells> ofFiles,
            SubcellSums sums) {
        this.snapshot = snapshot;
        this.geometry = geometry;
        this.index = index;
        this.ofFiles = ofFiles;
        this.sums = sums;
    }

    /**
     * @param ofFiles in the order of the snapshot's files; all of the geometry
     * @param sums the own sums of all files together; they are corrected
     * @param series of the shard, of which the snapshot may be a part
     * @return empty if too much would have to be corrected
     */
    static Optional<SnapshotSubcells> of(
            Snapshot snapshot,
            GridGeometry geometry,
            SeriesIndex index,
            List<FileSubcells> ofFiles,
            SubcellSums sums,
            long series) {
        SnapshotSubcells subcells = new SnapshotSubcells(snapshot, geometry, index, ofFiles, sums);
        RoaringBitmap overlapping = DeletedSeries.of(snapshot, 0, index);
        if (subcells.valuesOf(overlapping) > DELETED_VALUES_MAX) {
            return Optional.empty();
        }
        overlapping.or(OverlappingSeries.of(snapshot));
        long overlappingMax = Math.max(CORRECTED_ANYWAY, series / CORRECTED_SHARE);
        if (overlapping.getLongCardinality() > overlappingMax) {
            return Optional.empty();
        }

        subcells.correct(RoaringBitmap.or(overlapping, subcells.cached()), overlapping);
        return Optional.of(subcells);
    }

    SubcellSums sums() {
        return sums;
    }

    /** The series of its buckets, and of some of its subcells. */
    SubcellMembers members(SubcellSet some) {
        return new SubcellMembers(snapshot, geometry, ofFiles, some);
    }

    /** About how many the files have of some series. */
    private long valuesOf(RoaringBitmap series) {
        return Each.sum(
                Each.map(snapshot.files(), ShardFile::file),
                file ->
                        file.summary().values()
                                / Math.max(1, file.seriesCount())
                                * RoaringBitmap.andCardinality(series, file.ids()));
    }

    private RoaringBitmap cached() {
        RoaringBitmap cached = new RoaringBitmap();
        for (Snapshot.Part part : snapshot.caches()) {
            cached.or(part.cache().ids());
        }
        return cached;
    }

    /**
     * @param overlapping those of them that are overwritten or deleted in files
     */
    private void correct(RoaringBitmap shared, RoaringBitmap overlapping) {
        SubcellSummer summer = new SubcellSummer(geometry);
        SeriesReader merged = new SeriesReader(snapshot);
        List<SeriesReader> files = new ArrayList<>();
        for (ShardFile file : snapshot.files()) {
            files.add(new SeriesReader(Snapshot.ofFiles(List.of(file), KeptDeletes.NONE)));
        }
        SeriesReader caches = new SeriesReader(snapshot.withoutFiles());
        TimeCollisions collisions = new TimeCollisions(snapshot);
        index.catalog()
                .forEachToRead(
                        shared,
                        (key, id) -> {
                            SeriesHash hash = summer.hash(key);
                            RangeSet<Long> times =
                                    overlapping.contains(id)
                                            ? hiddenTimes(key, id, collisions)
                                            : TreeRangeSet.create();
                            if (!addCachedTimes(id, times, collisions)) {
                                caches.startAll(key, id, ALL);
                                summer.add(caches, hash, sums::add);
                            }
                            for (Range<Long> range : times.asRanges()) {
                                SeriesReader.Wanted wanted = SeriesReader.Wanted.versions(range);
                                for (SeriesReader file : files) {
                                    file.startAll(id, List.of(), wanted, List.of());
                                    summer.add(file, hash, sums::subtract);
                                }
                                merged.startAll(key, id, wanted);
                                summer.add(merged, hash, sums::add);
                            }
                        });
    }

    /** Where files may hold values of a series that do not show. */
    private RangeSet<Long> hiddenTimes(SeriesKey key, int id, TimeCollisions collisions) {
        RangeSet<Long> times = collisions.inFiles(id);
        times.addAll(HiddenSums.timesOf(snapshot.deletesFor(key, ALL.from(), ALL.to())));
        return times;
    }

    /**
     * Adds the times of a series' cached rows, unless these can be summed by themselves; whether it
     * did.
     */
    private boolean addCachedTimes(int id, RangeSet<Long> times, TimeCollisions collisions) {
        List<Range<Long>> cached = new ArrayList<>(2);
        boolean meets = false;
        for (Snapshot.Part part : snapshot.caches()) {
            CachedSeries held = part.held(id);
            CacheRuns rows =
                    held == null
                            ? null
                            : CacheRuns.gather(
                                    part.cache(), held, part.mark(), ALL.from(), ALL.to());
            if (rows != null && !rows.isEmpty()) {
                Range<Long> range = Range.closed(rows.minTime(), rows.maxTime());
                cached.add(range);
                meets = meets || times.intersects(range) || collisions.meet(id, rows);
            }
        }
        if (meets) {
            times.addAll(cached);
        }
        return meets;
    }
}
