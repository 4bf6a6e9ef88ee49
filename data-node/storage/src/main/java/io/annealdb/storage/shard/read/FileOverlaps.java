package io.annealdb.storage.shard.read;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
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

    /** Series with fewer values cost no less to correct for a brief time than to read. */
    private static final int DEEP_VALUES_MIN = 256;

    /**
     * @param flushesWait whether the digest's lock is held: cells are read without it
     */
    static FileOverlaps read(
            Snapshot snapshot, GridGeometry geometry, SeriesIndex index, boolean flushesWait) {
        DigestGrid correction = new DigestGrid();
        RoaringBitmap series = OverlappingSeries.of(snapshot);
        if (series.isEmpty()) {
            return new FileOverlaps(correction, new BitSet());
        }
        long held = snapshot.withoutCaches().ids().getLongCardinality();
        boolean few = series.getLongCardinality() < held / SHARED_PART;
        long values =
                snapshot.files().stream().mapToLong(each -> each.file().summary().values()).sum();
        boolean deep = !flushesWait && values >= DEEP_VALUES_MIN * held;
        GridSum sum = new GridSum(geometry);
        SharedSums shared = new SharedSums(snapshot, sum);
        DirtyCells dirty = new DirtyCells(geometry, index, sum.hash());
        TimeCollisions collisions = new TimeCollisions(snapshot);
        index.catalog()
                .forEachToRead(
                        series,
                        (key, id) -> {
                            RangeSet<Long> all = collisions.inFiles(id);
                            boolean bySeries = few || deep && areBrief(all, geometry);
                            for (Range<Long> times : all.asRanges()) {
                                if (bySeries) {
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

    /** Whether they are together, as where agents have repeated a write. */
    private static boolean areBrief(RangeSet<Long> times, GridGeometry geometry) {
        long nanos =
                times.asRanges().stream()
                        .mapToLong(range -> range.upperEndpoint() - range.lowerEndpoint())
                        .sum();
        return SharedSums.isBrief(geometry, nanos);
    }
}
