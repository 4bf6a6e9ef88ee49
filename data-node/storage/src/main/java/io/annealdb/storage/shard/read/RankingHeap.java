package io.annealdb.storage.shard.read;

import java.util.concurrent.Semaphore;

/**
 * The heap of a {@link RankedScan}: a little is its own, the rest comes out of what all scans of
 * the node share. For one thread.
 */
final class RankingHeap implements AutoCloseable {
    /** Its own, and what is reserved at once beyond that. */
    private static final int STEP_BYTES = 256 << 10;

    private final Semaphore shared;
    private int reserved;
    private long used;
    private boolean exhausted;

    /**
     * @param shared in bytes
     */
    RankingHeap(Semaphore shared) {
        this.shared = shared;
    }

    /**
     * @param bytes negative for what is released
     */
    void take(long bytes) {
        used += bytes;
        while (!exhausted && used > (long) STEP_BYTES + reserved) {
            exhausted = !shared.tryAcquire(STEP_BYTES);
            reserved += exhausted ? 0 : STEP_BYTES;
        }
    }

    /** Whether more was taken at some time than there was room for. */
    boolean isExhausted() {
        return exhausted;
    }

    @Override
    public void close() {
        if (reserved > 0) {
            shared.release(reserved);
            reserved = 0;
        }
    }
}
