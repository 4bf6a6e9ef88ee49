package io.annealdb.storage.shard.read;

import io.annealdb.points.RowPicker;
import io.annealdb.points.SeriesColumns;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.shard.state.Snapshot;

/**
 * The rows of a scan with a filter, series by series. Where most runs have no row that meets it,
 * the fields that it tests are read first, and other strings only in the times of such rows. For
 * one thread.
 */
final class ProbedRows {
    /** Runs with rows outweigh so many later ones without, at most, and the other way round. */
    private static final int BALANCE_MAX = 8;

    private final Snapshot snapshot;
    private final ShardView.Scan scan;
    private final RowPicker picker;
    private final SeriesReader reader;
    private final SeriesReader.Wanted whole;
    private RowTimes probe; // null until it is needed

    /** Runs without a row that meets the filter, less those with one. */
    private int balance;

    private Candidate series;
    private ScanLanes lanes;
    private boolean hasUntestedTexts; // in those lanes
    private boolean probing; // the rest of the series
    private boolean reading; // whether the reader may have rows
    private long reported; // of the rows that the probe has left out

    /**
     * @param whole the scan's time, for which the reader may have collected cached rows ahead
     */
    ProbedRows(
            Snapshot snapshot,
            ShardView.Scan scan,
            SeriesReader reader,
            SeriesReader.Wanted whole) {
        this.whole = whole;
        this.snapshot = snapshot;
        this.scan = scan;
        this.picker = scan.filter().orElseThrow().picker();
        this.reader = reader;
    }

    /** Begins a series. */
    void start(Candidate next, ScanLanes ofSeries) {
        series = next;
        if (lanes != ofSeries) {
            lanes = ofSeries;
            hasUntestedTexts = lanes.hasTexts(field -> !picker.tests(field));
        }
        probing = false;
        if (paysToProbe()) {
            probe(scan.minTime(), scan.maxTime());
        } else {
            read(whole);
        }
    }

    private boolean paysToProbe() {
        return hasUntestedTexts && balance > 0;
    }

    private void probe(long from, long to) {
        probe = probe == null ? new RowTimes(snapshot, scan) : probe;
        probe.start(series, lanes, new SeriesReader.Wanted(from, to, scan.ascending(), false));
        probing = true;
        reading = false;
    }

    private void read(long one, long other) {
        read(
                new SeriesReader.Wanted(
                        Math.min(one, other), Math.max(one, other), scan.ascending(), false));
    }

    private void read(SeriesReader.Wanted wanted) {
        lanes.skipCounted(reader);
        reader.start(
                lanes.lanes,
                series.key(),
                series.id(),
                wanted,
                lanes.leavingOut(series.key(), picker));
        reading = true;
    }

    /**
     * The next run, among whose rows the filter has yet to pick; null at the end of the series.
     * After {@link SnapshotScan#LEFT_OUT_MAX} rows without one, the last of these is given.
     *
     * @param rowsMax after which no more are needed
     */
    SeriesColumns next(long rowsMax) {
        while (true) {
            SeriesColumns run =
                    reading ? lanes.next(series.key(), reader, scan.ascending(), rowsMax) : null;
            if (run != null || !probing) {
                return run;
            }
            reading = false;
            long[] times = probe.next();
            if (times == null) {
                return null;
            }
            count(times.length > 0);
            if (times.length > 0) {
                read(times[0], times[times.length - 1]);
            } else if (probe.leftOut() - reported >= SnapshotScan.LEFT_OUT_MAX) {
                read(probe.lastTime(), probe.lastTime());
            }
        }
    }

    /** How many rows were passed over since the last call. */
    long takeLeftOut() {
        long before = reported;
        reported = probe == null ? 0 : probe.leftOut();
        return reported - before;
    }

    /** Takes note of whether the filter has picked a row of the run that was given last. */
    void picked(SeriesColumns run, boolean any) {
        if (probing) {
            return;
        }
        count(any);
        long last = run.times()[run.size() - 1];
        if (paysToProbe() && scan.ascending() && last < scan.maxTime()) {
            probe(last + 1, scan.maxTime());
        } else if (paysToProbe() && !scan.ascending() && last > scan.minTime()) {
            probe(scan.minTime(), last - 1);
        }
    }

    private void count(boolean hit) {
        balance = hit ? Math.max(balance - 1, -BALANCE_MAX) : Math.min(balance + 1, BALANCE_MAX);
    }
}
