package io.annealdb.query.exec;

import io.annealdb.query.QueryMemory;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap for the answers to a query's short reads, which come before it can count them. It
 * shrinks with the query's share as more queries run. Any thread may use it.
 */
public final class ReadBudget {
    /** Its part of what a query may read piece by piece. */
    private static final int SHARE = 4;

    /** Nodes that are taken to fill their allowances; what more of them send is read again. */
    private static final int NODES = 4;

    /** Less would send a few groups of many shards through streams. */
    private static final long ALLOWANCE_MIN = 32 << 10;

    private final QueryMemory.Room room;
    private final AtomicLong waiting = new AtomicLong();

    public ReadBudget(QueryMemory.Room room) {
        this.room = room;
    }

    private long bytesMax() {
        return room.share() / SHARE;
    }

    /** Bytes that a node may answer to a read of so many shards that is wanted at once. */
    long allowance(int shards) {
        return Math.max(ALLOWANCE_MIN, bytesMax() / Math.min(NODES, shards));
    }

    /** The same for each of so many reads whose answers will wait. */
    long allowanceAhead(int reads) {
        return Math.max(ALLOWANCE_MIN, bytesMax() / NODES / reads);
    }

    /** Counts an answer that is to wait; false if there is no room for it. */
    boolean take(long bytes) {
        boolean fits = bytes == 0 || waiting.get() + bytes <= bytesMax();
        waiting.addAndGet(fits ? bytes : 0);
        return fits;
    }

    void giveBack(long bytes) {
        waiting.addAndGet(-bytes);
    }
}
