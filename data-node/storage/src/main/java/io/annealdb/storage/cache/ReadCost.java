package io.annealdb.storage.cache;

import java.util.concurrent.atomic.AtomicLong;

/**
 * What reads of a cache have cost, in rows. A cached row takes ten times as long as one in a block,
 * and a shard that is written slowly would keep hours of them: those that dashboards show. So it is
 * flushed once reads have cost about as much as that does. For any thread.
 */
final class ReadCost {
    /** A block of fewer rows would be no faster. */
    private static final int WALK_ROWS_MIN = 64;

    /** Fewer are read in a few milliseconds, and are not worth a file. */
    private static final int CACHE_ROWS_MIN = 32_768;

    /** An estimate of a flush and its merges, in rows read: for each row, and each series. */
    private static final int FLUSHED_ROW = 8;

    private static final int FLUSHED_SERIES = 128;

    private final AtomicLong rowsRead = new AtomicLong();

    void addWalk(int rows) {
        if (rows >= WALK_ROWS_MIN) {
            rowsRead.addAndGet(rows);
        }
    }

    boolean exceedsFlushOf(long rows, long series) {
        return rows >= CACHE_ROWS_MIN
                && rowsRead.get() >= FLUSHED_ROW * rows + FLUSHED_SERIES * series;
    }
}
