package io.annealdb.repair.owner;

import io.annealdb.points.ShardId;
import java.util.Map;
import java.util.Set;

/**
 * One owner's answer about several shards.
 *
 * @param summing large copies that it is still summing, and has no root of
 * @param messageBytes of question and answer, without framing and without what sets the fence
 */
public record OwnerRoots(Map<ShardId, OwnerRoot> byShard, Set<ShardId> summing, long messageBytes) {
    public OwnerRoots {
        byShard = Map.copyOf(byShard);
        summing = Set.copyOf(summing);
    }
}
