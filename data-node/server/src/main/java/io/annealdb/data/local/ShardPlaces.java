package io.annealdb.data.local;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.ShardId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Where shards are in the current image, remembered until there is another: a query over a year
 * asks for the same hundreds again and again. Any thread may use it.
 */
final class ShardPlaces {
    private record Known(ClusterImage image, Map<ShardId, ShardPlace> places) {}

    private volatile Known known = new Known(ClusterImage.EMPTY, Map.of());

    /** As {@link ClusterImage#shard}. */
    Optional<ShardPlace> of(ClusterImage image, ShardId shard) {
        Known current = known;
        if (current.image != image) {
            current = new Known(image, new ConcurrentHashMap<>());
            known = current;
        }
        ShardPlace place = current.places.get(shard);
        if (place != null) {
            return Optional.of(place);
        }
        Optional<ShardPlace> found = image.shard(shard);
        if (found.isPresent()) {
            current.places.put(shard, found.get());
        }
        return found;
    }
}
