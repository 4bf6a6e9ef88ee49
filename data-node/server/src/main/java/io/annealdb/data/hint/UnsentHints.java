package io.annealdb.data.hint;

import com.google.common.collect.Sets;
import io.annealdb.data.hint.MissedWrites.Kept;
import io.annealdb.data.image.ClusterView;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.OwnerState;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What becomes of hints that are not sent as they are. */
final class UnsentHints implements HintDelivery.Unsent {
    private final ClusterView cluster;
    private final HintStore store;
    private final AsideHints aside;

    UnsentHints(ClusterView cluster, HintStore store, AsideHints aside) {
        this.cluster = cluster;
        this.store = store;
        this.aside = aside;
    }

    @Override
    public boolean dropped(Hint hint) {
        ClusterImage image = cluster.image();
        if (hint.shard() == 0) {
            return image.database(hint.databaseId()).isEmpty();
        }
        ShardId shard = new ShardId(hint.shard());
        return shard.value() < image.next().shard()
                && image.shard(shard).isEmpty()
                && !image.isSetAside(shard);
    }

    @Override
    public boolean removed(NodeId node) {
        ClusterImage image = cluster.image();
        return node.value() < image.next().node() && image.dataNode(node).isEmpty();
    }

    /**
     * Hands hints that were kept for the owners of an earlier epoch to the current ones: to all, if
     * the node that one was for is none any more; else to those that have come since. A hint may be
     * all that there is of a write ({@code any}, or one that only the former owner took); where it
     * is not, to be sent again changes nothing.
     */
    @Override
    public List<OptionalLong> sendOn(NodeId node, List<Hint> hints) throws IOException {
        ClusterImage image = cluster.image();
        List<OptionalLong> epochs = new ArrayList<>();
        Map<NodeId, List<Hint>> byOwner = new TreeMap<>();
        Set<Hint> onlyCopies = Sets.newIdentityHashSet();
        for (Hint hint : hints) {
            Optional<ShardInfo> shard = shardOf(image, hint);
            if (shard.isEmpty()) {
                epochs.add(OptionalLong.empty()); // dropped meanwhile
                continue;
            }
            Hint moved = hint.forOwners(hint.atMillis(), shard.get().ownerEpoch());
            for (NodeId owner : receivers(shard.get(), node, hint)) {
                byOwner.computeIfAbsent(owner, first -> new ArrayList<>()).add(moved);
            }
            boolean owns = shard.get().owner(node).isPresent();
            epochs.add(owns ? OptionalLong.of(moved.ownerEpoch()) : OptionalLong.empty());
            if (!owns && hint.acknowledged()) {
                onlyCopies.add(moved);
            }
        }
        keep(image, byOwner, onlyCopies);
        return epochs;
    }

    private static Optional<ShardInfo> shardOf(ClusterImage image, Hint hint) {
        ShardId id = new ShardId(hint.shard());
        return image.shard(id).or(() -> image.setAside(id)).map(ShardPlace::shard);
    }

    private static boolean isFilling(ClusterImage image, Hint hint, NodeId node) {
        return shardOf(image, hint).orElseThrow().ownersThatAre(OwnerState.FILLING).contains(node);
    }

    private static Set<NodeId> receivers(ShardInfo shard, NodeId node, Hint hint) {
        Set<NodeId> others = new TreeSet<>(shard.ownerNodes());
        if (others.remove(node)) {
            others.retainAll(shard.ownersSince(hint.ownerEpoch()));
        }
        return others;
    }

    /**
     * @param onlyCopies each must get into the queue of an owner that counts (rules.md O1); those
     *     that do are taken out
     */
    private void keep(ClusterImage image, Map<NodeId, List<Hint>> byOwner, Set<Hint> onlyCopies)
            throws IOException {
        for (Map.Entry<NodeId, List<Hint>> owner : byOwner.entrySet()) {
            List<Kept> kept = store.keepMoved(owner.getKey(), owner.getValue());
            for (int i = 0; i < kept.size(); i++) {
                Hint hint = owner.getValue().get(i);
                if (kept.get(i) == Kept.HINT && !isFilling(image, hint, owner.getKey())) {
                    onlyCopies.remove(hint);
                }
            }
        }
        if (!onlyCopies.isEmpty()) {
            throw new IOException(
                    "no queue for an owner of shard "
                            + onlyCopies.iterator().next().shard()
                            + " has room for points that are nowhere else");
        }
    }

    @Override
    public boolean canBecomeDebt(Hint hint) {
        return store.canBecomeDebt(hint);
    }

    @Override
    public void owed(NodeId node, List<Hint> hints, Debt.Why why) throws IOException {
        store.owed(node, hints, why);
    }

    @Override
    public void settledAbove(NodeId node, Hint hint) throws IOException {
        aside.put(node, hint);
    }
}
