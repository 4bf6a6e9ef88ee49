package io.annealdb.cli.simulator;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.job.ShardRepair;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Tells {@link Copies} which ones count no more, since their node owns the shard no more: nobody
 * reads an orphan (rules.md O5). A copy that was still being filled never was one (O1). An owner
 * that the ring has found equal may have lost its disk by the time of the record: that counts as
 * lost after it.
 */
final class DepartedOwners {
    private final World world;
    private final Copies copies;
    private final Predicate<NodeId> up;
    private Map<ShardId, List<Owner>> before = Map.of();

    DepartedOwners(World world, Copies copies, Predicate<NodeId> up) {
        this.world = world;
        this.copies = copies;
        this.up = up;
    }

    /** To be called with each image. */
    void changed(ClusterImage image) {
        before.forEach((shard, owners) ->
                image.shard(shard)
                        .map(ShardPlace::shard)
                        .filter(now -> !now.owners().equals(owners))
                        .ifPresent(now -> changed(image, owners, now)));
        Map<ShardId, List<Owner>> owners = new TreeMap<>(before); // what was dropped may come back
        image.shards().forEach(place -> owners.put(place.shard().id(), place.shard().owners()));
        before = owners;
    }

    private void changed(ClusterImage image, List<Owner> owners, ShardInfo now) {
        world.note("shard " + now.id() + " has owners " + now.owners());
        List<NodeId> equal =
                image.repairs().stream()
                        .flatMap(job -> job.shards().stream())
                        .filter(repair -> repair.shard().equals(now.id()))
                        .reduce((earlier, later) -> later)
                        .filter(last -> !now.changesOwners())
                        .map(ShardRepair::equal)
                        .orElse(List.of());
        copies.equal(now.id(), equal.stream().filter(up).toList());
        boolean oneThatStaysHadAll = equal.stream().anyMatch(now.ownerNodes()::contains);
        for (Owner owner : owners) {
            if (now.owner(owner.node()).isPresent()) {
                continue;
            }
            if (owner.state() == OwnerState.FILLING || oneThatStaysHadAll) {
                copies.lost(owner.node(), now.id());
            } else {
                copies.left(owner.node(), now.id(), now.ownerNodes());
            }
        }
    }
}
