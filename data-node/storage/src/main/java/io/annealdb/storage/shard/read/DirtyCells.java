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
import java.util.BitSet;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/**
 * The cells where own sums may count a value that does not show: many series have rows of one time
 * in two places, or deletes reach many series. For one thread at a time.
 */
final class DirtyCells {
    private static final int COUNT = GridGeometry.WINDOWS * GridGeometry.BUCKETS;

    /** So many series are in all buckets, and reading their keys would hold up flushes. */
    private static final int ALL_BUCKETS_MIN = 2_048;

    /** A smaller part of a file's series may live in few of its windows. */
    private static final int WALKED_SHARE = 8;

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

    void mark(int bucket, long from, long to) {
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

    /** Whether the cells of some rows are all marked. */
    boolean has(CacheRuns rows, int bucket) {
        for (int row = 0; row < rows.rows(); row++) {
            if (!cells.get(CellReader.cell(geometry.window(rows.time(row)), bucket))) {
                return false;
            }
        }
        return true;
    }

    void mark(BitSet more) {
        cells.or(more);
    }

    int bucketOf(SeriesKey key) {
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
        RoaringBitmap hit = DeletedSeries.in(List.of(file), delete, index);
        if (hit.getCardinality() < Math.max(ALL_BUCKETS_MIN, file.seriesCount() / WALKED_SHARE)) {
            index.catalog().forEachToRead(hit, (key, id) -> markHidden(file, delete, key, id));
        } else {
            int first = geometry.window(Math.max(delete.minTime(), file.summary().minTime()));
            int last = geometry.window(Math.min(delete.maxTime(), file.summary().maxTime()));
            for (int window = first; window <= last; window++) {
                cells.set(CellReader.cell(window, 0), CellReader.cell(window + 1, 0));
            }
        }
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
