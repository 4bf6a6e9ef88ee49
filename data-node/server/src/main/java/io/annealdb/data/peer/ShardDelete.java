package io.annealdb.data.peer;

import io.annealdb.points.Delete;
import io.annealdb.points.ShardId;
import java.util.Optional;

/**
 * A stamped delete on its way to a node.
 *
 * @param shard empty: the node keeps it for the shards that it may get of that database (rules.md
 *     D2)
 * @param fresh whether the node must refuse it if it holds something under a higher stamp
 * @param retry fresh, and stamped above what the node has answered to an earlier attempt: whatever
 *     has a higher stamp there was written while the delete ran, and is no reason to refuse it
 *     (rules.md S3)
 * @param shardsBelow without a shard: the coordinator knew, and asked, all shards below that
 *     number. The node applies the delete to later ones that it has by now. 0: to none
 * @param ownerEpoch of the shard's owners that the sender knew, and sees to; 0: not known
 */
public record ShardDelete(
        Optional<ShardId> shard,
        long databaseId,
        Delete delete,
        boolean fresh,
        boolean retry,
        long shardsBelow,
        long ownerEpoch) {
    public ShardDelete {
        if (shard.isPresent() && shardsBelow != 0) {
            throw new IllegalArgumentException("for one shard, and for those from " + shardsBelow);
        }
    }

    /** For one shard, under a stamp that was acknowledged before. */
    public static ShardDelete late(ShardId shard, long databaseId, Delete delete, long ownerEpoch) {
        return new ShardDelete(Optional.of(shard), databaseId, delete, false, false, 0, ownerEpoch);
    }
}
