package io.annealdb.repair.owner;

import io.annealdb.points.NodeId;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.repair.compare.ReplicaHealth;
import java.util.Optional;

/**
 * What one owner says of its copy of a shard.
 *
 * @param loss tells apart what the copy has lost, and when; 0 while it is whole
 * @param root the empty root if it has nothing; {@link ShardRoot#untold} if it failed to say
 * @param bytes on its disk
 * @param rows held
 * @param trouble why it is not whole; else empty
 */
public record OwnerRoot(
        NodeId owner,
        ReplicaHealth health,
        int loss,
        ShardRoot root,
        long bytes,
        long rows,
        String trouble,
        Settling settling) {
    /** Of a copy that has not settled. */
    public OwnerRoot(
            NodeId owner,
            ReplicaHealth health,
            ShardRoot root,
            long bytes,
            long rows,
            String trouble) {
        this(owner, health, 0, root, bytes, rows, trouble, Settling.NONE);
    }

    /**
     * The root of what is stamped at or below the R that was asked for: whatever is written
     * meanwhile, owners that miss nothing have the same. Empty if it is not known.
     */
    public Optional<ShardRoot> atR() {
        return settling.open().isEmpty() ? Optional.of(root) : settling.rootAt();
    }

    /** Whether the owner could not say what its copy holds; {@link #trouble} says why. */
    public boolean failed() {
        return root.equals(ShardRoot.untold(owner.value()));
    }

    /** Whether this copy can make others whole: it never lost anything. */
    public boolean whole() {
        return health == ReplicaHealth.WHOLE;
    }
}
