package io.annealdb.repair.ring;

/**
 * Which shards a job repairs together. The ring over a small shard is mostly waiting: for round
 * trips, fsyncs and meta's log. A batch of such rings shares these.
 */
public final class Batching {
    /** An owner flushes as many copies within the deadline of one call. */
    public static final int SHARDS_MAX = 32;

    /** Of one batch. Each may take the memory that a hop over a large shard does. */
    public static final int HOPS_AT_ONCE = 4;

    private static final long BYTES_MAX = 1 << 20;

    private Batching() {}

    /**
     * Whether the shard goes into a batch: then all hops under way send no more than the rate
     * allows in a second.
     *
     * @param bytes of its largest copy
     * @param rate of the job, bytes a second; 0: unlimited
     */
    public static boolean isSmall(long bytes, long rate) {
        return bytes <= BYTES_MAX && (rate == 0 || bytes <= rate / HOPS_AT_ONCE);
    }
}
