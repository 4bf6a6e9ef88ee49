package io.annealdb.storage;

/**
 * What an engine may take; 0 is no limit.
 *
 * @param seriesMax keys that may be numbered in a database of this folder; a fresh row of one more
 *     is refused
 * @param valuesPerTagMax values that a tag of a measurement may have; a fresh row with one more is
 *     refused
 * @param compactBytesPerSecond what all compactions together write, with a burst of a second
 * @param freeBytesMin writes are refused while the disk has less left, or less than half of its
 *     size if that is smaller, so that flushes and logs never meet a full disk
 * @param seriesHeapBytesMax heap that the series of all databases may take; with more, fresh rows
 *     of new series are refused
 */
public record StorageLimits(
        int seriesMax,
        int valuesPerTagMax,
        long compactBytesPerSecond,
        long freeBytesMin,
        long seriesHeapBytesMax) {
    public static final StorageLimits NONE = new StorageLimits(0, 0, 0, 0);

    public StorageLimits {
        if (seriesMax < 0
                || valuesPerTagMax < 0
                || compactBytesPerSecond < 0
                || freeBytesMin < 0
                || seriesHeapBytesMax < 0) {
            throw new IllegalArgumentException(
                    "limits must not be negative: seriesMax="
                            + seriesMax
                            + ", valuesPerTagMax="
                            + valuesPerTagMax
                            + ", compactBytesPerSecond="
                            + compactBytesPerSecond
                            + ", freeBytesMin="
                            + freeBytesMin
                            + ", seriesHeapBytesMax="
                            + seriesHeapBytesMax);
        }
    }

    /** Without a limit for the heap of series. */
    public StorageLimits(
            int seriesMax, int valuesPerTagMax, long compactBytesPerSecond, long freeBytesMin) {
        this(seriesMax, valuesPerTagMax, compactBytesPerSecond, freeBytesMin, 0);
    }

    /** What must stay free on a disk of that size. */
    public long reserve(long totalBytes) {
        return Math.min(freeBytesMin, totalBytes / 2);
    }
}
