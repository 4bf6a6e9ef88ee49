package io.annealdb.repair.owner;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.compare.HopMonitor;
import io.annealdb.repair.job.HopReport;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Calls from the coordinator to data nodes; each blocks until it is answered or given up, unless it
 * returns a {@link PendingAnswer}.
 */
public interface Owners {
    /** Roots of several shards of one owner, an entry for each. */
    PendingAnswer<OwnerRoots> askRoots(NodeId owner, RootsQuestion question);

    /**
     * Runs a hop at its source.
     *
     * @return the report at its end: verified, skipped, or abandoned if the monitor asked for it
     * @throws OwnerUnavailableException if the source, or by its word the successor, is away
     * @throws HopFailedException if it failed otherwise, or made no progress in the order's time
     */
    HopReport runHop(HopTask order, HopMonitor monitor)
            throws OwnerUnavailableException, HopFailedException;

    /**
     * Has an owner that is behind forget what the others have forgotten.
     *
     * @param cancelled to be asked at least once a second; once true, the reset is to be stopped
     * @throws OwnerUnavailableException if the owner, or by its word one it has to ask, is away
     * @throws HopFailedException if it failed otherwise, or was stopped; again is harmless
     */
    ResetReport reset(ResetTask order, BooleanSupplier cancelled)
            throws OwnerUnavailableException, HopFailedException;

    /**
     * Has an owner read every block of its copy. What is not as it was written is set aside, and
     * the copy is damaged then.
     *
     * @param timeout for all of it
     * @param cancelled to be asked at least once a second; once true, the reading is to be stopped
     * @return whether all was as it was written
     * @throws HopFailedException if it could not be read to its end; again is harmless
     */
    boolean verify(NodeId owner, ShardId shard, Duration timeout, BooleanSupplier cancelled)
            throws OwnerUnavailableException, HopFailedException;

    PendingAnswer<Void> sendRingEnded(NodeId owner, RingEnded ended);
}
