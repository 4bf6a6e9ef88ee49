package io.annealdb.data.query;

import io.annealdb.data.peer.PeerHealth;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.image.ShardInfo;
import io.annealdb.points.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * In what order a shard's owners are tried: this node, then its peers, the first of them another
 * one for each shard so that the load spreads. One that leaves comes last: it has to ask meta
 * before it answers. Those that do not answer, and this node while its disk hangs, are tried after
 * all others, not left out: one may merely have been slow, and be the only one whose copy is whole.
 * One that is being filled answers no query (rules.md O1).
 */
final class OwnerChoice {
    private final NodeId self;
    private final PeerHealth health;
    private final BooleanSupplier ownDiskHangs;

    OwnerChoice(NodeId self, PeerHealth health, BooleanSupplier ownDiskHangs) {
        this.self = self;
        this.health = health;
        this.ownDiskHangs = ownDiskHangs;
    }

    List<NodeId> order(ShardInfo shard) {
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
            Collections.rotate(peers, (int) (shard.id().value() % peers.size()));
        }
        List<NodeId> order = new ArrayList<>();
        if (own) {
            order.add(self);
        }
        order.addAll(peers);
        order.addAll(leaving);
        List<NodeId> silent = new ArrayList<>(order);
        silent.removeIf(this::lives);
        order.removeAll(silent);
        order.addAll(silent);
        return order;
    }

    private boolean lives(NodeId node) {
        return node.equals(self) ? !ownDiskHangs.getAsBoolean() : health.live(node);
    }
}
