package io.annealdb.image.decide;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.ShardId;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardRepair;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which shards no other job may repair. A job lets go of a shard that it has finished, unless the
 * owners are yet to be put back: a rebalance may run for days, and copies get lost meanwhile.
 */
public final class HeldByJobs {
    private HeldByJobs() {}

    /** The shards that any job holds. */
    public static Set<ShardId> shards(ClusterImage image) {
        return image.repairs().stream()
                .filter(job -> !job.state().ended())
                .flatMap(job -> job.shards().stream())
                .filter(repair -> isHeld(image, repair))
                .map(ShardRepair::shard)
                .collect(Collectors.toSet());
    }

    static boolean holds(ClusterImage image, RepairJob job, ShardId shard) {
        return job.shard(shard).filter(repair -> isHeld(image, repair)).isPresent();
    }

    private static boolean isHeld(ClusterImage image, ShardRepair repair) {
        return image.rules() < MetaRules.SAFE_MOVES
                || !repair.finished()
                || image.shard(repair.shard())
                        .map(ShardPlace::shard)
                        .filter(ShardInfo::changesOwners)
                        .isPresent();
    }
}
