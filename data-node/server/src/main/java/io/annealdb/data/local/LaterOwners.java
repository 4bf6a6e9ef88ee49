package io.annealdb.data.local;

import io.annealdb.data.hint.MissedWrites;
import io.annealdb.data.hint.MissedWrites.Kept;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ShardDelete;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.image.OwnerState;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import io.annealdb.points.ShardId;
import io.annealdb.storage.FreshOutcome.RefusedRow;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps hints for owners of which the sender of a write did not know yet: its image was older than
 * this node's. To be asked once the write is stored, so that a copy which has told its root behind
 * newer owners stores nothing any more of which these do not hear. Any thread may use it.
 *
 * <p>No hint can be kept here below this node's closed stamp (rules.md R1), nor in a full queue. A
 * fresh write has a coordinator that sees to the later owners itself. What comes late was a hint:
 * whoever had it is told to keep it for the owners of now.
 *
 * <p>If this node is to go and counts for nothing any more, a sender that does not know it is told
 * of the newer owners, and counts again.
 */
final class LaterOwners {
    private final NodeId self;
    private final ClusterView cluster;
    private final MissedWrites missed;

    LaterOwners(NodeId self, ClusterView cluster, MissedWrites missed) {
        this.self = self;
        this.cluster = cluster;
        this.missed = missed;
    }

    /**
     * @return what the sender is to be told
     */
    ReplicaReply keep(ShardWrite write, ReplicaReply.Stored stored) throws IOException {
        Optional<ShardInfo> shard = shard(write.shard());
        List<NodeId> later = unknownTo(write.ownerEpoch(), shard);
        if (later.isEmpty()) {
            return countsWrongly(write.ownerEpoch(), shard)
                    ? new ReplicaReply.Stored(stored.refused(), shard.get().ownerEpoch())
                    : stored;
        }
        Set<Integer> refused =
                stored.refused().stream().map(RefusedRow::row).collect(Collectors.toSet());
        Rows rows = write.rows().where(row -> !refused.contains(row));
        long epoch = shard.get().ownerEpoch();
        boolean hinted = true;
        if (!rows.isEmpty()) {
            ShardWrite taken =
                    new ShardWrite(write.shard(), write.databaseId(), rows, false, epoch);
            for (NodeId owner : later) {
                hinted &= missed.keep(owner, taken, false) == Kept.HINT;
            }
        }
        return hinted || write.fresh()
                ? new ReplicaReply.Stored(stored.refused(), epoch)
                : new ReplicaReply.NotOwner();
    }

    /**
     * @return what the sender is to be told
     */
    ReplicaReply keep(ShardId id, ShardDelete sent, ReplicaReply.Stored stored) throws IOException {
        Optional<ShardInfo> shard = shard(id);
        if (sent.fresh() && countsWrongly(sent.ownerEpoch(), shard)) {
            throw new RefusedException("node " + self + " counts for shard " + id + " no more");
        }
        boolean hinted = true;
        for (NodeId owner : unknownTo(sent.ownerEpoch(), shard)) {
            long epoch = shard.get().ownerEpoch();
            ShardDelete taken = ShardDelete.late(id, sent.databaseId(), sent.delete(), epoch);
            hinted &= missed.keep(owner, taken) == Kept.HINT;
        }
        return hinted || sent.fresh() ? stored : new ReplicaReply.NotOwner();
    }

    /** Whether this node counts for nothing, and did for whoever knows no later owners. */
    private boolean countsWrongly(long epoch, Optional<ShardInfo> shard) {
        return epoch != 0
                && shard.filter(info -> epoch < info.ownerEpoch())
                        .flatMap(info -> info.owner(self))
                        .filter(owner -> owner.state() == OwnerState.FILLING)
                        .isPresent();
    }

    private Optional<ShardInfo> shard(ShardId id) {
        return cluster.image().shard(id).map(ShardPlace::shard);
    }

    private List<NodeId> unknownTo(long epoch, Optional<ShardInfo> shard) {
        return Each.filter(
                shard.map(info -> info.ownersSince(epoch)).orElse(List.of()),
                owner -> !owner.equals(self));
    }
}
