package io.annealdb.meta.repair;

import io.annealdb.image.ClosedStamps;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.job.ShardCertificate;
import io.annealdb.repair.owner.OwnerSet;
import io.annealdb.repair.owner.ShardOwners;
import io.annealdb.repair.owner.Watermark;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Who owns what and how far it has settled, by the newest image; how far it may, by heartbeats. */
public record ImageOwners(Supplier<ClusterImage> image, ClosedStamps closed)
        implements ShardOwners {
    @Override
    public Optional<OwnerSet> ownersOf(ShardId shard) {
        return image.get()
                .shard(shard)
                .map(ShardPlace::shard)
                .map(known ->
                        new OwnerSet(
                                known.ownerEpoch(),
                                known.ownerNodes(),
                                ownersThatAre(OwnerState.FILLING, known),
                                ownersThatAre(OwnerState.LEAVING, known)));
    }

    private static Set<NodeId> ownersThatAre(OwnerState state, ShardInfo shard) {
        return shard.owners().stream()
                .filter(owner -> owner.state() == state)
                .map(Owner::node)
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<ShardCertificate> certificateOf(ShardId shard) {
        return image.get().certificate(shard);
    }

    @Override
    public Watermark watermark() {
        ClusterImage now = image.get();
        return new Watermark(closed.least(now).orElse(0), closed.unheard(now));
    }

    @Override
    public String nameOf(NodeId node) {
        return image.get().nameOf(node);
    }
}
