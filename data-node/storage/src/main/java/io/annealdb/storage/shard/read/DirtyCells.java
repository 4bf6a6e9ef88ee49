package io.annealdb.storage.shard.read;

import io.annealdb.points.Delete;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.storage.block.BlockCursor;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import org.roaringbitmap.RoaringBitmap;

/**
 * The cells where own sums may count a value that does not show: blocks of one series in two files
 * overlap in time, or deletes reach many series. For one thread at a time.
 */
final class DirtyCells {
    private static final int COUNT = GridGeometry.WINDOWS * GridGeometry.BUCKETS;

    /**
     * To correct a series it is read out of each file and once more merged: where more than one of
     * so many is to be, reading all of them costs less.
     */
    private static final int SHARED_PART = 4;

    private final GridGeometry geometry;
    private final SeriesIndex index;
    private final ItemHash hash;
    private final BitSet cells = new BitSet();

    DirtyCells(GridGeometry geometry, SeriesIndex index, ItemHash hash) {
        this.geometry = geometry;
        this.index = index;
        this.hash = hash;
    }

    /** Those that were marked since the last time. */
    BitSet take() {
        BitSet taken = (BitSet) cells.clone();
        cells.clear();
        return taken;
    }

    boolean isEmpty() {
        return cells.isEmpty();
    }

    void markAll() {
        cells.set(0, COUNT);
    }

    private void mark(int bucket, long from, long to) {
        int last = geometry.window(to);
        for (int window = geometry.window(from); window <= last; window++) {
            cells.set(CellReader.cell(window, bucket));
        }
    }

    void mark(CacheRuns rows, int bucket) {
        for (int row = 0; row < rows.rows(); row++) {
            mark(bucket, rows.time(row), rows.time(row));
        }
    }

    /**
     * Marks where blocks of one series lie over each other in two files.
     *
     * @param sums corrects these series in place of a mark, unless they are a large part of all
     */
    void markOverlaps(Snapshot snapshot, Supplier<SharedSums> sums) {
        RoaringBitmap shared = OverlappingSeries.of(snapshot);
        if (shared.isEmpty()) {
            return;
        }
        long series = snapshot.withoutCaches().ids().getLongCardinality();
        boolean few = shared.getLongCardinality() < series / SHARED_PART;
        index.forEachKey(
                shared, (key, id) -> markOverlaps(snapshot, key, id, few ? sums.get() : null));
    }

    private record Stretch(long from, long to, int file) {}

    private void markOverlaps(Snapshot snapshot, SeriesKey key, int id, SharedSums sums) {
        List<Stretch> stretches = new ArrayList<>();
        for (int file = 0; file < snapshot.files().size(); file++) {
            BlockCursor blocks = snapshot.files().get(file).file().blocksOf(id);
            for (int block = blocks.first(); block < blocks.end(); block++) {
                stretches.add(new Stretch(blocks.minTime(block), blocks.maxTime(block), file));
            }
        }
        stretches.sort(Comparator.comparingLong(Stretch::from));
        long[] lastOf = new long[snapshot.files().size()];
        boolean[] has = new boolean[lastOf.length];
        int bucket = -1;
        long first = Long.MAX_VALUE;
        long last = Long.MIN_VALUE;
        for (Stretch stretch : stretches) {
            for (int file = 0; file < lastOf.length; file++) {
                if (file != stretch.file() && has[file] && lastOf[file] >= stretch.from()) {
                    long until = Math.min(lastOf[file], stretch.to());
                    first = Math.min(first, stretch.from());
                    last = Math.max(last, until);
                    if (sums == null) {
                        bucket = bucket < 0 ? bucketOf(key) : bucket;
                        mark(bucket, stretch.from(), until);
                    }
                }
            }
            int own = stretch.file();
            lastOf[own] = has[own] ? Math.max(lastOf[own], stretch.to()) : stretch.to();
            has[own] = true;
        }
        if (sums != null && first <= last) {
            sums.mergeFiles(key, id, first, last);
        }
    }

    private int bucketOf(SeriesKey key) {
        return GridGeometry.bucket(hash.series(key));
    }

    /** Marks what a snapshot's deletes, from one on, may hide in its files. */
    void markHidden(Snapshot snapshot, int from) {
        for (ShardFile file : snapshot.files()) {
            for (int i = Math.max(from, file.entry().deletesApplied());
                    i < snapshot.kept().size();
                    i++) {
                markHidden(file.file(), snapshot.deletes().get(i));
            }
        }
    }

    private void markHidden(BlockFile file, Delete delete) {
        if (!file.summary().isReachedBy(delete)) {
            return;
        }
        RoaringBitmap held = file.ids(); // known to the index from here on
        RoaringBitmap hit = index.select(delete.series(), held);
        index.forEachKey(hit, (key, id) -> markHidden(file, delete, key, id));
    }

    private void markHidden(BlockFile file, Delete delete, SeriesKey key, int id) {
        int bucket = -1;
        BlockCursor blocks = file.blocksOf(id, delete.minTime(), delete.maxTime());
        for (int block = blocks.first(); block < blocks.end(); block++) {
            long from = Math.max(delete.minTime(), blocks.minTime(block));
            long to = Math.min(delete.maxTime(), blocks.maxTime(block));
            if (from <= to) {
                bucket = bucket < 0 ? bucketOf(key) : bucket;
                mark(bucket, from, to);
            }
        }
    }
}
