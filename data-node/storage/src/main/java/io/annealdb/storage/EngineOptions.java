package io.annealdb.storage;

import java.time.Duration;

/**
 * The engine's settings.
 *
 * @param cacheBytesMax heap for rows of all shards that are not in block files yet; flushes begin
 *     when rows fill half of it at the latest, and above it a writer flushes before it returns
 * @param logSegmentBytes size at which a segment of a shard's log gives way to the next; more where
 *     its series have many bytes of keys
 * @param rowsPerBlock most rows of a block
 * @param seriesTableBytesMax heap of the table of stored series that were asked for, a database
 * @param seriesOnHeapMax with so many in memory, the newest series of a database go into a file
 * @param compactAtFiles number of files of a shard at which some of them are merged
 * @param mergeBytesMax heap that a merge of files may take: files that need more stay apart
 * @param flushKeyBytesMax with more bytes of keys or of statistics a flush writes several files; a
 *     merge makes files of up to twice as many
 * @param fsyncDelay how long the first who waits for a log waits for others before it forces
 * @param flushAfterIdle a shard without writes for so long is flushed, sooner if it holds much;
 *     {@link Duration#ZERO}: never
 * @param coldAfter a shard without writes for so long, since the start at most, has all its files
 *     merged into one; {@link Duration#ZERO}: never
 * @param journalBytesMax rows of a shard that the journal takes after a flush, before the shard's
 *     own log does; 0: none
 * @param openShardsMax with more shards open, those that nobody uses rest after seconds
 * @param limits what is refused, and what is slowed down
 */
public record EngineOptions(
        long cacheBytesMax,
        long logSegmentBytes,
        int rowsPerBlock,
        long seriesTableBytesMax,
        int seriesOnHeapMax,
        int compactAtFiles,
        long mergeBytesMax,
        long flushKeyBytesMax,
        Duration fsyncDelay,
        Duration flushAfterIdle,
        Duration coldAfter,
        long journalBytesMax,
        int openShardsMax,
        StorageLimits limits) {
    /** A merge takes so much of a node's heap at most, since several shards may have one. */
    private static final int HEAP_SHARE = 8;

    /** However large the heap is: no section of a footer may be longer than 1 GiB. */
    private static final long MERGE_BYTES_MAX = 2L << 30;

    /** For the same reason. */
    private static final long FLUSH_KEY_BYTES_MAX = 384L << 20;

    private static final int ROWS_PER_BLOCK = 1024;
    private static final int SERIES_ON_HEAP_MAX = 200_000;
    private static final int UNREACHED_FILES = 1 << 20;
    private static final int SUBCELLS_SHARE = 4;
    private static final int CACHE_SHARE = 4;

    /** After each flush the table is asked for every series that is written. */
    private static final int TABLE_SHARE = 16;

    private static final long TABLE_BYTES_MAX = 256L << 20;

    public EngineOptions {
        if (cacheBytesMax < 1
                || logSegmentBytes < 1
                || seriesTableBytesMax < 0
                || seriesOnHeapMax < 0) {
            throw new IllegalArgumentException(
                    "sizes must be positive: cacheBytesMax="
                            + cacheBytesMax
                            + ", logSegmentBytes="
                            + logSegmentBytes
                            + ", seriesTableBytesMax="
                            + seriesTableBytesMax
                            + ", seriesOnHeapMax="
                            + seriesOnHeapMax);
        }
        if (rowsPerBlock < 1 || rowsPerBlock > 1 << 20) {
            throw new IllegalArgumentException("rowsPerBlock out of 1..1048576: " + rowsPerBlock);
        }
        if (compactAtFiles < 2) {
            throw new IllegalArgumentException("compactAtFiles below 2: " + compactAtFiles);
        }
        if (fsyncDelay.isNegative() || flushAfterIdle.isNegative() || coldAfter.isNegative()) {
            throw new IllegalArgumentException(
                    "negative delay: fsyncDelay="
                            + fsyncDelay
                            + ", idle="
                            + flushAfterIdle
                            + ", cold="
                            + coldAfter);
        }
    }

    /** A block file with more series than that has sums of their subcells beside it. */
    public int subcellsFrom() {
        return seriesOnHeapMax / SUBCELLS_SHARE;
    }

    /** Block files of a database with more series together get provisional indexes. */
    public long unindexedSeriesMax() {
        return seriesOnHeapMax / 4;
    }

    /** What a node runs with. */
    public static EngineOptions defaults() {
        long heap = Runtime.getRuntime().maxMemory();
        return new EngineOptions(
                heap / CACHE_SHARE,
                16L << 20,
                ROWS_PER_BLOCK,
                Math.min(heap / TABLE_SHARE, TABLE_BYTES_MAX),
                SERIES_ON_HEAP_MAX,
                8,
                Math.min(heap / HEAP_SHARE, MERGE_BYTES_MAX),
                FLUSH_KEY_BYTES_MAX,
                Duration.ZERO,
                Duration.ofMinutes(10),
                Duration.ofHours(4),
                64L << 10,
                500,
                new StorageLimits(0, 0, 48L << 20, 64L << 20));
    }

    /** For files that are taken in, read once and dropped: nothing merges or rewrites them. */
    public static EngineOptions forReading() {
        EngineOptions usual = defaults();
        return new EngineOptions(
                usual.cacheBytesMax,
                usual.logSegmentBytes,
                usual.rowsPerBlock,
                usual.seriesTableBytesMax,
                usual.seriesOnHeapMax,
                UNREACHED_FILES,
                usual.mergeBytesMax,
                usual.flushKeyBytesMax,
                usual.fsyncDelay,
                Duration.ZERO,
                Duration.ZERO,
                usual.journalBytesMax,
                usual.openShardsMax,
                usual.limits);
    }

    /** Small, as for simulators, where many engines share a heap. */
    public static EngineOptions small() {
        return new EngineOptions(
                4L << 20,
                1L << 20,
                1024,
                1L << 20,
                16,
                8,
                MERGE_BYTES_MAX,
                FLUSH_KEY_BYTES_MAX,
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO,
                0,
                Integer.MAX_VALUE,
                StorageLimits.NONE);
    }
}
