package io.annealdb.storage.shard.read;

import com.google.common.collect.Range;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.merge.GridSum;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.BitSet;
import org.roaringbitmap.RoaringBitmap;

/**
 * What the footers of a snapshot's files count too much, where two have a row of one series and
 * time.
 *
 * @param correction to be added to their sums
 * @param dirty cells to be read instead, as {@link CellReader#cell} numbers them
 */
record FileOverlaps(DigestGrid correction, BitSet dirty) {

    /**
     * To correct a series it is read out of each file and once more merged: where more than one of
     * so many is to be, reading all of them costs less.
     */
    private static final int SHARED_PART = 4;

    static FileOverlaps read(Snapshot snapshot, GridGeometry geometry, SeriesIndex index) {
        DigestGrid correction = new DigestGrid();
        RoaringBitmap series = OverlappingSeries.of(snapshot);
        if (series.isEmpty()) {
            return new FileOverlaps(correction, new BitSet());
        }
        boolean few =
                series.getLongCardinality()
                        < snapshot.withoutCaches().ids().getLongCardinality() / SHARED_PART;
        GridSum sum = new GridSum(geometry);
        SharedSums shared = new SharedSums(snapshot, sum);
        DirtyCells dirty = new DirtyCells(geometry, index, sum.hash());
        TimeCollisions collisions = new TimeCollisions(snapshot);
        index.forEachKey(
                series,
                (key, id) -> {
                    for (Range<Long> times : collisions.inFiles(id).asRanges()) {
                        if (few) {
                            shared.mergeFiles(
                                    key, id, times.lowerEndpoint(), times.upperEndpoint());
                        } else {
                            dirty.mark(
                                    dirty.bucketOf(key),
                                    times.lowerEndpoint(),
                                    times.upperEndpoint());
                        }
                    }
                });
        shared.correct(correction);
        return new FileOverlaps(correction, dirty.take());
    }
}
