package io.annealdb.image.decide;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.DroppedInfo;
import io.annealdb.image.MetaRecord;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.image.ShardGroupInfo;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.SubscriptionInfo;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.Undrop;
import io.annealdb.repair.job.ShardCertificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What was dropped comes back as it was, with its shards on the nodes that owned them. Where its
 * place was taken since, it gets another name; nothing that was written since is touched.
 */
final class UndropDecisions {
    private UndropDecisions() {}

    static void undrop(DecisionDraft draft, Undrop asked) {
        ClusterImage image = draft.image();
        DroppedInfo dropped =
                image.dropped().stream()
                        .filter(each -> each.id() == asked.getId())
                        .findFirst()
                        .orElseThrow(() ->
                                Refusal.because(
                                        "d-"
                                                + asked.getId()
                                                + " cannot be brought back: it is back, or"
                                                + " its time is over. `anneal dropped`"
                                                + " lists what can."));
        String as = asked.getAs();
        if (!as.isEmpty()) {
            PolicyDecisions.checkName(as);
        }
        DatabaseInfo restored =
                switch (dropped.kind()) {
                    case DATABASE -> database(image, dropped, as);
                    case POLICY -> policy(image, dropped, as);
                    case GROUPS -> groups(draft, dropped, as);
                };
        boolean renamed = !restored.name().equals(dropped.remains().name());
        draft.add(
                new MetaRecord.Undropped(
                        dropped.id(),
                        restored,
                        renamed ? List.of() : dropped.queries(), // their text names the old one
                        subscriptions(dropped, restored.name(), as),
                        dropped.grants(),
                        certificates(dropped, restored)));
    }

    private static DatabaseInfo database(ClusterImage image, DroppedInfo dropped, String as) {
        DatabaseInfo old = dropped.remains();
        String name = as.isEmpty() ? old.name() : as;
        if (image.database(name).isPresent()) {
            throw taken(dropped, "database " + name);
        }
        return new DatabaseInfo(
                old.id(),
                name,
                old.defaultPolicy(),
                old.policies().stream()
                        .map(policy -> policy.withGroups(owned(image, policy.groups())))
                        .toList());
    }

    private static DatabaseInfo policy(ClusterImage image, DroppedInfo dropped, String as) {
        RetentionPolicyInfo old = dropped.policy();
        return withPolicy(image, dropped, old.named(as.isEmpty() ? old.name() : as), old.groups());
    }

    private static DatabaseInfo withPolicy(
            ClusterImage image,
            DroppedInfo dropped,
            RetentionPolicyInfo policy,
            List<ShardGroupInfo> groups) {
        DatabaseInfo database = databaseOf(image, dropped);
        if (has(database, policy.name())) {
            throw taken(dropped, "retention policy " + policy.name());
        }
        List<RetentionPolicyInfo> all = new ArrayList<>(database.policies());
        all.add(policy.withGroups(owned(image, groups)));
        return database.with(all);
    }

    /** With a name the groups get a policy of their own, which keeps them for ever. */
    private static DatabaseInfo groups(DecisionDraft draft, DroppedInfo dropped, String as) {
        ClusterImage image = draft.image();
        RetentionPolicyInfo old = dropped.policy();
        if (!as.isEmpty()) {
            return withPolicy(
                    image,
                    dropped,
                    new RetentionPolicyInfo(
                            as, 0, old.groupDuration(), old.replication(), List.of()),
                    dropped.only()
                            .map(only -> alone(image, old.groups().get(0), only))
                            .map(List::of)
                            .orElse(old.groups()));
        }
        DatabaseInfo database = databaseOf(image, dropped);
        if (!has(database, old.name())) {
            throw Refusal.because(
                    "Retention policy "
                            + old.name()
                            + " of database "
                            + database.name()
                            + " is not there any more. Bring it back first, or give this another"
                            + " one: anneal undrop "
                            + dropped.name()
                            + " --as NAME");
        }
        return database.with(
                database.policies().stream()
                        .map(policy ->
                                policy.name().equals(old.name())
                                        ? into(draft, policy, dropped)
                                        : policy)
                        .toList());
    }

    private static RetentionPolicyInfo into(
            DecisionDraft draft, RetentionPolicyInfo policy, DroppedInfo dropped) {
        for (ShardGroupInfo group : dropped.policy().groups()) {
            if (draft.isPast(policy, group.range())) {
                throw Refusal.because(
                        "Retention policy "
                                + policy.name()
                                + " keeps "
                                + DropDecisions.text(policy.duration())
                                + ", so "
                                + dropped.name()
                                + " would be dropped again at once. Have it keep more (ALTER"
                                + " RETENTION POLICY), or bring this back into a policy of its own,"
                                + " which keeps it for ever: anneal undrop "
                                + dropped.name()
                                + " --as NAME");
            }
            if (dropped.only().isPresent() || policy.takesSomeOf(group.written())) {
                throw Refusal.because(
                        "Since "
                                + dropped.name()
                                + " was dropped, its time has other shards, which may hold new"
                                + " points. Bring it back into a retention policy of its own, from"
                                + " which SELECT * INTO copies: anneal undrop "
                                + dropped.name()
                                + " --as NAME");
            }
        }
        List<ShardGroupInfo> all = new ArrayList<>(policy.groups());
        all.addAll(owned(draft.image(), dropped.policy().groups()));
        all.sort(Comparator.comparingLong(group -> group.range().start()));
        return policy.withGroups(all);
    }

    /** One shard of a group is nothing without the others: empty ones stand for those. */
    private static ShardGroupInfo alone(ClusterImage image, ShardGroupInfo group, ShardId only) {
        List<ShardInfo> shards = new ArrayList<>();
        long next = image.next().shard();
        for (ShardInfo shard : group.shards()) {
            shards.add(
                    shard.id().equals(only)
                            ? shard
                            : new ShardInfo(new ShardId(next++), shard.owners(), shard.grid(), 0));
        }
        return new ShardGroupInfo(image.next().group(), group.range(), group.writtenTo(), shards);
    }

    /** On those of their owners that still belong to the cluster. */
    private static List<ShardGroupInfo> owned(ClusterImage image, List<ShardGroupInfo> groups) {
        UnaryOperator<ShardInfo> back =
                shard ->
                        shard.ownerEpoch() == 0
                                ? shard.ownedBy(owners(image, shard))
                                : shard.broughtBack(owners(image, shard));
        return groups.stream()
                .map(group -> group.withShards(group.shards().stream().map(back).toList()))
                .toList();
    }

    private static List<Owner> owners(ClusterImage image, ShardInfo shard) {
        List<Owner> left =
                shard.owners().stream()
                        .filter(owner -> owner.state() != OwnerState.FILLING)
                        .filter(owner -> image.dataNode(owner.node()).isPresent())
                        .map(owner -> new Owner(owner.node(), OwnerState.SERVING))
                        .toList();
        boolean mayHaveHeir =
                image.rules() >= MetaRules.LAST_COPIES && !image.dataNodes().isEmpty();
        if (left.isEmpty() && mayHaveHeir) { // it is missing there; the others must not be lost too
            List<DataNodeInfo> nodes = image.dataNodes();
            NodeId heir = nodes.get((int) (shard.id().value() % nodes.size())).id();
            return List.of(new Owner(heir, OwnerState.SERVING));
        }
        if (left.isEmpty()) {
            throw Refusal.because(
                    "Shard "
                            + shard.id()
                            + " cannot be brought back: all data nodes that held it have been"
                            + " removed from the cluster.");
        }
        return left;
    }

    private static DatabaseInfo databaseOf(ClusterImage image, DroppedInfo dropped) {
        DatabaseInfo old = dropped.remains();
        return image.database(old.id())
                .or(() -> image.database(old.name()))
                .orElseThrow(() ->
                        Refusal.because(
                                "Database "
                                        + old.name()
                                        + " is not there any more. Bring it back first:"
                                        + " `anneal dropped` lists it. Or make it anew."));
    }

    private static boolean has(DatabaseInfo database, String policy) {
        return database.policies().stream().anyMatch(each -> each.name().equals(policy));
    }

    private static Refusal taken(DroppedInfo dropped, String what) {
        return Refusal.because(
                "There is another "
                        + what
                        + " by now. Bring this one back under another name: anneal undrop "
                        + dropped.name()
                        + " --as NAME");
    }

    private static List<SubscriptionInfo> subscriptions(
            DroppedInfo dropped, String database, String as) {
        boolean policyRenamed = dropped.kind() == DroppedInfo.Kind.POLICY && !as.isEmpty();
        return dropped.subscriptions().stream()
                .map(each ->
                        new SubscriptionInfo(
                                database,
                                policyRenamed ? as : each.policy(),
                                each.name(),
                                each.all(),
                                each.destinations()))
                .toList();
    }

    /** What owners have settled stays so, for nobody has written to them since. */
    private static List<ShardCertificate> certificates(DroppedInfo dropped, DatabaseInfo restored) {
        Map<ShardId, ShardInfo> now =
                restored.policies().stream()
                        .flatMap(policy -> policy.groups().stream())
                        .flatMap(group -> group.shards().stream())
                        .collect(Collectors.toMap(ShardInfo::id, Function.identity()));
        return dropped.certificates().stream()
                .map(each ->
                        Optional.ofNullable(now.get(each.shard()))
                                .filter(s -> each.ownerEpoch() == s.ownerEpoch() - 1)
                                .map(s -> each.ofEpoch(s.ownerEpoch())))
                .flatMap(Optional::stream)
                .toList();
    }
}
