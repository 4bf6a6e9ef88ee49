package io.annealdb.storage.shard.read;

import com.google.common.collect.Iterators;
import io.annealdb.points.RowSink;
import io.annealdb.points.SeriesColumns;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.Iterator;
import java.util.concurrent.Semaphore;

/**
 * Some series of a snapshot, of which only the first rows of all together are needed.
 *
 * @param ofScan the series of all parts
 * @param heapLeft in bytes, for all scans of the node
 * @param progress null unless the scan has one
 */
record RankedPart(
        Snapshot snapshot,
        Candidates series,
        KeyedCandidates ofScan,
        LanesByMeasurement lanesOf,
        ShardView.Scan scan,
        Semaphore heapLeft,
        ShardProgress progress)
        implements ShardView.Part {
    /** Where this part of the series is needed, all its keys are walked once more. */
    private static final int WALKED_SHARE = 8;

    @Override
    public Iterator<SeriesColumns> rows() {
        if (!lanesOf.isOfOne()) {
            return Iterators.concat(new RankedMeasurements(this));
        }
        RankedScan.Result ranked =
                new RankedScan(this).rank(series.iterator(), SeriesPlaces.of(snapshot, series));
        Candidates read =
                ranked.needed()
                        .filter(needed -> needed.size() < series.size() / WALKED_SHARE)
                        .map(needed -> needed.among(ofScan))
                        .orElse(series);
        SnapshotScan rows = plainScan(read, ranked.narrowed());
        ranked.needed().ifPresent(rows::limitTo);
        if (progress == null) {
            return rows;
        }
        ShardProgress.Part part = progress.part();
        part.answered(ranked.groups().filled(series.numbers()));
        return rows.reportingTo(part);
    }

    /** Of some of its series, each up to the limit. */
    SnapshotScan plainScan(Candidates some, ShardView.Scan narrowed) {
        return new SnapshotScan(snapshot, some, lanesOf, narrowed);
    }

    @Override
    public boolean isOneSeries() {
        return series.size() == 1;
    }

    @Override
    public void read(RowSink sink) {
        new SnapshotPart(snapshot, series, lanesOf, scan, progress).read(sink);
    }
}
