package io.annealdb.storage.shard.read;

import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.BitSet;
import org.roaringbitmap.RoaringBitmap;

/**
 * What {@link RunningSums} leaves to be read from a snapshot, without the digest's lock.
 *
 * @param cells emptied in the sums, as {@link CellReader#cell} numbers them
 * @param deleted series of which new deletes may hide rows of files
 * @param deletesCounted how many of the snapshot's deletes are not new
 */
record PendingReads(BitSet cells, RoaringBitmap deleted, int deletesCounted) {

    /** To find a series and fetch its block costs as much as summing so many values, at least. */
    private static final long VALUES_A_SEEK = 1_024;

    /** What is to be added to the sums. */
    record Correction(DigestGrid grid, long valuesRead) {}

    boolean isEmpty() {
        return cells.isEmpty() && deleted.isEmpty();
    }

    Correction read(Snapshot snapshot, GridGeometry geometry, SeriesIndex index) {
        DigestGrid grid = new DigestGrid();
        long values = 0;
        if (!deleted.isEmpty()) {
            HiddenSums hidden = new HiddenSums(snapshot, deletesCounted, geometry);
            hidden.addFiles(deleted, index);
            hidden.correct(grid);
            values += Math.max(hidden.valuesRead(), VALUES_A_SEEK * deleted.getLongCardinality());
        }
        if (!cells.isEmpty()) {
            emptyCells(grid);
            DigestGrid read = new CellReader(geometry, index).read(snapshot, cells);
            grid.add(read);
            values += read.total().values();
        }
        return new Correction(grid, values);
    }

    void emptyCells(DigestGrid grid) {
        for (int cell = cells.nextSetBit(0); cell >= 0; cell = cells.nextSetBit(cell + 1)) {
            grid.set(cell / GridGeometry.BUCKETS, cell % GridGeometry.BUCKETS, CellDigest.EMPTY);
        }
    }
}
