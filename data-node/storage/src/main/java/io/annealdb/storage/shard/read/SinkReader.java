package io.annealdb.storage.shard.read;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import io.annealdb.points.Delete;
import io.annealdb.points.RowSink;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesSummary;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.merge.ColumnArrays;
import io.annealdb.storage.merge.EdgeRuns;
import io.annealdb.storage.merge.IndependentRuns;
import io.annealdb.storage.merge.Run;
import io.annealdb.storage.merge.SeriesMerge.Shortcut;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/**
 * Reads series into a {@link RowSink}, each in the cheapest way that the sink takes: by the
 * statistics of its only block, by the row at its edge, or run by run. For one scan and thread.
 */
final class SinkReader {
    private final Snapshot snapshot;
    private final RowSink sink;
    private final RowSink.Edge edge;
    private final RowSink.Order order;
    private final long rowsMax;
    private final SeriesReader.Wanted wanted;
    private final SeriesPlaces places;
    private final SeriesReader reader;
    private final BlockEdges edges; // null if no edge is wanted
    private final Supplier<OutdoneSeries> outdone;

    SinkReader(Snapshot snapshot, Candidates series, ShardView.Scan scan, RowSink sink) {
        this.snapshot = snapshot;
        this.sink = sink;
        this.edge = sink.edge();
        this.order = sink.order();
        this.rowsMax = scan.rowsMax();
        this.wanted = SeriesReader.Wanted.of(scan);
        this.places = SeriesPlaces.of(snapshot, series);
        this.reader = new SeriesReader(snapshot, true, ColumnArrays.usedAgain(), places);
        SeriesReader.Wanted fromEdge =
                new SeriesReader.Wanted(
                        scan.minTime(), scan.maxTime(), edge == RowSink.Edge.FIRST, false);
        this.edges =
                edge == RowSink.Edge.NONE
                        ? null
                        : new BlockEdges(snapshot, fromEdge, places, reader);
        this.outdone =
                Suppliers.memoize(() -> new OutdoneSeries(snapshot, scan, places, fromEdge, sink));
    }

    /** In the order in which they are to be read. */
    Iterator<Candidate> iterate(Candidates series) {
        return edges == null ? reader.readingAhead(series, wanted) : series.iterator();
    }

    void read(Candidate series, ScanLanes lanes) {
        reader.step();
        places.find(series.id());
        if (lanes.isEmpty()) {
            return;
        }
        Run only = reader.only(lanes.lanes, series.key(), series.id(), wanted);
        if (only != null && takesSummary(series, lanes, only, true) || takesEdge(series, lanes)) {
            return;
        }
        if (only == null) {
            readRuns(series, lanes);
        } else {
            merge(series, lanes, Lists.newArrayList(only), List.of(), Shortcut.NONE);
        }
    }

    private boolean takesSummary(Candidate series, ScanLanes lanes, Run run, boolean earliest) {
        if (!sink.mayTake(run.minTime(), run.maxTime())) {
            return false;
        }
        SeriesSummary summary = lanes.summary(series.key(), run, earliest);
        return summary != null && sink.takes(summary);
    }

    private boolean takesEdge(Candidate series, ScanLanes lanes) {
        if (edges == null) {
            return false;
        }
        SeriesColumns row = edges.first(series, lanes);
        if (row == null && isOutdone(series, lanes)) {
            return true;
        }
        row = row != null ? row : edges.read(series, lanes);
        return row != null && sink.takesEdge(row);
    }

    /** Asked only where strings are to be decoded: numbers cost hardly more than the question. */
    private boolean isOutdone(Candidate series, ScanLanes lanes) {
        return lanes.hasTexts() && outdone.get().has(series, lanes);
    }

    private void readRuns(Candidate series, ScanLanes lanes) {
        List<Delete> deletes =
                snapshot.deletesFor(series.key(), series.id(), wanted.from(), wanted.to());
        List<Run> runs = reader.runs(lanes.lanes, series.id(), wanted);
        long earliest = earliestTime(runs);
        Shortcut summaries = run -> takesSummary(series, lanes, run, run.minTime() == earliest);
        boolean wholeRows = order == RowSink.Order.ROWS || lanes.casts();
        if (edge != RowSink.Edge.NONE) {
            boolean first = edge == RowSink.Edge.FIRST;
            EdgeRuns atEdge =
                    new EdgeRuns(
                            runs,
                            lanes.lanes.length,
                            deletes,
                            first,
                            first ? wanted.from() : wanted.to());
            if (wholeRows) {
                atEdge.keepRows();
            } else {
                atEdge.keepValues();
            }
        }
        if (wholeRows || runs.size() < 2) {
            merge(series, lanes, runs, deletes, summaries);
            return;
        }
        boolean inOrder = order == RowSink.Order.FIELDS;
        List<IndependentRuns.Part> parts =
                IndependentRuns.split(
                        runs,
                        lanes.lanes.length,
                        inOrder,
                        run ->
                                run.isWhole(wanted.from(), wanted.to(), deletes)
                                        && summaries.takes(run));
        for (IndependentRuns.Part part : wanted.ascending() ? parts : Lists.reverse(parts)) {
            // Statistics would round a sum of floats otherwise than merged rows do.
            boolean needsRows = inOrder && part.overlapsOthers();
            merge(series, lanes, part.runs(), deletes, needsRows ? Shortcut.NONE : summaries);
        }
    }

    private void merge(
            Candidate series,
            ScanLanes lanes,
            List<Run> runs,
            List<Delete> deletes,
            Shortcut summaries) {
        lanes.skipCounted(reader);
        reader.start(lanes.lanes, runs, deletes, wanted, summaries);
        Collections.fill(runs, null); // or all that is decoded of them would stay on the heap
        SeriesColumns rows = lanes.next(series.key(), reader, wanted.ascending(), rowsMax);
        while (rows != null) {
            sink.take(rows);
            rows = lanes.next(series.key(), reader, wanted.ascending(), rowsMax);
        }
    }

    private static long earliestTime(List<Run> runs) {
        long earliest = Long.MAX_VALUE;
        for (int i = 0; i < runs.size(); i++) {
            earliest = Math.min(earliest, runs.get(i).minTime());
        }
        return earliest;
    }
}
