package io.annealdb.points;

/**
 * What a scan would have to read, about.
 *
 * @param series that it looks at; 0 only if it gives no row
 * @param blocks of files that have some of its time
 * @param cachedRows in memory and in its time
 * @param rows in its time, those in memory among them
 */
public record ScanEstimate(long series, long blocks, long cachedRows, long rows) {
    /** Heap of a run with its key, without its columns. */
    public static final int SERIES_BYTES = 256;

    private static final int COLUMN_BYTES = 48;

    /**
     * Of the runs that the scan gives, if each series has all fields, and none is a string.
     *
     * @param rowsMax of all series together
     */
    public double heapBytes(int fields, double rowsMax) {
        return Math.min(series, rowsMax) * (SERIES_BYTES + (double) COLUMN_BYTES * fields)
                + Math.min(rows, rowsMax) * Long.BYTES * (1 + fields);
    }
}
