package io.annealdb.storage.shard.read;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.points.digest.SubcellSums;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.FileSubcells;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.state.KeptDeletes;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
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
     * @return empty if too much would have to be corrected
     */
    static Optional<SnapshotSubcells> of(
            Snapshot snapshot,
            GridGeometry geometry,
            SeriesIndex index,
            List<FileSubcells> ofFiles,
            SubcellSums sums) {
        SnapshotSubcells subcells = new SnapshotSubcells(snapshot, geometry, index, ofFiles, sums);
        RoaringBitmap overlapping = subcells.overlapping();
        long overlappingMax =
                Math.max(CORRECTED_ANYWAY, snapshot.ids().getLongCardinality() / CORRECTED_SHARE);
        if (overlapping.getLongCardinality() > overlappingMax) {
            return Optional.empty();
        }

        subcells.correct(RoaringBitmap.or(overlapping, subcells.cached()), overlapping);
        return Optional.of(subcells);
    }

    SubcellSums sums() {
        return sums;
    }

    /** Series of which files may hold values that others of their values hide. */
    private RoaringBitmap overlapping() {
        RoaringBitmap found = OverlappingSeries.of(snapshot);
        found.or(DeletedSeries.of(snapshot, 0, index));
        return found;
    }

    private RoaringBitmap cached() {
        RoaringBitmap cached = new RoaringBitmap();
        for (Snapshot.Part part : snapshot.caches()) {
            cached.or(part.cache().ids());
        }
        return cached;
    }

    /**
     * @param overlapping corrected over all their time, other series of caches only where these
     *     have rows
     */
    private void correct(RoaringBitmap shared, RoaringBitmap overlapping) {
        SubcellSummer summer = new SubcellSummer(geometry);
        SeriesReader merged = new SeriesReader(snapshot);
        List<SeriesReader> files = new ArrayList<>();
        for (ShardFile file : snapshot.files()) {
            files.add(new SeriesReader(Snapshot.ofFiles(List.of(file), KeptDeletes.NONE)));
        }
        index.forEachKey(
                shared,
                (key, id) -> {
                    SeriesReader.Wanted wanted = overlapping.contains(id) ? ALL : cached(key);
                    SeriesHash hash = summer.hash(key);
                    for (SeriesReader file : files) {
                        file.startAll(id, List.of(), wanted, List.of());
                        summer.add(file, hash, sums::subtract);
                    }
                    merged.startAll(key, id, wanted);
                    summer.add(merged, hash, sums::add);
                });
    }

    /** From the first to the last row that caches have of a series. */
    private SeriesReader.Wanted cached(SeriesKey key) {
        long first = Long.MAX_VALUE;
        long last = Long.MIN_VALUE;
        for (Snapshot.Part part : snapshot.caches()) {
            CachedSeries held = part.held(key);
            if (held != null) {
                first = Math.min(first, held.minTime());
                last = Math.max(last, held.maxTime());
            }
        }
        return SeriesReader.Wanted.versions(first, last);
    }

    /** The series of each bucket. */
    RoaringBitmap[] ofBuckets() {
        return series(sums.bits(), prefix -> true);
    }

    /** The series of each bucket that may have something in those subcells of a window. */
    RoaringBitmap[] ofWindow(int window, SubcellSet some) {
        return series(some.bits(), prefix -> some.contains(window, prefix));
    }

    private RoaringBitmap[] series(int bits, IntPredicate wanted) {
        RoaringBitmap[] buckets = new RoaringBitmap[GridGeometry.BUCKETS];
        Arrays.setAll(buckets, bucket -> new RoaringBitmap());
        for (int file = 0; file < ofFiles.size(); file++) {
            FileSubcells subcells = ofFiles.get(file);
            BlockFile blocks = snapshot.files().get(file).file();
            for (int place = 0; place < subcells.seriesCount(); place++) {
                int prefix = subcells.prefix(place, bits);
                if (wanted.test(prefix)) {
                    buckets[SubcellSums.bucket(prefix, bits)].add(blocks.idAt(place));
                }
            }
        }
        SubcellSummer summer = new SubcellSummer(geometry);
        for (Snapshot.Part part : snapshot.caches()) {
            part.cache()
                    .forEachSeries(
                            series -> {
                                long hash = summer.hash(series.key()).high();
                                int prefix = (int) (hash >>> Long.SIZE - bits);
                                if (wanted.test(prefix)) {
                                    buckets[SubcellSums.bucket(prefix, bits)].add(series.id());
                                }
                            });
        }
        return buckets;
    }
}
