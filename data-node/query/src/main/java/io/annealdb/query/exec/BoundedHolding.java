package io.annealdb.query.exec;

import io.annealdb.query.Holding;
import io.annealdb.query.QueryException;
import java.util.concurrent.atomic.AtomicLong;

/** Bounds what totals take while they are computed for another node. It has no disk to go to. */
final class BoundedHolding implements Holding {
    private final Holding counted;
    private final AtomicLong held = new AtomicLong();
    private volatile long bytesMax;

    BoundedHolding(Holding counted, long bytesMax) {
        this.counted = counted;
        this.bytesMax = bytesMax;
    }

    /**
     * @throws TooManyValuesException above the bound, and where the node has no room for more
     */
    @Override
    public void accept(long bytes) {
        long all = held.addAndGet(bytes);
        try {
            counted.accept(bytes);
        } catch (QueryException e) {
            boolean refused = e.isTooCostly() && bytesMax < Long.MAX_VALUE;
            throw refused ? new TooManyValuesException(all - bytes) : e;
        }
        if (all > bytesMax && bytes >= 0) {
            throw new TooManyValuesException(bytesMax);
        }
    }

    /** The totals are whole: once their first part is sent, they cannot be refused. */
    void lift() {
        bytesMax = Long.MAX_VALUE;
    }
}
