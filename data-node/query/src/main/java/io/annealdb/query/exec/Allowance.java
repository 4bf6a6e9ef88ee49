package io.annealdb.query.exec;

import io.annealdb.points.ShardContent;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What the answers of one node to one question may take together, of heap and of work. Shards whose
 * turn comes when it is used up are read by themselves, as those with much to read are. Any thread
 * may use it.
 */
public final class Allowance {
    public static final long BYTES_MAX = 4 << 20;

    /**
     * Of {@link ShortReadCost#work}, in shards that have more than little to read: some tens of ms,
     * beside which another round trip hardly counts.
     */
    private static final long WORK_MAX = 16_384;

    private final long bytesMax;
    private final AtomicLong left;
    private final AtomicLong workLeft = new AtomicLong(WORK_MAX);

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

    /** For a shard with little to read alone. */
    static Allowance ofLittle() {
        Allowance little = new Allowance();
        little.admitNoMore();
        return little;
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

    long bytesLeft() {
        return left.get();
    }

    long workLeft() {
        return workLeft.get();
    }

    /** Whether a shard with more than little to read fits. */
    boolean admit(long work, double answerBytes) {
        if (answerBytes <= left.get() && workLeft.addAndGet(-work) >= 0) {
            return true;
        }
        admitNoMore();
        return false;
    }

    /** After a shard that does not fit: mostly a stream follows anyway. */
    void admitNoMore() {
        workLeft.set(0);
    }

    void take(long bytes) {
        left.addAndGet(-bytes);
    }
}
