package io.annealdb.query.exec;

import java.util.concurrent.atomic.AtomicLong;

/**
 * What the answers of one node to one question may take together, in bytes of heap. Shards whose
 * turn comes when it is used up are read by themselves, as those with much to read are. Any thread
 * may use it.
 */
public final class Allowance {
    private static final long BYTES_MAX = 4 << 20;

    private final AtomicLong left = new AtomicLong(BYTES_MAX);

    boolean isLeft() {
        return left.get() > 0;
    }

    void take(long bytes) {
        left.addAndGet(-bytes);
    }
}
