package io.annealdb.storage.shard.read;

import io.annealdb.points.RowPicker;
import io.annealdb.points.SeriesColumns;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.merge.ColumnArrays;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** The rows of some series of a snapshot, one series after another. For one thread at a time. */
final class SnapshotScan implements Iterator<SeriesColumns> {
    /**
     * Of so many rows in a row that a filter leaves out, the last is given all the same: so the
     * reader learns that the scan goes on, and can end it.
     */
    static final int LEFT_OUT_MAX = 65_536;

    /** Rows that a filter is given at once, at least. */
    private static final int FILTERED_MIN = 256;

    private final Iterator<Candidate> series;
    private final LanesByMeasurement lanesOf;
    private final ShardView.Scan scan;
    private final RowPicker picker; // null without a filter
    private final ProbedRows filtered; // the same
    private final long rowsMax;
    private final SeriesReader.Wanted wanted;
    private final SeriesPlaces places;
    private final SeriesReader reader;
    private final BlockEdges edges; // of scans that want one row of each series; else null
    private ShardProgress.Part progress; // null without one, and at the end
    private NeededRows needed; // null where each series has the scan's limit
    private Candidate current;
    private long limit; // of the current series
    private ScanLanes lanes;
    private SeriesColumns next;
    private long given; // rows of the current series
    private long leftOut; // by the filter, since a run was given

    SnapshotScan(
            Snapshot snapshot, Candidates series, LanesByMeasurement lanesOf, ShardView.Scan scan) {
        this.lanesOf = lanesOf;
        this.scan = scan;
        this.picker = scan.filter().map(ShardView.Filter::picker).orElse(null);
        this.rowsMax = scan.filteredRowsMax();
        this.places = SeriesPlaces.of(snapshot, series);
        this.reader =
                new SeriesReader(
                        snapshot,
                        true,
                        lanesOf.copy() ? ColumnArrays.usedAgain() : ColumnArrays.usedOnce(),
                        places);
        this.wanted = SeriesReader.Wanted.of(scan);
        this.filtered = picker == null ? null : new ProbedRows(snapshot, scan, reader, wanted);
        this.series = rowsMax == 1 ? series.iterator() : reader.readingAhead(series, wanted);
        this.edges =
                rowsMax == 1 && picker == null
                        ? new BlockEdges(snapshot, wanted, places, reader)
                        : null;
    }

    /** Has it report how far each series gets towards the limit; before the first row. */
    SnapshotScan reportingTo(ShardProgress.Part part) {
        progress = part;
        return this;
    }

    /** Has it give these rows alone; before the first. */
    void limitTo(NeededRows rows) {
        needed = rows;
    }

    @Override
    public boolean hasNext() {
        while (next == null) {
            SeriesColumns run = null;
            if (current != null && given < limit) {
                run =
                        picker == null
                                ? lanes.next(current.key(), reader, scan.ascending(), limit - given)
                                : filtered.next(Math.max(limit - given, FILTERED_MIN));
            }
            if (run != null) {
                take(run);
            } else if (!startNext()) {
                return false;
            }
        }
        return true;
    }

    private void take(SeriesColumns run) {
        SeriesColumns picked = picker == null ? run.first(limit - given) : picker.pick(run);
        given += picker == null ? run.size() : picker.countToLimit(picked);
        leftOut += run.size();
        if (filtered != null) {
            leftOut += filtered.takeLeftOut();
            filtered.picked(run, picked.size() > 0);
        }
        if (picked.size() > 0 || leftOut >= LEFT_OUT_MAX) {
            next = picked.size() > 0 ? picked : run.rows(new int[] {run.size() - 1}, 1);
            leftOut = 0;
        }
    }

    private boolean startNext() {
        if (progress != null && given >= rowsMax) {
            progress.answered(current.id());
        } else if (progress != null && given > 0 && rowsMax != Long.MAX_VALUE) {
            progress.partlyAnswered(current.id(), given);
        }
        given = 0;
        while (series.hasNext()) {
            reader.step();
            current = series.next();
            places.find(current.id());
            lanes = lanesOf.of(current.key());
            limit = needed == null ? rowsMax : needed.of(current.id());
            if (limit > 0 && !lanes.isEmpty()) {
                if (filtered != null) {
                    filtered.start(current, lanes);
                } else if (edges == null || !takeEdge()) {
                    lanes.skipCounted(reader);
                    reader.start(
                            lanes.lanes,
                            current.key(),
                            current.id(),
                            wanted,
                            lanes.ranges.leavingOut());
                }
                return true;
            }
        }
        current = null;
        if (progress != null) {
            progress.finish();
            progress = null;
        }
        return false;
    }

    /** The first row wanted, where it is found without a look at the others. */
    private boolean takeEdge() {
        next = edges.first(current, lanes);
        given = next == null ? 0 : 1;
        return next != null;
    }

    @Override
    public SeriesColumns next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        SeriesColumns taken = next;
        next = null;
        return taken;
    }
}
