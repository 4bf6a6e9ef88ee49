package io.annealdb.storage.shard.read;

import io.annealdb.points.RowSink;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesSummary;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.merge.ColumnArrays;
import io.annealdb.storage.merge.Run;
import io.annealdb.storage.merge.SeriesMerge;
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
        if (RankedScan.isWorthIt(scan, series)) {
            return RankedScan.rows(snapshot, series, lanesOf, scan);
        }
        SnapshotScan rows = new SnapshotScan(snapshot, series, lanesOf, scan);
        return progress == null ? rows : rows.reportingTo(progress.part());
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
        SeriesPlaces places = SeriesPlaces.of(snapshot, series);
        SeriesReader reader = new SeriesReader(snapshot, true, ColumnArrays.usedAgain(), places);
        SeriesReader.Wanted wanted = SeriesReader.Wanted.of(scan);
        BlockEdges edges = edges(sink.edge(), places, reader);
        Iterator<Candidate> all =
                edges == null ? PrefetchedSeries.of(snapshot, series, wanted) : series.iterator();
        while (all.hasNext()) {
            reader.step();
            Candidate each = all.next();
            places.find(each.id());
            ScanLanes lanes = lanesOf.of(each.key());
            if (!lanes.isEmpty()
                    && !takesOnly(each, lanes, reader, wanted, sink)
                    && !takesEdge(each, lanes, edges, sink)) {
                reader.start(
                        lanes.lanes, each.key(), each.id(), wanted, offering(sink, each, lanes));
                SeriesColumns rows =
                        lanes.next(each.key(), reader, wanted.ascending(), scan.rowsMax());
                while (rows != null) {
                    sink.take(rows);
                    rows = lanes.next(each.key(), reader, wanted.ascending(), scan.rowsMax());
                }
            }
            afterSeries.accept(lanes, each.id());
        }
    }

    /** Null if no edge is wanted. */
    private BlockEdges edges(RowSink.Edge edge, SeriesPlaces places, SeriesReader reader) {
        if (edge == RowSink.Edge.NONE) {
            return null;
        }
        boolean ascending = edge == RowSink.Edge.FIRST;
        return new BlockEdges(
                snapshot,
                new SeriesReader.Wanted(scan.minTime(), scan.maxTime(), ascending, false),
                places,
                reader);
    }

    private static boolean takesEdge(
            Candidate series, ScanLanes lanes, BlockEdges edges, RowSink sink) {
        if (edges == null) {
            return false;
        }
        SeriesColumns row = edges.first(series, lanes);
        row = row != null ? row : edges.read(series, lanes);
        return row != null && sink.takesEdge(row);
    }

    /** Whether all that a series has is one block, which the sink takes by its statistics. */
    private static boolean takesOnly(
            Candidate series,
            ScanLanes lanes,
            SeriesReader reader,
            SeriesReader.Wanted wanted,
            RowSink sink) {
        Run only = reader.only(lanes.lanes, series.key(), series.id(), wanted);
        SeriesSummary summary = only == null ? null : lanes.summary(series.key(), only);
        return summary != null && sink.takes(summary);
    }

    private static SeriesMerge.Shortcut offering(RowSink sink, Candidate series, ScanLanes lanes) {
        return run -> {
            SeriesSummary summary = lanes.summary(series.key(), run);
            return summary != null && sink.takes(summary);
        };
    }
}
