package io.annealdb.storage.shard.read;

import io.annealdb.points.RowSink;
import io.annealdb.points.SeriesColumns;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.Iterator;
import java.util.function.ObjIntConsumer;

/** Some series of a snapshot: blocks are offered by their statistics before they are decoded. */
final class SnapshotPart implements ShardView.Part {
    private final Snapshot snapshot;
    private final Candidates series;
    private final LanesByMeasurement lanesOf;
    private final ShardView.Scan scan;
    private final ShardProgress progress; // null unless the scan has one

    SnapshotPart(
            Snapshot snapshot,
            Candidates series,
            LanesByMeasurement lanesOf,
            ShardView.Scan scan,
            ShardProgress progress) {
        this.progress = progress;
        this.snapshot = snapshot;
        this.series = series;
        this.lanesOf = lanesOf;
        this.scan = scan;
    }

    @Override
    public Iterator<SeriesColumns> rows() {
        SnapshotScan rows = new SnapshotScan(snapshot, series, lanesOf, scan);
        return progress == null ? rows : rows.reportingTo(progress.part());
    }

    @Override
    public boolean isOneSeries() {
        return series.size() == 1;
    }

    @Override
    public void read(RowSink sink) {
        if (progress == null) {
            read(sink, (lanes, id) -> {});
            return;
        }
        ShardProgress.Part part = progress.part();
        FieldsTaken taken = new FieldsTaken(sink, scan.fields().size());
        read(
                taken,
                (lanes, id) -> {
                    if (taken.endSeries(lanes)) {
                        part.answered(id);
                    }
                });
        part.finish();
    }

    /**
     * @param afterSeries takes the lanes and the number of each series that was read
     */
    private void read(RowSink sink, ObjIntConsumer<ScanLanes> afterSeries) {
        SinkReader reader = new SinkReader(snapshot, series, scan, sink);
        Iterator<Candidate> all = reader.iterate(series);
        while (all.hasNext()) {
            Candidate each = all.next();
            ScanLanes lanes = lanesOf.of(each.key());
            reader.read(each, lanes);
            afterSeries.accept(lanes, each.id());
        }
    }
}
