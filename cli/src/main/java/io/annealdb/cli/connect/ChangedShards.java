package io.annealdb.cli.connect;

import io.annealdb.cli.context.CommandFailure;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.ShardPlace;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * What has become of shards since a long command began. In the hours of a backup or an export they
 * expire, are dropped, or move to other nodes. For one thread.
 */
public final class ChangedShards {
    private final Supplier<ClusterImage> newest;
    private final InstantSource clock;
    private ClusterImage image;

    /**
     * @param first by which the command began
     */
    public ChangedShards(ClusterImage first, Supplier<ClusterImage> newest, InstantSource clock) {
        this.image = first;
        this.newest = newest;
        this.clock = clock;
    }

    /** As of the last {@link #update}. */
    public ClusterImage image() {
        return image;
    }

    /**
     * Asks meta; once for all shards that their owners have not given.
     *
     * @return whether anything is newer; false, too, if meta does not answer
     */
    public boolean update() {
        try {
            ClusterImage answered = newest.get();
            boolean newer =
                    answered.clusterId().equals(image.clusterId())
                            && answered.version() > image.version();
            image = newer ? answered : image;
            return newer;
        } catch (CommandFailure unreachable) {
            return false;
        }
    }

    /** The shard with its current owners, if these are not the ones that were asked. */
    public Optional<ShardInfo> moved(ShardInfo asked) {
        return image.shard(asked.id())
                .map(ShardPlace::shard)
                .filter(current -> !current.owners().equals(asked.owners()));
    }

    /**
     * Why a shard that no owner has given is missing; empty if it has expired, which loses nothing
     * that was to be kept.
     *
     * @param place as the command began with it
     * @param refusal of the owner that was asked last
     */
    public Optional<String> whyMissing(ShardPlace place, String refusal) {
        if (image.shard(place.shard().id()).isPresent()) {
            return Optional.of(refusal);
        }
        long now = TimeUnit.MILLISECONDS.toNanos(clock.millis());
        return place.policy().expired(place.group().range(), now)
                ? Optional.empty()
                : Optional.of(
                        "it was dropped from %s.%s meanwhile; run this again"
                                .formatted(place.database().name(), place.policy().name()));
    }
}
