package io.annealdb.cli.check;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.NodeId;
import java.util.List;
import java.util.function.Supplier;

/**
 * Whose copies of a shard are compared. Shards may move or be dropped while thousands are checked:
 * a node that has given its copy up since the check began is left out. Any thread.
 */
final class CheckedOwners {
    private final Supplier<ClusterImage> newest;
    private final boolean withFilling;
    private volatile ClusterImage current;

    /**
     * @param withFilling whether an owner counts whose copy is still to be made by a move
     */
    CheckedOwners(ClusterImage image, Supplier<ClusterImage> newest, boolean withFilling) {
        this.current = image;
        this.newest = newest;
        this.withFilling = withFilling;
    }

    List<NodeId> of(ShardPlace place) {
        return place.shard().owners().stream()
                .filter(owner -> withFilling || owner.state() != OwnerState.FILLING)
                .map(Owner::node)
                .filter(node -> stillOwns(node, place))
                .toList();
    }

    private boolean stillOwns(NodeId node, ShardPlace place) {
        return current.shard(place.shard().id())
                .flatMap(now -> now.shard().owner(node))
                .isPresent();
    }

    /**
     * Asks for the newest image, since an owner has refused; whether one of those is none any more.
     */
    boolean haveChanged(ShardPlace place, List<NodeId> asked) {
        refresh();
        return of(place).size() < asked.size();
    }

    synchronized void refresh() {
        current = newest.get();
    }
}
