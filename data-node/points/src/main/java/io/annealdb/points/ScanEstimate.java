package io.annealdb.points;

/**
 * What a scan would have to read, about.
 *
 * @param series that it looks at; 0 only if it gives no row
 * @param blocks of files that have some of its time
 * @param cachedRows in memory and in its time
 * @param rows in its time, those in memory among them
 */
public record ScanEstimate(long series, long blocks, long cachedRows, long rows) {}
