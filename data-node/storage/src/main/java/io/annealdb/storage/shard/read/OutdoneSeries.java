package io.annealdb.storage.shard.read;

import io.annealdb.points.RowSink;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.shard.state.Snapshot;

/**
 * Finds series that cannot have the first or the last point of their group, without decoding their
 * values. For one scan and thread.
 */
final class OutdoneSeries {
    private final RowSink sink;
    private final SeriesReader.Wanted fromEdge;
    private final SeriesBounds bounds;
    private final RowTimes times;

    /**
     * @param fromEdge the scan's time, beginning at the sink's edge
     */
    OutdoneSeries(
            Snapshot snapshot,
            ShardView.Scan scan,
            SeriesPlaces places,
            SeriesReader.Wanted fromEdge,
            RowSink sink) {
        this.sink = sink;
        this.fromEdge = fromEdge;
        this.bounds = new SeriesBounds(snapshot, places, fromEdge);
        this.times = new RowTimes(snapshot, scan);
    }

    /** As {@link RowSink#hasNearerRows}. */
    boolean has(Candidate series, ScanLanes lanes) {
        if (!bounds.find(series.id())) {
            return false;
        }
        long nearest = bounds.time();
        if (nearest == (fromEdge.ascending() ? fromEdge.from() : fromEdge.to())) {
            // The range cuts a block, so only its times say which row is the nearest.
            times.start(series, lanes, fromEdge);
            long[] first = times.next();
            nearest = first == null || first.length == 0 ? nearest : first[0];
        }
        return sink.hasNearerRows(series.key(), nearest);
    }
}
