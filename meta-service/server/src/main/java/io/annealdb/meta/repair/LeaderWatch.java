package io.annealdb.meta.repair;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.image.decide.HeldByJobs;
import io.annealdb.image.repair.RepairConfig;
import io.annealdb.meta.liveness.LivenessTable;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.DebtProto;
import io.annealdb.proto.NodeQueuesProto;
import io.annealdb.proto.ShardHealthProto;
import io.annealdb.proto.ShardRootProto;
import io.annealdb.repair.antientropy.AntiEntropySettings;
import io.annealdb.repair.antientropy.ClusterWatch;
import io.annealdb.repair.antientropy.ShardFacts;
import io.annealdb.repair.job.RepairKind;
import io.annealdb.repair.owner.OwnerRoots;
import io.annealdb.repair.owner.Owners;
import io.annealdb.repair.owner.PendingAnswer;
import io.annealdb.repair.owner.RootsQuestion;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What the leader's image and the heartbeats say of every shard. */
public final class LeaderWatch implements ClusterWatch {
    private final Supplier<ClusterImage> image;
    private final LivenessTable liveness;
    private final Owners owners;

    /**
     * @param owners asked for their roots alone
     */
    public LeaderWatch(Supplier<ClusterImage> image, LivenessTable liveness, Owners owners) {
        this.image = image;
        this.liveness = liveness;
        this.owners = owners;
    }

    @Override
    public AntiEntropySettings settings(Instant now) {
        RepairConfig config = image.get().repairConfig();
        return new AntiEntropySettings(
                config.enabled(),
                config.mayRun(now),
                Duration.ofMillis(config.checkIntervalMillis()),
                AntiEntropySettings.STANDING,
                config.maxConcurrent(),
                config.rate());
    }

    @Override
    public List<ShardFacts> shards() {
        ClusterImage now = image.get();
        Set<NodeId> living = new HashSet<>(liveness.living(now));
        Trouble trouble = Trouble.of(liveness.queues(now), living);
        Set<ShardId> busy = HeldByJobs.shards(now);
        return now.shards().stream()
                .map(place -> facts(now, place, living, trouble, busy))
                .toList();
    }

    private static ShardFacts facts(
            ClusterImage now,
            ShardPlace place,
            Set<NodeId> living,
            Trouble trouble,
            Set<ShardId> busy) {
        ShardId shard = place.shard().id();
        List<NodeId> owners = place.shard().ownerNodes();
        Set<NodeId> live = owners.stream().filter(living::contains).collect(Collectors.toSet());
        return new ShardFacts(
                shard,
                place.shard().ownerEpoch(),
                owners,
                live,
                now.certificate(shard)
                        .filter(known -> known.ownerEpoch() == place.shard().ownerEpoch()),
                live.stream().anyMatch(owner -> trouble.debts().contains(new Copy(shard, owner))),
                live.stream().anyMatch(owner -> trouble.lost().contains(new Copy(shard, owner))),
                live.stream()
                        .filter(trouble.hintBytes()::containsKey)
                        .collect(Collectors.toMap(owner -> owner, trouble.hintBytes()::get)),
                trouble.suspected().contains(shard),
                busy.contains(shard));
    }

    @Override
    public int jobs() {
        return (int)
                image.get().repairs().stream()
                        .filter(job -> job.order().kind() == RepairKind.BACKGROUND)
                        .filter(JobQueue::wantsToRun)
                        .count();
    }

    @Override
    public long closed() {
        return liveness.closed().least(image.get()).orElse(0);
    }

    @Override
    public PendingAnswer<OwnerRoots> askRoots(NodeId owner, List<ShardId> shards, long at) {
        return owners.askRoots(owner, RootsQuestion.look(shards, at));
    }

    /** A shard on an owner. */
    private record Copy(ShardId shard, NodeId owner) {}

    /**
     * What the nodes have told of.
     *
     * @param debts copies that are known to lack something
     * @param lost copies that are missing or damaged
     * @param hintBytes by the node that they wait for
     * @param suspected shards of which living nodes have heard that copies differ
     */
    private record Trouble(
            Set<Copy> debts, Set<Copy> lost, Map<NodeId, Long> hintBytes, Set<ShardId> suspected) {
        static Trouble of(List<NodeQueuesProto> told, Set<NodeId> living) {
            Set<Copy> debts = new HashSet<>();
            Set<Copy> lost = new HashSet<>();
            Map<NodeId, Long> hintBytes = new HashMap<>();
            Set<ShardId> suspected = new HashSet<>();
            for (NodeQueuesProto node : told) {
                for (DebtProto debt : node.getDebtsList()) {
                    debts.add(
                            new Copy(
                                    new ShardId(debt.getShardId()), new NodeId(debt.getForNode())));
                }
                for (ShardRootProto copy : node.getTroubledList()) {
                    if (copy.getHealth() == ShardHealthProto.MISSING
                            || copy.getHealth() == ShardHealthProto.DAMAGED) {
                        lost.add(
                                new Copy(
                                        new ShardId(copy.getShardId()),
                                        new NodeId(node.getNodeId())));
                    }
                }
                if (living.contains(new NodeId(node.getNodeId()))) {
                    node.getHintsList().stream()
                            .filter(queue -> queue.getBytes() > 0)
                            .filter(queue -> queue.getForNode() > 0) // 0: no group, so no owner yet
                            .forEach(queue ->
                                    hintBytes.merge(
                                            new NodeId(queue.getForNode()),
                                            queue.getBytes(),
                                            Long::sum));
                    node.getSuspectedList().forEach(id -> suspected.add(new ShardId(id)));
                }
            }
            return new Trouble(debts, lost, hintBytes, suspected);
        }
    }
}
