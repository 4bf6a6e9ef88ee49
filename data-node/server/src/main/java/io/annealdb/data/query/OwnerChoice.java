package io.annealdb.data.query;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.ReadWatchdog;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.image.ShardInfo;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * In what order a shard's owners are tried: this node, then its peers, the first of them another
 * one for each shard and each node that asks, so that the load spreads: shards that have the same
 * owners often have numbers with the same remainder. One that leaves comes last: it has to ask meta
 * before it answers. This node comes after its peers while it has yet to replay the shard's log. A
 * copy that has a debt comes after those without. Those that do not answer, and this node while its
 * disk hangs, are tried after all others, not left out: one may merely have been slow, and be the
 * only one whose copy is whole. One that is being filled answers no query (rules.md O1).
 */
public final class OwnerChoice {
    private final NodeId self;
    private final PeerHealth health;
    private final ReadWatchdog watchdog;
    private final BooleanSupplier ownDiskHangs;
    private final Predicate<ShardId> ownPending;
    private final BiPredicate<ShardId, NodeId> owed;

    /**
     * @param ownPending whether a read of this node's copy would have to load it first
     * @param owed whether an owner's copy of a shard is known to have a debt
     */
    public OwnerChoice(
            NodeId self,
            PeerHealth health,
            ReadWatchdog watchdog,
            BooleanSupplier ownDiskHangs,
            Predicate<ShardId> ownPending,
            BiPredicate<ShardId, NodeId> owed) {
        this.self = self;
        this.health = health;
        this.watchdog = watchdog;
        this.ownDiskHangs = ownDiskHangs;
        this.ownPending = ownPending;
        this.owed = owed;
    }

    /** Of a node that knows of no debts, and waits for its peers as long as they take. */
    static OwnerChoice unwatched(NodeId self, PeerHealth health) {
        ReadWatchdog idle =
                new ReadWatchdog(
                        peer -> 0, health, peer -> new CompletableFuture<>(), new MetricRegistry());
        return new OwnerChoice(
                self, health, idle, () -> false, shard -> false, (shard, owner) -> false);
    }

    public List<NodeId> order(ShardInfo shard) {
        if (shard.owners().size() == 1 && shard.owners().get(0).state() != OwnerState.FILLING) {
            return List.of(shard.owners().get(0).node());
        }
        List<NodeId> peers = new ArrayList<>();
        List<NodeId> leaving = new ArrayList<>();
        boolean own = false;
        for (Owner owner : shard.owners()) {
            if (owner.state() == OwnerState.FILLING) {
                continue;
            }
            if (owner.state() == OwnerState.LEAVING) {
                leaving.add(owner.node());
            } else if (owner.node().equals(self)) {
                own = true;
            } else {
                peers.add(owner.node());
            }
        }
        if (!peers.isEmpty()) {
            Collections.rotate(peers, (int) ((shard.id().value() + self.value()) % peers.size()));
        }
        List<NodeId> order = new ArrayList<>(peers);
        if (own) {
            order.add(ownPending.test(shard.id()) ? peers.size() : 0, self);
        }
        order.addAll(leaving);
        moveToEnd(order, node -> owed.test(shard.id(), node));
        moveToEnd(order, node -> !lives(node));
        return order;
    }

    /** For one statement of the query. */
    OwnerCalls callsOf(RunningQuery query) {
        return new OwnerCalls(self, query, watchdog, this::lives);
    }

    /** Whether a copy is known to miss points. */
    boolean hasDebt(ShardId shard, NodeId owner) {
        return owed.test(shard, owner);
    }

    /** Whether all data nodes answer this one. */
    boolean reachesAll(ClusterImage image) {
        return image.dataNodes().stream().map(DataNodeInfo::id).allMatch(health::live);
    }

    private static void moveToEnd(List<NodeId> order, Predicate<NodeId> which) {
        List<NodeId> moved = Each.filter(order, which);
        order.removeAll(moved);
        order.addAll(moved);
    }

    private boolean lives(NodeId node) {
        return node.equals(self) ? !ownDiskHangs.getAsBoolean() : health.live(node);
    }
}
