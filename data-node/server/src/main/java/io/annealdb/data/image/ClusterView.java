package io.annealdb.data.image;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.NodeId;
import java.util.Optional;
import java.util.Set;

/** What this node knows of the cluster, and the way to know better. Any thread may use it. */
public interface ClusterView {
    /** The newest image that this node has seen; on disk it outlives a restart without meta. */
    ClusterImage image();

    /**
     * Why this node does not follow the meta service, which knows less than it; {@code ""} if it
     * does.
     */
    default String metaTrouble() {
        return "";
    }

    /** Whether the last heartbeat has found no meta node that knows a leader. */
    default boolean metaIsAway() {
        return false;
    }

    /**
     * For a statement that needs meta: waits for its leader in the first seconds of a node that has
     * started without it, since both often start together.
     */
    default void awaitStartOfMeta() {}

    /** Whether a living node keeps acknowledged points that have no shard yet, as meta says. */
    default boolean hasUnassignedPoints() {
        return false;
    }

    /** The data nodes that meta has just called alive; none while it does not answer. */
    default Set<NodeId> livingByMeta() {
        return Set.of();
    }

    /**
     * Whether meta is away, and this node knows no group of a policy for the present, or for {@code
     * maxTime} in ns if that is earlier.
     */
    default boolean mayMissGroups(RetentionPolicyInfo policy, long maxTime) {
        return false;
    }

    /**
     * An image that has everything in it that was acknowledged before this call.
     *
     * @throws MetaUnavailableException if meta does not answer
     */
    ClusterImage linearizable() throws MetaUnavailableException;

    /**
     * A database by name. If the image lacks it, meta is asked before the answer is "none".
     *
     * @throws MetaUnavailableException if it is not known and meta does not answer
     */
    Optional<DatabaseInfo> database(String name) throws MetaUnavailableException;

    /**
     * The same for a statement that names a policy too: meta is also asked if the image lacks that.
     *
     * @param policy null for the default one
     */
    default Optional<DatabaseInfo> databaseWith(String policy, String name)
            throws MetaUnavailableException {
        Optional<DatabaseInfo> known = database(name);
        boolean lacksPolicy = known.isPresent() && known.get().policy(policy).isEmpty();
        return lacksPolicy ? linearizable().database(name) : known;
    }

    /** A shard as the image has it, if its owners have changed since somebody looked. */
    default Optional<ShardInfo> ownersAfter(ShardInfo known) {
        return image().shard(known.id())
                .map(ShardPlace::shard)
                .filter(now -> now.ownerEpoch() > known.ownerEpoch());
    }

    /**
     * As {@link #ownersAfter}, for whoever was told by a node that it owns the shard no more: meta
     * is asked if the image knows no better. Empty, too, if meta is away.
     */
    default Optional<ShardInfo> askForOwnersAfter(ShardInfo known) {
        if (ownersAfter(known).isEmpty()) {
            try {
                linearizable();
            } catch (MetaUnavailableException e) {
                return ownersAfter(known); // perhaps a peer has told it meanwhile
            }
        }
        return ownersAfter(known);
    }
}
