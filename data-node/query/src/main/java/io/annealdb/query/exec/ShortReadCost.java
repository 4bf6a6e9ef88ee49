package io.annealdb.query.exec;

import io.annealdb.points.RowSink;
import io.annealdb.points.ScanEstimate;
import io.annealdb.points.ShardContent;

/**
 * What it takes to read a shard, estimated before any of it is read.
 *
 * @param little whether one thread reads it in about the time of a round trip
 * @param work a unit for each series that is looked at, and for each column of a block that is
 *     decoded: some microseconds
 * @param answerBytes of heap; 0 if that is unknown
 */
record ShortReadCost(boolean little, long work, double answerBytes) {
    static final int LITTLE_SERIES_MAX = 256;

    /** Of the rows of a shard with little to read. */
    static final int LITTLE_BYTES_MAX = 512 << 10;

    /** A scan of no more rows of each series ends early, however many blocks there are. */
    private static final int LITTLE_LIMIT_MAX = 100;

    private static final int LITTLE_SCAN_BLOCKS_MAX = 32;
    private static final int LITTLE_SCAN_CACHED_ROWS_MAX = 10_000;
    private static final int LITTLE_TOTALS_BLOCKS_MAX = 128;
    private static final int LITTLE_TOTALS_CACHED_ROWS_MAX = 100_000;

    /** The statistics of so many blocks cost as much as decoding one. */
    private static final int STATISTICS_A_BLOCK = 8;

    /** So many rows in memory cost as much as decoding a column of a block. */
    private static final int CACHED_ROWS_A_COLUMN = 64;

    private static final int BUCKET_BYTES = 30;
    private static final int POINT_BYTES = 50;

    static ShortReadCost ofRows(ShardContent.Scan scan, ScanEstimate shard) {
        int fields = scan.fields().size();
        boolean ranked =
                scan.filter().isEmpty()
                        && scan.ranksMeasurements()
                        && scan.series().onlyMeasurement().isPresent();
        double limit = (double) scan.rowsMax() * (ranked ? 1 : shard.series());
        double rows = Math.min(shard.rows(), limit);
        double bytes = shard.heapBytes(fields, limit);
        boolean endsEarly =
                scan.rowsMax() <= LITTLE_LIMIT_MAX
                        || limit * Long.BYTES * (1 + fields) <= LITTLE_BYTES_MAX;
        boolean little =
                shard.series() <= LITTLE_SERIES_MAX
                        && (endsEarly
                                || isWithin(
                                        shard,
                                        LITTLE_SCAN_BLOCKS_MAX,
                                        LITTLE_SCAN_CACHED_ROWS_MAX));
        // The first row of a series is mostly in the statistics; any other costs a block.
        double firstBlocks = scan.rowsMax() == 1 ? 0 : Math.min(shard.blocks(), limit);
        double decoded =
                Math.max(
                        fields * Math.min(firstBlocks, shard.series()),
                        decoding(shard, fields) * rows / Math.max(1, shard.rows()));
        return new ShortReadCost(
                little, shard.series() + (long) decoded, scan.filter().isPresent() ? 0 : bytes);
    }

    /**
     * @param groups at most
     */
    static ShortReadCost ofTotals(Aggregation what, int fields, long groups, ScanEstimate shard) {
        double bytes = totalsBytes(what, groups, shard);
        return new ShortReadCost(
                hasFewBlocks(shard) && bytes <= Allowance.BYTES_MAX,
                shard.series() + decoding(what, fields, shard),
                bytes);
    }

    /** Whether totals have little to read, unless they have very many buckets or calls. */
    static boolean hasFewBlocks(ScanEstimate shard) {
        return shard.series() <= LITTLE_SERIES_MAX
                && isWithin(shard, LITTLE_TOTALS_BLOCKS_MAX, LITTLE_TOTALS_CACHED_ROWS_MAX);
    }

    /** One block of each series is always little: a series that is written seldom has no more. */
    private static boolean isWithin(ScanEstimate shard, int blocksMax, int cachedRowsMax) {
        return shard.blocks() <= Math.max(blocksMax, shard.series())
                && shard.cachedRows() <= cachedRowsMax;
    }

    private static long decoding(ScanEstimate shard, int fields) {
        return shard.blocks() * fields + shard.cachedRows() / CACHED_ROWS_A_COLUMN;
    }

    private static long decoding(Aggregation what, int fields, ScanEstimate shard) {
        if (what.edge() == RowSink.Edge.LAST && !what.filtersRows()) {
            return 0;
        }
        long byStatistics = 2 * shard.series() + shard.blocks() / STATISTICS_A_BLOCK;
        boolean takesStatistics =
                what.isBasic()
                        && what.times().interval() == 0
                        && !what.addsRowByRow(shard.series() == 1);
        long spared = takesStatistics ? Math.max(0, shard.blocks() - byStatistics) : 0;
        return decoding(shard, fields) - spared * fields;
    }

    private static double totalsBytes(Aggregation what, long groups, ScanEstimate shard) {
        double buckets = Math.min(shard.rows(), groups * (what.buckets() + 1));
        double values = what.keepsValues() ? (double) shard.rows() * what.calls().size() : 0;
        return groups * ScanEstimate.SERIES_BYTES
                + buckets * (BUCKET_BYTES + POINT_BYTES * what.pointsOfBucket())
                + Long.BYTES * values;
    }
}
