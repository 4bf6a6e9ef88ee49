package io.annealdb.query.rows;

import io.annealdb.query.QueryContext;
import io.annealdb.query.RunSink;

/**
 * Reads measurements series by series, for a caller who needs neither groups nor an order of the
 * series. The shards of one shard group have different series, so their rows pass without being
 * held.
 */
public final class WholeSeries {
    private WholeSeries() {}

    /**
     * @param read in ascending order of time
     */
    public static void read(MeasurementRead read, QueryContext context, RunSink each) {
        try (SourceScans scans = read.scans(read.sources(), Long.MAX_VALUE, context)) {
            if (read.sources().stream().map(TimeBatches::times).distinct().count() <= 1) {
                scans.forEachRemaining(scan -> scan.forEachRemaining(each::add));
                return;
            }
            RunsBySeries all = new RunsBySeries(context, each::expect);
            scans.forEachRemaining(all::add);
            all.forEach(each::add);
        }
    }
}
