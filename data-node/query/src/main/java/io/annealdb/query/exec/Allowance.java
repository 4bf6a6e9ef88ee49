package io.annealdb.query.exec;

import java.util.concurrent.atomic.AtomicLong;

/**
 * What the answers of one node to one question may take together, of heap and of one thread's work.
 * Shards whose turn comes when it is used up are read by themselves, as those with much to read
 * are. Any thread may use it.
 */
public final class Allowance {
    private static final long BYTES_MAX = 4 << 20;

    /** Of blocks, decoded in shards that have many: some tens of ms. */
    private static final long COLUMNS_MAX = 4_096;

    private final AtomicLong left = new AtomicLong(BYTES_MAX);
    private final AtomicLong columnsLeft = new AtomicLong(COLUMNS_MAX);

    boolean isLeft() {
        return left.get() > 0;
    }

    /** Whether so many more may be decoded. */
    boolean takeColumns(long columns) {
        return columnsLeft.addAndGet(-columns) >= 0;
    }

    void take(long bytes) {
        left.addAndGet(-bytes);
    }
}
