package io.annealdb.query.exec;

import io.annealdb.points.ShardContent;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What the answers of one node to one question may take together, of heap and of one thread's work.
 * Shards whose turn comes when it is used up are read by themselves, as those with much to read
 * are. Any thread may use it.
 */
public final class Allowance {
    public static final long BYTES_MAX = 4 << 20;

    /** Of blocks, decoded in shards that have many: some tens of ms. */
    private static final long COLUMNS_MAX = 4_096;

    private final long bytesMax;
    private final AtomicLong left;
    private final AtomicLong columnsLeft = new AtomicLong(COLUMNS_MAX);

    private final long minTime;
    private final long maxTime;

    /** The most there is, for shards of any time. */
    public Allowance() {
        this(BYTES_MAX);
    }

    /** For shards of any time. */
    Allowance(long bytesMax) {
        this(Long.MIN_VALUE, Long.MAX_VALUE, bytesMax);
    }

    /**
     * Only for shards that have some of these times, both ends included.
     *
     * @param bytesMax of heap; the last shard that is read may exceed it
     */
    public Allowance(long minTime, long maxTime, long bytesMax) {
        this.bytesMax = Math.min(bytesMax, BYTES_MAX);
        this.left = new AtomicLong(this.bytesMax);
        this.minTime = minTime;
        this.maxTime = maxTime;
    }

    /** For shards of the times that these span: the others are asked for their columns alone. */
    static Allowance spanning(List<ShardSource> read, long bytesMax) {
        long min = Long.MAX_VALUE;
        long max = Long.MIN_VALUE;
        for (ShardSource shard : read) {
            min = Math.min(min, shard.times().start());
            max = Math.max(max, shard.times().end() - 1);
        }
        return new Allowance(min, max, bytesMax);
    }

    public long bytesMax() {
        return bytesMax;
    }

    public long minTime() {
        return minTime;
    }

    public long maxTime() {
        return maxTime;
    }

    boolean isLeftFor(ShardContent copy) {
        return left.get() > 0 && copy.mayHold(minTime, maxTime);
    }

    /** Whether so many more may be decoded. */
    boolean takeColumns(long columns) {
        return columnsLeft.addAndGet(-columns) >= 0;
    }

    void take(long bytes) {
        left.addAndGet(-bytes);
    }
}
