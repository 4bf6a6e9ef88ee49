package io.annealdb.image.decide;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.MetaRecord;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.image.ShardGroupInfo;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.image.placement.Placement;
import io.annealdb.image.placement.Placement.Preference;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.TimeRange;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.proto.CreateNextGroups;
import io.annealdb.proto.CutGroups;
import io.annealdb.proto.DropExpired;
import io.annealdb.proto.DropShard;
import io.annealdb.proto.EnsureGroups;
import io.annealdb.proto.GroupCutProto;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Decisions about shard groups: which are made, who owns their shards, when they go. */
final class GroupDecisions {
    private GroupDecisions() {}

    /** A time that the policy keeps no more gets no group: it would be dropped at once. */
    static void ensureGroups(DecisionDraft draft, EnsureGroups asked) {
        DatabaseInfo database = PolicyDecisions.databaseOf(draft.image(), asked.getDatabase());
        RetentionPolicyInfo policy =
                database.policy(asked.getRetentionPolicy())
                        .orElseThrow(() ->
                                Refusal.because(
                                        "retention policy not found: "
                                                + (asked.getRetentionPolicy().isEmpty()
                                                        ? database.defaultPolicy()
                                                        : asked.getRetentionPolicy())));
        Set<NodeId> living = nodes(asked.getLivingList());
        GroupLengths lengths = GroupLengths.of(draft, policy, asked.getTimesList());
        boolean withEnds =
                draft.image().rules() >= MetaRules.SAFE_MOVES
                        && asked.getEndsCount() == asked.getTimesCount();
        for (int i = 0; i < asked.getTimesCount(); i++) {
            long time = asked.getTimes(i);
            boolean given = withEnds && time < asked.getEnds(i);
            ensureGroup(
                    draft,
                    database.name(),
                    policy.name(),
                    time,
                    given ? GroupLengths.until(asked.getEnds(i)) : lengths,
                    living,
                    Preference.FEWEST_SHARDS);
        }
    }

    /** Where a group ends soon, whether or not it has points: meta does not know. */
    static void createNextGroups(DecisionDraft draft, CreateNextGroups asked) {
        Set<NodeId> living = nodes(asked.getLivingList());
        long now = draft.nowNanos();
        for (DatabaseInfo database : draft.image().databases()) {
            for (RetentionPolicyInfo policy : database.policies()) {
                for (ShardGroupInfo group : policy.groups()) {
                    long end = group.range().end();
                    if (now < end && end - now <= asked.getAhead() && end != Long.MAX_VALUE) {
                        ensureGroup(
                                draft,
                                database.name(),
                                policy.name(),
                                end,
                                GroupLengths.USUAL,
                                living,
                                Preference.FEWEST_SHARDS);
                    }
                }
            }
        }
    }

    static void dropExpired(DecisionDraft draft, DropExpired asked) {
        if (draft.image().rules() >= MetaRules.SET_ASIDE) {
            DropDecisions.dropExpired(draft, asked);
            return;
        }
        for (DatabaseInfo database : draft.image().databases()) {
            for (RetentionPolicyInfo policy : database.policies()) {
                for (ShardGroupInfo group : policy.groups()) {
                    if (policy.expired(group.range(), draft.nowNanos())) {
                        draft.add(
                                new MetaRecord.GroupDropped(
                                        database.name(), policy.name(), group.id()));
                    }
                }
            }
        }
    }

    /**
     * Its time is free again. Where other shards share the group, an empty one takes its place: the
     * series of the others depend on their number. What is not there is dropped already.
     */
    static void dropShard(DecisionDraft draft, DropShard asked) {
        if (asked.getShardId() < 1) {
            return;
        }
        ShardPlace place = draft.image().shard(new ShardId(asked.getShardId())).orElse(null);
        if (place == null) {
            return;
        }
        DropDecisions.setAside(draft, place);
        if (place.group().shards().size() == 1) {
            draft.add(
                    new MetaRecord.GroupDropped(
                            place.database().name(), place.policy().name(), place.group().id()));
            return;
        }
        ShardInfo dropped = place.shard();
        draft.add(
                new MetaRecord.ShardEmptied(
                        dropped.id(),
                        new ShardInfo(
                                new ShardId(draft.image().next().shard()),
                                dropped.owners().stream()
                                        .filter(owner -> owner.state() != OwnerState.FILLING)
                                        .map(owner -> new Owner(owner.node(), OwnerState.SERVING))
                                        .toList(),
                                new GridGeometry(place.group().range(), draft.image().hashKey()),
                                1)));
    }

    /**
     * A group that has gone, or is cut as early already, is passed over: the command may come
     * twice.
     */
    static void cut(DecisionDraft draft, CutGroups asked) {
        if (draft.image().rules() < MetaRules.CUT_GROUPS) {
            throw Refusal.because(
                    "A meta node runs an older release that cannot end shard groups early. Run one"
                            + " release on all of them first.");
        }
        refuseUnable(draft.image(), asked.getUnableList());
        Set<NodeId> living = nodes(asked.getLivingList());
        for (GroupCutProto cut : asked.getCutsList()) {
            for (DatabaseInfo database : draft.image().databases()) {
                for (RetentionPolicyInfo policy : database.policies()) {
                    policy.groupAt(cut.getAt())
                            .filter(group -> group.id() == cut.getGroupId())
                            .filter(group -> group.range().start() < cut.getAt())
                            .ifPresent(group ->
                                    cut(draft, database, policy, group, cut.getAt(), living));
                }
            }
        }
    }

    private static void cut(
            DecisionDraft draft,
            DatabaseInfo database,
            RetentionPolicyInfo policy,
            ShardGroupInfo group,
            long at,
            Set<NodeId> living) {
        draft.add(new MetaRecord.GroupCut(database.name(), policy.name(), group.id(), at));
        ensureGroup(
                draft,
                database.name(),
                policy.name(),
                at,
                GroupLengths.USUAL,
                living,
                Preference.ALL_NODES);
    }

    private static void refuseUnable(ClusterImage image, List<Integer> unable) {
        List<String> names =
                image.dataNodes().stream()
                        .filter(node -> unable.contains(node.id().value()))
                        .map(DataNodeInfo::name)
                        .toList();
        if (!names.isEmpty()) {
            throw Refusal.because(
                    "These data nodes run an older release that cannot read what comes of it, or"
                            + " are away: "
                            + String.join(", ", names)
                            + ". Start them with the release of the others, or remove them first.");
        }
    }

    private static void ensureGroup(
            DecisionDraft draft,
            String database,
            String policyName,
            long time,
            GroupLengths lengths,
            Set<NodeId> living,
            Preference preference) {
        ClusterImage image = draft.image();
        RetentionPolicyInfo policy = image.policy(database, policyName).orElseThrow();
        if (time == Long.MAX_VALUE || policy.groupAt(time).isPresent()) {
            return;
        }
        TimeRange range = between(policy, time, lengths);
        if (draft.isPast(policy, range)) {
            return;
        }
        if (image.dataNodes().isEmpty()) {
            throw Refusal.because(
                    "No data node is registered, so a shard has no place to be. Start one.");
        }
        draft.add(
                new MetaRecord.GroupCreated(
                        database, policyName, newGroup(image, policy, range, living, preference)));
    }

    /**
     * The range of a new group: after a change of the group duration its neighbours may reach into
     * it, and keep what they have.
     */
    private static TimeRange between(RetentionPolicyInfo policy, long time, GroupLengths lengths) {
        TimeRange range = lengths.around(time, policy);
        int after = policy.firstGroupAfter(time);
        long start = range.start();
        long end = range.end();
        if (after > 0) {
            start = Math.max(start, policy.groups().get(after - 1).writtenTo());
        }
        if (after < policy.groups().size()) {
            end = Math.min(end, policy.groups().get(after).range().start());
        }
        return new TimeRange(start, end);
    }

    private static ShardGroupInfo newGroup(
            ClusterImage image,
            RetentionPolicyInfo policy,
            TimeRange range,
            Set<NodeId> living,
            Preference preference) {
        List<List<NodeId>> placed =
                Placement.place(candidates(image), living, policy.replication(), preference);
        GridGeometry grid = new GridGeometry(range, image.hashKey());
        List<ShardInfo> shards = new ArrayList<>();
        for (List<NodeId> owners : placed) {
            shards.add(
                    new ShardInfo(
                            new ShardId(image.next().shard() + shards.size()),
                            owners.stream()
                                    .map(node -> new Owner(node, OwnerState.SERVING))
                                    .toList(),
                            grid,
                            1));
        }
        return new ShardGroupInfo(image.next().group(), range, shards);
    }

    /** Nodes that may get new shards: those that are drained only if there are no others. */
    static List<Placement.Candidate> candidates(ClusterImage image) {
        List<DataNodeInfo> staying =
                image.dataNodes().stream().filter(node -> !node.draining()).toList();
        return loads(image, staying.isEmpty() ? image.dataNodes() : staying);
    }

    /** All data nodes, with what they carry. */
    static List<Placement.Candidate> loads(ClusterImage image) {
        return loads(image, image.dataNodes());
    }

    private static List<Placement.Candidate> loads(ClusterImage image, List<DataNodeInfo> nodes) {
        return nodes.stream()
                .map(node ->
                        new Placement.Candidate(node.id(), node.zone(), image.copiesOn(node.id())))
                .toList();
    }

    private static Set<NodeId> nodes(List<Integer> ids) {
        return ids.stream().map(NodeId::new).collect(Collectors.toSet());
    }
}
