package io.annealdb.storage.shard.read;

import io.annealdb.points.ScanEstimate;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.shard.state.Snapshot;

/** Into how many parts a scan is cut, for threads to share. */
final class PartCount {
    /** Fewer series than this are not worth a thread of their own. */
    private static final int SERIES_MIN = 32;

    /** The same where a row of each is wanted. */
    private static final int SINGLE_ROWS_MIN = 128;

    /** The same where the first rows of all series are wanted: each part gives that many. */
    private static final int RANKED_MIN = 32_768;

    /** Under a large limit such a part has so many series for each row that it gives. */
    private static final int RANKED_SERIES_A_ROW = 3;

    /**
     * Parts among which the first rows that meet a filter are searched: all may have to be read.
     */
    private static final int FILTERED_PARTS = 4;

    /** So many keep all threads busy; more serve only to bound the heap of one. */
    private static final int ENOUGH_PARTS = 64;

    private static final int PART_BYTES = 256 << 10;

    private PartCount() {}

    /**
     * At least one. Each part begins with a search in every series file and block file, which costs
     * more than reading a few short series: so these are cut by the size of their rows.
     */
    static int of(ShardView.Scan scan, Snapshot snapshot, Candidates series, int partsMax) {
        int count = Math.max(1, Math.min(partsMax, bySeries(scan, series)));
        if (count <= ENOUGH_PARTS) {
            return count;
        }
        ScanEstimate estimate = CostTally.estimate(snapshot, series.numbers(), scan);
        double bytes =
                estimate.heapBytes(
                        scan.fields().size(), (double) scan.rowsMax() * estimate.series());
        return (int) Math.min(count, Math.max(ENOUGH_PARTS, bytes / PART_BYTES));
    }

    /** The same of a {@link RankedScan}. */
    static int ranked(ShardView.Scan scan, Candidates series, int partsMax) {
        int searching =
                scan.filter().isPresent() ? Math.min(bySeries(scan, series), FILTERED_PARTS) : 1;
        long byLimit = series.size() / RANKED_SERIES_A_ROW / scan.filteredRowsMax();
        int count = (int) Math.min(series.size() / RANKED_MIN, byLimit);
        return Math.max(1, Math.min(partsMax, Math.max(searching, count)));
    }

    private static int bySeries(ShardView.Scan scan, Candidates series) {
        return series.size() / (scan.rowsMax() == 1 ? SINGLE_ROWS_MIN : SERIES_MIN);
    }
}
