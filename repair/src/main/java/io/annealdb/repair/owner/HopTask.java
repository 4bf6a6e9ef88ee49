package io.annealdb.repair.owner;

import io.annealdb.points.ShardId;
import io.annealdb.repair.ring.Hop;
import java.time.Duration;
import java.util.OptionalInt;

/**
 * A coordinator's order to a source: compare with the successor, then send what is missing there.
 *
 * @param repairId name of the job, {@code r-1}; empty where no job stands behind the hop
 * @param rate bytes of payload a second; 0: unlimited
 * @param timeout how long the hop may go without progress
 * @param sourceLoss {@link OwnerRoot#loss()} of the source, as the job has gathered it
 */
public record HopTask(
        String repairId,
        ShardId shard,
        Hop hop,
        long rate,
        Duration timeout,
        OptionalInt sourceLoss) {
    public HopTask {
        if (rate < 0) {
            throw new IllegalArgumentException("negative rate: " + rate);
        }
    }

    /** Of a hop that no gathering of a job stands before. */
    public HopTask(String repairId, ShardId shard, Hop hop, long rate, Duration timeout) {
        this(repairId, shard, hop, rate, timeout, OptionalInt.empty());
    }
}
