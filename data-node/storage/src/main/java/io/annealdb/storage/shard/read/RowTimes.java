package io.annealdb.storage.shard.read;

import io.annealdb.points.FieldRange;
import io.annealdb.points.RowPicker;
import io.annealdb.points.SeriesColumns;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.merge.Run;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.Arrays;

/**
 * The times of the rows that count to the limit of a scan, series by series. Of values it decodes
 * only those that a filter tests. For one thread.
 */
final class RowTimes {
    private final ShardView.Scan scan;
    private final RowPicker picker; // null without a filter
    private final SeriesReader reader;
    private Candidate series;
    private ScanLanes lanes;
    private boolean ascending;
    private long leftOut;
    private long lastTime;

    RowTimes(Snapshot snapshot, ShardView.Scan scan) {
        this.scan = scan;
        this.picker = scan.filter().map(ShardView.Filter::picker).orElse(null);
        this.reader = new SeriesReader(snapshot);
    }

    /** As {@link SeriesReader#step}. */
    void step() {
        reader.step();
    }

    /** Begins a series. */
    void start(Candidate next, ScanLanes ofSeries, SeriesReader.Wanted wanted) {
        series = next;
        ascending = wanted.ascending();
        if (lanes != ofSeries) {
            lanes = ofSeries;
            reader.skipValues(lanes.typesOf(field -> !isTested(field)));
        }
        reader.start(
                lanes.lanes,
                series.key(),
                series.id(),
                wanted,
                lanes.leavingOut(series.key(), picker));
    }

    private boolean isTested(String field) {
        return picker != null && picker.tests(field)
                || scan.ranges().stream().map(FieldRange::field).anyMatch(field::equals);
    }

    /** The next of the series, perhaps none; null at its end. Valid until the next call. */
    long[] next() {
        if (picker == null && scan.ranges().isEmpty()) {
            return nextOfAll();
        }
        SeriesColumns run = lanes.next(series.key(), reader, ascending, scan.rowsMax());
        if (run == null) {
            return null;
        }
        SeriesColumns picked = picker == null ? run : picker.pick(run);
        leftOut += run.size() - picked.size();
        lastTime = run.times()[run.size() - 1];
        return picked.times();
    }

    private long[] nextOfAll() {
        reader.step();
        Run alone = reader.nextAlone(false);
        if (alone != null) {
            return alone.times(ascending);
        }
        return reader.next(scan.rowsMax())
                ? Arrays.copyOf(reader.rows().times(), reader.rows().size())
                : null;
    }

    /** Of the last row that the filter has looked at. */
    long lastTime() {
        return lastTime;
    }

    /** How many rows the filter has left out, of all series. */
    long leftOut() {
        return leftOut;
    }
}
