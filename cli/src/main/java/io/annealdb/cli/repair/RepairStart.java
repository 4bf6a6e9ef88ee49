package io.annealdb.cli.repair;

import io.annealdb.cli.check.OwnerRoots;
import io.annealdb.cli.check.ShardScope;
import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.StartRepair;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.owner.OwnerRoot;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A repair as an operator asks for it.
 *
 * @param start where rings begin; empty: each draws its own
 * @param rate bytes a second; 0 is unlimited
 * @param plan begin only if the digests are still those of the dry run with this hash
 * @param acceptLoss serve what is left of shards that no owner holds whole
 */
public record RepairStart(
        ShardScope scope,
        Optional<NodeId> start,
        long rate,
        Optional<String> plan,
        boolean acceptLoss) {

    /**
     * Starts the job. Meta answers the same time and seed with the same job.
     *
     * @return its number
     * @throws CommandFailure if the plan is another by now, or nobody holds a shard any more
     */
    public long begin(ClusterConnection connection, ClusterImage image, Instant now, long seed) {
        List<ShardPlace> places = scope.in(image);
        OwnerRoots roots = OwnerRoots.gather(connection, image, places);
        if (plan.isPresent() || acceptLoss) {
            roots.requireSummed();
        }
        PlanDigest digest = new PlanDigest(places, roots, start);
        plan.ifPresent(hash -> refuseChanged(hash, digest.hash()));
        if (!acceptLoss) {
            refuseLost(places, roots);
        }
        StartRepair.Builder job =
                StartRepair.newBuilder()
                        .setRate(rate)
                        .setAcceptLoss(acceptLoss)
                        .setSeed(seed)
                        .setDraw(digest.draw());
        plan.ifPresent(hash -> job.addAllPlan(digest.shards()));
        scope.database().ifPresent(job::setDatabase);
        scope.shard().ifPresent(job::setShardId);
        start.ifPresent(node -> job.setStartNode(node.value()));
        return connection
                .meta()
                .execute(MetaCommand.newBuilder().setStartRepair(job), now)
                .getRepairId();
    }

    private static void refuseChanged(String planned, String now) {
        if (!planned.equals(now)) {
            throw CommandFailure.failed(
                    "the plan is "
                            + now
                            + " by now, not "
                            + planned
                            + ": replicas have changed since, or the shards or the start were"
                            + " others. Nothing is changed; run --dry-run again.");
        }
    }

    /**
     * A ring spreads what somebody holds; where all owners answer and none does, it cannot help.
     */
    private static void refuseLost(List<ShardPlace> places, OwnerRoots roots) {
        List<ShardId> lost =
                places.stream()
                        .filter(place -> isLost(place, roots.of(place.shard().id()).values()))
                        .map(place -> place.shard().id())
                        .toList();
        if (!lost.isEmpty()) {
            throw CommandFailure.failed(
                    "no owner holds "
                            + (lost.size() == 1 ? "shard " : "shards ")
                            + lost.stream().map(ShardId::toString).collect(Collectors.joining(", "))
                            + " any more. Bring back a node or a folder that does, or give"
                            + " --accept-loss to serve what is left; --shard repairs others"
                            + " meanwhile.");
        }
    }

    private static boolean isLost(ShardPlace place, Collection<OwnerRoot> answers) {
        return answers.size() == place.shard().owners().size()
                && answers.stream().allMatch(root -> root.health() == ReplicaHealth.MISSING);
    }
}
