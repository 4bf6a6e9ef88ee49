package io.annealdb.storage.shard.read;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.merge.GridSum;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.BitSet;
import org.roaringbitmap.RoaringBitmap;

/** Sums some cells of a snapshot from what its blocks and caches show. For one thread. */
final class CellReader {
    private final GridGeometry geometry;
    private final SeriesIndex index;
    private final GridSum sum;

    CellReader(GridGeometry geometry, SeriesIndex index) {
        this.geometry = geometry;
        this.index = index;
        this.sum = new GridSum(geometry);
    }

    /**
     * @param cells by window and bucket, as {@link #cell} numbers them
     */
    DigestGrid read(Snapshot snapshot, BitSet cells) {
        BitSet buckets = new BitSet();
        cells.stream().forEach(cell -> buckets.set(cell % GridGeometry.BUCKETS));
        DigestGrid read = new DigestGrid();
        SurvivingSeries series = SurvivingSeries.of(snapshot, index, seriesIn(snapshot, cells));
        SeriesReader reader = new SeriesReader(series.snapshot());
        index.catalog()
                .forEachToRead(
                        series.ids(),
                        (key, id) -> {
                            SeriesHash hash = sum.hash().series(key);
                            if (buckets.get(GridGeometry.bucket(hash))) {
                                readWindows(reader, key, id, hash, cells, read);
                            }
                        });
        return read;
    }

    /** Those that may have a row in the windows of some cells. */
    private RoaringBitmap seriesIn(Snapshot snapshot, BitSet cells) {
        BitSet windows = new BitSet();
        cells.stream().forEach(cell -> windows.set(cell / GridGeometry.BUCKETS));
        RoaringBitmap all = snapshot.ids();
        RoaringBitmap found = new RoaringBitmap();
        for (int first = windows.nextSetBit(0); first >= 0; ) {
            int end = windows.nextClearBit(first);
            found.or(
                    snapshot.idsBetween(
                            all, geometry.windowStart(first), geometry.windowLast(end - 1)));
            first = windows.nextSetBit(end);
        }
        return found;
    }

    static int cell(int window, int bucket) {
        return window * GridGeometry.BUCKETS + bucket;
    }

    /** Reads a series over each run of neighbouring windows of its bucket. */
    private void readWindows(
            SeriesReader reader,
            SeriesKey key,
            int id,
            SeriesHash hash,
            BitSet cells,
            DigestGrid into) {
        int bucket = GridGeometry.bucket(hash);
        for (int window = 0; window < GridGeometry.WINDOWS; window++) {
            if (!cells.get(cell(window, bucket))) {
                continue;
            }
            int last = window;
            while (last + 1 < GridGeometry.WINDOWS && cells.get(cell(last + 1, bucket))) {
                last++;
            }
            reader.startAll(
                    key,
                    id,
                    SeriesReader.Wanted.versions(
                            geometry.windowStart(window), geometry.windowLast(last)));
            while (reader.next()) {
                sum.add(into, hash, reader.rows());
            }
            window = last;
        }
    }
}
