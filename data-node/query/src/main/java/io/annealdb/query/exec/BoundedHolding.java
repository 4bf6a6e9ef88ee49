package io.annealdb.query.exec;

import io.annealdb.query.Holding;
import io.annealdb.query.QueryException;
import io.annealdb.query.Spill;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds what totals take while they are computed for another node. They have no disk to go to,
 * until {@link #liftWithDisk}.
 */
final class BoundedHolding implements Holding {
    private final Holding counted;
    private final AtomicLong held = new AtomicLong();
    private volatile long bytesMax;
    private volatile boolean hasDisk;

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

    @Override
    public Spill spill() {
        return hasDisk ? counted.spill() : Spill.NONE;
    }

    /** The disk that it would have. */
    Spill withheldSpill() {
        return counted.spill();
    }

    /** Most values are left out: the others cost less through the disk than all do as rows. */
    void liftWithDisk() {
        hasDisk = true;
        lift();
    }

    /** The totals are whole: once their first part is sent, they cannot be refused. */
    void lift() {
        bytesMax = Long.MAX_VALUE;
    }
}
