package io.annealdb.data.repair;

import io.annealdb.data.image.ImageCache;
import io.annealdb.data.local.OwnedShards;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.storage.Engine;
import io.annealdb.storage.Shard;
import java.io.IOException;
import java.util.Optional;

/** This node's copies of the shards that it owns; an orphan is none (rules.md O5). */
final class OwnCopies {
    private final NodeId self;
    private final ImageCache images;
    private final OwnedShards shards;
    private final Engine engine;
    private final Adoption adoption;

    OwnCopies(
            NodeId self, ImageCache images, OwnedShards shards, Engine engine, Adoption adoption) {
        this.self = self;
        this.images = images;
        this.shards = shards;
        this.engine = engine;
        this.adoption = adoption;
    }

    /**
     * Returns once the image here has these owners, or later ones: then what is stored in the copy
     * reaches all of them, whatever its coordinator knew (rules.md O1).
     *
     * @throws RefusedException if meta does not tell
     */
    void knowOwners(ShardId id, long ownerEpoch) {
        if (knows(images.image(), id, ownerEpoch)) {
            return;
        }
        try {
            images.linearizable();
        } catch (MetaUnavailableException e) {
            throw new RefusedException(
                    "node %s does not know the new owners of shard %s yet: %s"
                            .formatted(self, id, e.getMessage()));
        }
    }

    private static boolean knows(ClusterImage image, ShardId id, long ownerEpoch) {
        return image.shard(id)
                .filter(place -> place.shard().ownerEpoch() >= ownerEpoch)
                .isPresent();
    }

    /** The copy, made if this node owns the shard and has not met it yet; empty if it is none's. */
    Optional<Shard> find(ShardId id) throws IOException {
        Optional<Shard> held = engine.shard(id);
        ClusterImage image = images.image();
        Optional<ShardPlace> place = image.shard(id);
        if (held.isEmpty() && place.isEmpty()) {
            image = images.linearizable();
            place = image.shard(id);
        }
        if (place.isEmpty() || place.get().shard().owner(self).isEmpty()) {
            return Optional.empty(); // dropped, or an orphan: never a source
        }
        Shard shard = shards.open(image, place.get());
        adoption.adoptPostponed(shard);
        return Optional.of(shard);
    }

    /**
     * @throws RefusedException if this node does not own the shard
     */
    Shard owned(ShardId id) throws IOException {
        return find(id).orElseThrow(
                        () -> new RefusedException("node " + self + " does not own shard " + id));
    }
}
