package io.annealdb.repair.hop;

import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.SeriesSums;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.repair.message.Cell;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * From cells that differ to their series and values. Works through cells in batches and through
 * leaves in smaller ones, so that memory does not grow with the shard.
 *
 * <p>What it finds, it reports in order of cells, in each by series: equal differences make equal
 * chunks, however they were found, which a preview relies on. {@link Gaps} has another order.
 */
final class CellBatches {
    /**
     * Of a batch, unless one cell has more: the successor reads them within the deadline of one
     * call.
     */
    static final long BATCH_VALUES = 1 << 24;

    private final LeafReader reader;
    private final HopTalk talk;
    private final HopMeter meter;
    private final Findings findings;
    private final boolean exact;
    private final List<Delete> ownOnly;
    private final int salt;
    private final FoundSeries inOrder = new FoundSeries();

    // The batch: cells that are compared together, all in the same slices.
    private final List<SeriesExchange.CellSeries> batch = new ArrayList<>();
    private SliceSet slices = SliceSet.ALL;
    private SeriesExchange bySeries;
    private long batchSeries;
    private long batchValues;
    private long batchExpected;

    /** Values still to be sent, about, those of the batch included. */
    private long expected;

    /** The parameters are those of {@link ContentExchange}. */
    CellBatches(
            LeafReader reader,
            HopTalk talk,
            HopMeter meter,
            Findings findings,
            boolean exact,
            List<Delete> ownOnly,
            int salt) {
        this.reader = reader;
        this.talk = talk;
        this.meter = meter;
        this.findings = findings;
        this.exact = exact;
        this.ownOnly = ownOnly;
        this.salt = salt;
        this.bySeries = new SeriesExchange(talk, meter, inOrder, exact, salt);
    }

    /** About so many values are still to be sent; before the first cell. */
    void expectInAll(long values) {
        expected = values;
        meter.expectValues(expected);
    }

    /** So many of those are of the cell that was added last. */
    void expectOfLastCell(long values) {
        batchExpected += values;
        meter.expectValues(expected); // a sign of life: a batch may take long without a round trip
    }

    /** Ends the batch unless it can take so many series and values to be read, in these slices. */
    void makeRoom(long series, long values, SliceSet next) throws IOException {
        if (!next.equals(slices)) {
            compare();
            slices = next;
            // Slices have so few values that it would rather send all than compare them.
            bySeries =
                    new SeriesExchange(
                            talk.within(next), meter, inOrder, exact || !next.isAll(), salt);
        } else if (batchSeries > 0
                && (batchSeries + series > SeriesExchange.BATCH_SERIES
                        || batchValues + values > BATCH_VALUES)) {
            compare();
        }
    }

    /** Makes room for a cell, whose sums or series are added next. */
    void beginCell(long series, long values, SliceSet next) throws IOException {
        makeRoom(series, values, next);
        batchSeries += series;
        batchValues += values;
    }

    /** A cell whose series are to be compared by their sums. */
    void addSums(Cell cell, SeriesSums sums) {
        if (sums.size() > 0) {
            batch.add(new SeriesExchange.CellSeries(cell, sums));
        }
    }

    /** Those of the batch that were added by {@link #addSums}, ascending. */
    List<Cell> cellsWithSums() {
        return Each.map(batch, SeriesExchange.CellSeries::cell);
    }

    /** A series of which the successor has nothing in a cell. */
    void addMissing(Cell cell, SeriesKey series) {
        inOrder.missing(cell, series);
    }

    /** A series with values of writes that the successor is missing. */
    void addWritten(Cell cell, SeriesKey series, MissingWrites writes) {
        inOrder.written(cell, series, writes);
    }

    /** Compares all that was added, and reports what differs. */
    void compare() throws IOException {
        if (!batch.isEmpty()) {
            bySeries.compare(batch);
            batch.clear();
        }
        LeafExchange leaves =
                new LeafExchange(
                        reader.within(slices), talk.within(slices), findings, exact, ownOnly, salt);
        inOrder.handTo(leaves);
        leaves.finish();
        expected -= batchExpected;
        batchExpected = 0;
        batchSeries = 0;
        batchValues = 0;
        meter.expectValues(expected);
    }
}
