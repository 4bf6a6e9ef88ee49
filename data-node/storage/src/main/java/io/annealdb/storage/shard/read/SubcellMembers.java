package io.annealdb.storage.shard.read;

import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.points.digest.SubcellSums;
import io.annealdb.storage.block.BlockCursor;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.FileSubcells;
import io.annealdb.storage.block.SeriesFinder;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.BitSet;
import java.util.List;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds the series of a snapshot's buckets and subcells without reading a key of its files: by the
 * prefixes of their hashes. For one thread.
 */
final class SubcellMembers {
    private final Snapshot snapshot;
    private final GridGeometry geometry;
    private final List<FileSubcells> ofFiles;
    private final SubcellSet wanted;
    private final SubcellSummer summer;

    /**
     * By file, the places of the series that live in a window in which their prefix is wanted; null
     * until needed.
     */
    private final BitSet[] candidates;

    /**
     * @param ofFiles in the order of the snapshot's files
     * @param wanted cut no finer than these
     */
    SubcellMembers(
            Snapshot snapshot,
            GridGeometry geometry,
            List<FileSubcells> ofFiles,
            SubcellSet wanted) {
        this.snapshot = snapshot;
        this.geometry = geometry;
        this.ofFiles = ofFiles;
        this.wanted = wanted;
        this.summer = new SubcellSummer(geometry);
        this.candidates = new BitSet[ofFiles.size()];
    }

    /** Adds each of some series to the bitmap of its bucket, if the snapshot has it. */
    void sortIntoBuckets(RoaringBitmap series, RoaringBitmap[] buckets) {
        RoaringBitmap left = series.clone();
        for (int file = 0; file < ofFiles.size(); file++) {
            BlockFile blocks = snapshot.files().get(file).file();
            SeriesFinder finder = blocks.finder();
            for (IntIterator ids = RoaringBitmap.and(left, blocks.ids()).getIntIterator();
                    ids.hasNext(); ) {
                int id = ids.next();
                buckets[ofFiles.get(file).prefix(finder.place(id), GridGeometry.BUCKET_BITS)].add(
                        id);
            }
            left.andNot(blocks.ids());
        }
        for (Snapshot.Part part : snapshot.caches()) {
            for (IntIterator ids = left.getIntIterator(); ids.hasNext(); ) {
                CachedSeries held = part.held(ids.next());
                if (held != null) {
                    buckets[GridGeometry.bucket(summer.hash(held.key()))].add(held.id());
                }
            }
        }
    }

    /** By bucket, the series of the wanted subcells of a window that may have a row in it. */
    RoaringBitmap[] ofWindow(int window) {
        RoaringBitmap[] buckets = CellMembers.emptyBuckets();
        for (int file = 0; file < ofFiles.size(); file++) {
            addOfFile(file, window, buckets);
        }
        for (Snapshot.Part part : snapshot.caches()) {
            part.cache().forEachSeries(series -> addCached(series, window, buckets));
        }
        return buckets;
    }

    private void addOfFile(int file, int window, RoaringBitmap[] buckets) {
        BlockFile blocks = snapshot.files().get(file).file();
        long from = geometry.windowStart(window);
        long to = geometry.windowLast(window);
        if (!blocks.summary().overlaps(from, to)) {
            return;
        }
        FileSubcells subcells = ofFiles.get(file);
        BlockCursor index = new BlockCursor(blocks);
        SeriesFinder finder = blocks.finder();
        BitSet places = candidatesOf(file);
        for (int place = places.nextSetBit(0); place >= 0; place = places.nextSetBit(place + 1)) {
            int prefix = subcells.prefix(place, wanted.bits());
            if (wanted.contains(window, prefix) && index.mayHaveRow(place, from, to)) {
                buckets[SubcellSums.bucket(prefix, wanted.bits())].add(finder.idAt(place));
            }
        }
    }

    private BitSet candidatesOf(int file) {
        if (candidates[file] == null) {
            FileSubcells subcells = ofFiles.get(file);
            BitSet prefixes = wanted.prefixes();
            BlockCursor index = new BlockCursor(snapshot.files().get(file).file());
            candidates[file] = new BitSet(subcells.seriesCount());
            for (int place = 0; place < subcells.seriesCount(); place++) {
                int prefix = subcells.prefix(place, wanted.bits());
                if (prefixes.get(prefix)
                        && isWanted(prefix, index.select(place, Long.MIN_VALUE, Long.MAX_VALUE))) {
                    candidates[file].set(place);
                }
            }
        }
        return candidates[file];
    }

    private boolean isWanted(int prefix, BlockCursor blocks) {
        int last = geometry.window(blocks.newest());
        for (int window = geometry.window(blocks.oldest()); window <= last; window++) {
            if (wanted.contains(window, prefix)) {
                return true;
            }
        }
        return false;
    }

    private void addCached(CachedSeries series, int window, RoaringBitmap[] buckets) {
        if (series.minTime() <= geometry.windowLast(window)
                && geometry.windowStart(window) <= series.maxTime()) {
            int prefix = (int) (summer.hash(series.key()).high() >>> Long.SIZE - wanted.bits());
            if (wanted.contains(window, prefix)) {
                buckets[SubcellSums.bucket(prefix, wanted.bits())].add(series.id());
            }
        }
    }
}
