package io.annealdb.data.report;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.ShardId;
import io.annealdb.proto.PeerProto;
import io.annealdb.proto.ShardPromiseProto;
import io.annealdb.proto.StatusReply;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardRepair;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that a data node can tell of its cluster at one moment.
 *
 * @param at when it was asked for
 * @param node that tells it
 * @param problems the worst first
 */
public record ClusterReport(
        String at,
        String node,
        StatusReport status,
        List<Shard> shards,
        List<HintsReport.Queue> hints,
        List<DebtsReport.Debt> debts,
        List<Problem> problems) {
    /** Owners answer other roots, and nobody has found a difference that stays. */
    static final String CHANGING = "changing";

    /**
     * One shard, with all that {@code anneal shards} tells of it.
     *
     * @param health certified, changed_since, uncertified, diverged, missing, unknown, changing
     * @param underReplicated it has fewer owners than its policy wants
     */
    public record Shard(
            @JsonUnwrapped ShardsReport.Shard shard, String health, boolean underReplicated) {}

    /**
     * @param seen what each node said when it was asked once
     */
    public static ClusterReport of(ClusterSnapshot seen, String node, Instant now) {
        return of(seen, changing(seen), node, now);
    }

    /**
     * @param seen with the shards that are equal but for what is being written
     */
    public static ClusterReport atRest(ClusterSnapshot seen, Instant now) {
        return of(seen, seen.equalAtRest(), "", now);
    }

    private static ClusterReport of(
            ClusterSnapshot seen, Set<ShardId> changing, String node, Instant now) {
        ClusterSnapshot view = seen.withEqualAtRest(changing);
        Map<ShardId, String> healths = new HashMap<>();
        ShardCopies.of(view)
                .forEach(copies ->
                        healths.put(
                                copies.place().shard().id(),
                                health(copies.health(), copies.place(), changing)));
        Set<ShardId> tooFew =
                view.image().underReplicated().stream()
                        .map(place -> place.shard().id())
                        .collect(Collectors.toSet());
        List<Shard> shards =
                ShardsReport.of(view, place -> true).shards().stream()
                        .map(shard -> {
                            ShardId id = new ShardId(shard.id());
                            return new Shard(shard, healths.get(id), tooFew.contains(id));
                        })
                        .toList();
        StatusReport status = StatusReport.of(view, now);
        List<HintsReport.Queue> hints = HintsReport.of(view).queues();
        List<DebtsReport.Debt> debts = DebtsReport.of(view).debts();
        return new ClusterReport(
                Json.timeOf(now),
                node,
                status,
                shards,
                hints,
                debts,
                Problems.of(status, shards, hints, debts, view.image().repairConfig()));
    }

    private static String health(
            ShardCopies.Health health, ShardPlace place, Set<ShardId> changing) {
        boolean whole =
                health != ShardCopies.Health.MISSING && health != ShardCopies.Health.UNKNOWN;
        return whole && changing.contains(place.shard().id())
                ? CHANGING
                : health.name().toLowerCase(Locale.ROOT);
    }

    /**
     * A shard that is written to never answers one root at one moment. Those that differ when they
     * stand still are known to gossip, to meta or to a job.
     */
    private static Set<ShardId> changing(ClusterSnapshot seen) {
        Set<ShardId> known = new HashSet<>();
        seen.data().values().stream()
                .flatMap(status -> status.getPeersList().stream())
                .map(PeerProto::getUnequalShardsList)
                .flatMap(List::stream)
                .forEach(id -> known.add(new ShardId(id)));
        seen.meta().map(StatusReply::getDifferingList).stream()
                .flatMap(List::stream)
                .map(ShardPromiseProto::getShardId)
                .forEach(id -> known.add(new ShardId(id)));
        repaired(seen.image()).forEach(known::add);
        return seen.differing().stream()
                .map(place -> place.shard().id())
                .filter(id -> !known.contains(id))
                .collect(Collectors.toSet());
    }

    private static Stream<ShardId> repaired(ClusterImage image) {
        return image.repairs().stream()
                .filter(job -> !job.state().ended())
                .map(RepairJob::shards)
                .flatMap(List::stream)
                .filter(shard -> !shard.certified())
                .map(ShardRepair::shard);
    }
}
