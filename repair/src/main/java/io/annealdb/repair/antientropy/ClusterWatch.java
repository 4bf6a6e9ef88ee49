package io.annealdb.repair.antientropy;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.owner.OwnerRoots;
import io.annealdb.repair.owner.PendingAnswer;
import java.time.Instant;
import java.util.List;

/** What background anti-entropy sees of the cluster. */
public interface ClusterWatch {
    /** As they are set at this moment. */
    AntiEntropySettings settings(Instant now);

    /** Every shard of the cluster, by the newest image and the last heartbeats. */
    List<ShardFacts> shards();

    /** Background jobs that are queued or run. */
    int jobs();

    /**
     * R: nothing that is stamped at or below this clock value is on its way to an owner any more; 0
     * if it is not known.
     */
    long closed();

    /**
     * Roots of some shards of one owner, which it has at hand: no fence, nothing read from its
     * disk.
     *
     * @param shards at most 64
     * @param at R, as {@link #closed} gave it to all owners that are compared
     */
    PendingAnswer<OwnerRoots> askRoots(NodeId owner, List<ShardId> shards, long at);
}
