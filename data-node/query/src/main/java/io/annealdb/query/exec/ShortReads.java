package io.annealdb.query.exec;

import io.annealdb.points.RowSink;
import io.annealdb.points.ScanCost;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.ShardContent;
import io.annealdb.query.Holding;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Reads a shard at once if there is little to read, so that the result needs no stream. */
final class ShortReads {
    private static final int SERIES_MAX = 256;

    /** A scan of no more rows of each series ends early, however many blocks there are. */
    private static final int LIMIT_MAX = 100;

    private static final int SCAN_BLOCKS_MAX = 32;
    private static final int SCAN_CACHED_ROWS_MAX = 10_000;
    private static final int SCAN_BYTES_MAX = 512 << 10;

    private static final int TOTALS_BLOCKS_MAX = 128;
    private static final int TOTALS_CACHED_ROWS_MAX = 100_000;

    /** Columns of blocks that a shard with more blocks may decode: as 128 blocks of ten fields. */
    private static final int TOTALS_COLUMNS_MAX = 1_280;

    /** The statistics of so many blocks cost as much as decoding one. */
    private static final int STATISTICS_A_BLOCK = 8;

    private ShortReads() {}

    /** Empty if they are many. */
    static Optional<List<SeriesColumns>> rows(
            ShardContent copy, ShardContent.Scan scan, Allowance allowance) {
        if (!allowance.isLeftFor(copy)
                || !copy.hasAtMost(scan.series(), scan.minTime(), scan.maxTime(), SERIES_MAX)) {
            return Optional.empty();
        }
        if (scan.rowsMax() > LIMIT_MAX) {
            ScanCost cost = copy.cost(scan.series(), scan.minTime(), scan.maxTime());
            if (!isWithin(cost, SCAN_BLOCKS_MAX, SCAN_CACHED_ROWS_MAX) && !endsEarly(scan, cost)) {
                return Optional.empty();
            }
            if (cost.series() == 0) {
                return Optional.of(List.of());
            }
        }
        List<SeriesColumns> rows = new ArrayList<>();
        long bytes = 0;
        for (ShardContent.Part part : copy.parts(scan, 1)) {
            Iterator<SeriesColumns> runs = part.rows();
            while (bytes <= SCAN_BYTES_MAX && runs.hasNext()) {
                SeriesColumns run = runs.next();
                bytes += run.heapBytes();
                rows.add(run);
            }
        }
        allowance.take(bytes); // also if they are dropped: it bounds the work that is wasted
        return bytes <= SCAN_BYTES_MAX ? Optional.of(rows) : Optional.empty();
    }

    /** Whether its limit leaves no more rows than an answer may have. */
    private static boolean endsEarly(ShardContent.Scan scan, ScanCost cost) {
        long limited =
                scan.ranking().isPresent() && scan.series().onlyMeasurement().isPresent()
                        ? 1
                        : cost.series();
        long rowBytes = Long.BYTES * (1L + scan.fields().size());
        return scan.rowsMax() <= SCAN_BYTES_MAX / rowBytes / Math.max(1, limited);
    }

    /** Empty if there is much to read. */
    static Optional<GroupTotals> totals(
            ShardContent copy, Question.Totals question, Allowance allowance, Holding holding) {
        Aggregation what = question.what();
        if (!allowance.isLeftFor(copy)
                || !copy.hasAtMost(
                        question.series(), what.firstTime(), what.lastTime(), SERIES_MAX)) {
            return Optional.empty();
        }

        ScanCost cost = copy.cost(question.series(), what.firstTime(), what.lastTime());
        if (!isWithin(cost, TOTALS_BLOCKS_MAX, TOTALS_CACHED_ROWS_MAX)
                && !decodesLittle(what, cost, allowance)) {
            return Optional.empty();
        }
        if (cost.series() == 0) {
            return Optional.of(question.ofNothing());
        }
        try {
            GroupTotals totals = question.answer(copy, new Question.Means(work -> {}, 1, holding));
            allowance.take(totals.heapBytes());
            return Optional.of(totals);
        } catch (TooManyValuesException e) {
            allowance.take(question.heldMax());
            return Optional.empty();
        }
    }

    /**
     * Many blocks are little work where few of their columns are read, or only their statistics.
     */
    private static boolean decodesLittle(Aggregation what, ScanCost cost, Allowance allowance) {
        long blocks = cost.blocks();
        if (what.isBasic() && what.times().interval() == 0) {
            blocks = Math.min(blocks, 2 * cost.series() + blocks / STATISTICS_A_BLOCK);
        }
        long columns = blocks * what.fields().size();
        boolean fewCached =
                cost.cachedRows() <= TOTALS_CACHED_ROWS_MAX
                        || what.edge() == RowSink.Edge.LAST && !what.filter().hasCondition();
        return fewCached && columns <= TOTALS_COLUMNS_MAX && allowance.takeColumns(columns);
    }

    /** One block of each series is always little: a series that is written seldom has no more. */
    private static boolean isWithin(ScanCost cost, int blocksMax, int cachedRowsMax) {
        return cost.blocks() <= Math.max(blocksMax, cost.series())
                && cost.cachedRows() <= cachedRowsMax;
    }
}
