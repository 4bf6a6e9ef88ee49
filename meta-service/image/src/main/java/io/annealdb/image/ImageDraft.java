package io.annealdb.image;

import io.annealdb.image.account.UserInfo;
import io.annealdb.image.history.History;
import io.annealdb.image.repair.AcceptedLoss;
import io.annealdb.image.repair.RepairConfig;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.HashKey;
import io.annealdb.points.keyed.KeyedList;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardCertificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The next image while records are applied to it. A record that does not fit the image it is
 * applied to is a bug in {@code decide.Decisions}, and stops.
 */
final class ImageDraft {
    String clusterId = "";
    long version;
    HashKey hashKey = new HashKey(0, 0);
    List<DataNodeInfo> dataNodes = new ArrayList<>();
    List<RemovedNode> removedNodes = new ArrayList<>();
    List<MetaNodeInfo> metaNodes = new ArrayList<>();
    List<DatabaseInfo> databases = new ArrayList<>();
    List<RepairJob> repairs = new ArrayList<>();
    RepairConfig repairConfig = RepairConfig.DEFAULT;
    List<AcceptedLoss> acceptedLosses = new ArrayList<>();
    KeyedList<ShardCertificate> certificates =
            KeyedList.of(each -> each.shard().value(), List.of());
    List<ContinuousQueryInfo> continuousQueries = new ArrayList<>();
    List<UserInfo> users = new ArrayList<>();
    List<SubscriptionInfo> subscriptions = new ArrayList<>();
    int defaultReplication;
    int rules;
    long lastBackup;
    boolean operatorLogin;
    History history = History.NONE;
    NextNumbers next = NextNumbers.FIRST;

    DroppedShards dropped = DroppedShards.NONE;

    /** Follows from the databases. */
    ShardIndex index = ShardIndex.EMPTY;

    ImageDraft() {}

    ImageDraft(ClusterImage image) {
        clusterId = image.clusterId();
        version = image.version();
        hashKey = image.hashKey();
        dataNodes = image.dataNodes();
        removedNodes = image.removedNodes();
        metaNodes = image.metaNodes();
        databases = image.databases();
        repairs = image.repairs();
        repairConfig = image.repairConfig();
        acceptedLosses = image.acceptedLosses();
        certificates = image.certificatesByShard();
        continuousQueries = image.continuousQueries();
        users = image.users();
        subscriptions = image.subscriptions();
        defaultReplication = image.defaultReplication();
        rules = image.rules();
        lastBackup = image.lastBackup();
        operatorLogin = image.operatorLogin();
        history = image.history();
        next = image.next();
        index = image.index();
        dropped = image.droppedShards();
    }

    /** The same elements in a list of this draft's own, to be changed. */
    private static <E> List<E> own(List<E> elements) {
        return elements instanceof ArrayList ? elements : new ArrayList<>(elements);
    }

    ClusterImage build() {
        return new ClusterImage(this);
    }

    /** The draft that the record leads to: this one, but for a recovery. */
    ImageDraft apply(MetaRecord record) {
        if (record instanceof MetaRecord.Recovered recovered) {
            return new ImageDraft(recovered.image());
        }
        version++;
        if (record instanceof MetaRecord.ClusterInitialised initialised) {
            clusterId = initialised.clusterId();
            hashKey = initialised.hashKey();
            defaultReplication = initialised.defaultReplication();
        } else if (record instanceof MetaRecord.DataNodeRegistered registered) {
            dataNodes = own(dataNodes);
            dataNodes.removeIf(node -> node.id().equals(registered.node().id()));
            dataNodes.add(registered.node());
            dataNodes.sort(Comparator.comparing(DataNodeInfo::id));
            next = next.afterNode(registered.node().id().value());
        } else if (record instanceof MetaRecord.DataNodeRemoved removed) {
            dataNodes = own(dataNodes);
            dataNodes.removeIf(node -> node.id().equals(removed.node().id()));
            removedNodes = own(removedNodes);
            removedNodes.add(removed.node());
            removedNodes.sort(Comparator.comparing(RemovedNode::id));
        } else if (record instanceof MetaRecord.MetaNodeRegistered registered) {
            metaNodes = own(metaNodes);
            metaNodes.removeIf(node -> node.name().equals(registered.node().name()));
            metaNodes.add(registered.node());
            metaNodes.sort(Comparator.comparing(MetaNodeInfo::name));
        } else if (record instanceof MetaRecord.MetaNodeRemoved removed) {
            metaNodes = own(metaNodes);
            metaNodes.removeIf(node -> node.name().equals(removed.name()));
        } else if (record instanceof MetaRecord.RulesRaised raised) {
            rules = raised.to();
        } else if (record instanceof MetaRecord.BackupNoted noted) {
            lastBackup = noted.at();
        } else if (record instanceof MetaRecord.OperatorLoginSet set) {
            operatorLogin = set.required();
        } else if (record instanceof MetaRecord.ReignBegan began) {
            history = history.ledBy(began.id(), version);
        } else if (record instanceof MetaRecord.RepairConfigured configured) {
            repairConfig = configured.config();
        } else if (record instanceof MetaRecord.LossAccepted accepted) {
            acceptedLosses = own(acceptedLosses);
            acceptedLosses.removeIf(loss -> loss.shard().equals(accepted.loss().shard()));
            acceptedLosses.add(accepted.loss());
            certificates = certificates.without(accepted.loss().shard().value());
        } else if (record instanceof MetaRecord.CertificatesCommitted committed) {
            committed.certificates().forEach(each -> certificates = certificates.with(each));
        } else if (!applyToDropped(record)
                && !applyToDatabases(record)
                && !applyToRepairs(record)
                && !applyToContinuousQueries(record)
                && !applyToUsers(record)
                && !applyToSubscriptions(record)) {
            throw new IllegalStateException("no rule for " + record);
        }
        return this;
    }

    private boolean applyToDropped(MetaRecord record) {
        if (record instanceof MetaRecord.SetAside aside) {
            dropped = dropped.with(aside.dropped());
        } else if (record instanceof MetaRecord.DroppedEnded ended) {
            dropped = dropped.without(ended.id());
        } else if (record instanceof MetaRecord.Undropped back) {
            dropped = dropped.without(back.id());
            bringBack(back);
        } else {
            return false;
        }
        return true;
    }

    private void bringBack(MetaRecord.Undropped back) {
        DatabaseInfo database = back.database();
        databases = own(databases);
        databases.removeIf(each -> each.id() == database.id());
        databases.add(database);
        databases.sort(Comparator.comparingLong(DatabaseInfo::id));
        for (RetentionPolicyInfo policy : database.policies()) {
            for (ShardGroupInfo group : policy.groups()) {
                if (index.find(group.shards().get(0).id()).isEmpty()) {
                    index = index.with(database.id(), policy.name(), group);
                    for (ShardInfo shard : group.shards()) {
                        next = next.afterGroup(group.id(), shard.id().value());
                    }
                }
            }
        }
        back.certificates().forEach(each -> certificates = certificates.with(each));
        continuousQueries = own(continuousQueries);
        continuousQueries.addAll(back.queries());
        continuousQueries.sort(Comparator.comparingLong(ContinuousQueryInfo::id));
        subscriptions = own(subscriptions);
        subscriptions.addAll(back.subscriptions());
        users = own(users);
        users.replaceAll(user ->
                back.grants().containsKey(user.name())
                                && !user.privileges().containsKey(database.name())
                        ? user.with(database.name(), back.grants().get(user.name()))
                        : user);
    }

    private boolean applyToDatabases(MetaRecord record) {
        if (record instanceof MetaRecord.DatabaseCreated created) {
            databases = own(databases);
            databases.add(new DatabaseInfo(created.id(), created.name(), "", List.of()));
            next = next.afterDatabase(created.id());
        } else if (record instanceof MetaRecord.DatabaseDropped dropped) {
            databases = own(databases);
            DatabaseInfo gone = databases.remove(databaseAt(dropped.name()));
            continuousQueries = own(continuousQueries);
            continuousQueries.removeIf(query -> query.databaseId() == gone.id());
            users = own(users);
            users.replaceAll(user -> user.without(dropped.name()));
            subscriptions = own(subscriptions);
            subscriptions.removeIf(each -> each.database().equals(dropped.name()));
            gone.policies().forEach(policy -> policy.groups().forEach(this::forget));
        } else if (record instanceof MetaRecord.PolicyCreated created) {
            changePolicies(
                    created.database(),
                    policies -> {
                        policies.add(created.policy());
                        return policies;
                    });
        } else if (record instanceof MetaRecord.PolicyAltered altered) {
            changePolicy(
                    altered.database(),
                    altered.policy(),
                    old ->
                            new RetentionPolicyInfo(
                                    old.name(),
                                    altered.duration(),
                                    altered.groupDuration(),
                                    altered.replication(),
                                    old.groups()));
        } else if (record instanceof MetaRecord.DefaultPolicySet set) {
            int at = databaseAt(set.database());
            DatabaseInfo old = databases.get(at);
            databases = own(databases);
            databases.set(at, new DatabaseInfo(old.id(), old.name(), set.policy(), old.policies()));
        } else if (record instanceof MetaRecord.PolicyDropped dropped) {
            changePolicies(
                    dropped.database(),
                    policies -> {
                        policies.stream()
                                .filter(policy -> policy.name().equals(dropped.policy()))
                                .forEach(policy -> policy.groups().forEach(this::forget));
                        policies.removeIf(policy -> policy.name().equals(dropped.policy()));
                        return policies;
                    });
            subscriptions = own(subscriptions);
            subscriptions.removeIf(each -> each.isOf(dropped.database(), dropped.policy()));
        } else if (record instanceof MetaRecord.GroupCreated created) {
            changePolicy(
                    created.database(),
                    created.policy(),
                    old -> old.withGroups(old.shardGroups().with(created.group())));
            index =
                    index.with(
                            databases.get(databaseAt(created.database())).id(),
                            created.policy(),
                            created.group());
            long lastShard =
                    created.group().shards().stream()
                            .mapToLong(shard -> shard.id().value())
                            .max()
                            .orElseThrow();
            next = next.afterGroup(created.group().id(), lastShard);
        } else if (record instanceof MetaRecord.GroupCut cut) {
            changePolicy(
                    cut.database(),
                    cut.policy(),
                    old ->
                            old.withGroups(
                                    old.shardGroups()
                                            .with(groupOf(old, cut.groupId()).cutAt(cut.at()))));
        } else if (record instanceof MetaRecord.OwnersChanged changed) {
            changeOwners(changed);
        } else if (record instanceof MetaRecord.ShardEmptied emptied) {
            changeShard(emptied.dropped(), emptied.empty());
            next = next.afterShard(emptied.empty().id().value());
            forget(emptied.dropped());
        } else if (record instanceof MetaRecord.GroupDropped dropped) {
            changePolicy(
                    dropped.database(),
                    dropped.policy(),
                    old -> {
                        ShardGroupInfo gone = groupOf(old, dropped.groupId());
                        forget(gone);
                        return old.withGroups(old.shardGroups().without(gone.range().start()));
                    });
        } else {
            return false;
        }
        return true;
    }

    private boolean applyToSubscriptions(MetaRecord record) {
        if (record instanceof MetaRecord.SubscriptionCreated created) {
            subscriptions = own(subscriptions);
            subscriptions.add(created.subscription());
        } else if (record instanceof MetaRecord.SubscriptionDropped dropped) {
            subscriptions = own(subscriptions);
            subscriptions.removeIf(each ->
                    each.isOf(dropped.database(), dropped.policy())
                            && each.name().equals(dropped.name()));
        } else {
            return false;
        }
        return true;
    }

    private boolean applyToUsers(MetaRecord record) {
        if (record instanceof MetaRecord.UserSet set) {
            users = own(users);
            boolean known = users.stream().anyMatch(user -> user.name().equals(set.user().name()));
            if (known) {
                users.replaceAll(user -> user.name().equals(set.user().name()) ? set.user() : user);
            } else {
                users.add(set.user());
            }
        } else if (record instanceof MetaRecord.UserDropped dropped) {
            users = own(users);
            users.removeIf(user -> user.name().equals(dropped.name()));
        } else {
            return false;
        }
        return true;
    }

    private boolean applyToRepairs(MetaRecord record) {
        if (record instanceof MetaRecord.RepairCreated created) {
            repairs = own(repairs);
            repairs.add(created.job());
            next = next.afterRepair(created.job().id());
        } else if (record instanceof MetaRecord.RepairStateSet set) {
            changeRepair(set.id(), job -> job.transitionTo(set.state(), set.at(), set.failure()));
        } else if (record instanceof MetaRecord.ShardRepairRecorded recorded) {
            changeRepair(
                    recorded.id(), job -> job.recorded(recorded.shard(), recorded.gatherBytes()));
        } else if (record instanceof MetaRecord.EqualityPromised promised) {
            changeRepair(promised.id(), job -> job.promised(promised.promise()));
        } else if (record instanceof MetaRecord.RepairForgotten forgotten) {
            repairs = own(repairs);
            repairs.removeIf(job -> job.id() == forgotten.id());
        } else {
            return false;
        }
        return true;
    }

    private boolean applyToContinuousQueries(MetaRecord record) {
        if (record instanceof MetaRecord.ContinuousQueryCreated created) {
            continuousQueries = own(continuousQueries);
            continuousQueries.add(created.query());
        } else if (record instanceof MetaRecord.ContinuousQueryDropped dropped) {
            continuousQueries = own(continuousQueries);
            continuousQueries.removeIf(query -> query.id() == dropped.id());
        } else if (record instanceof MetaRecord.ContinuousRunsChanged changed) {
            continuousQueries = own(continuousQueries);
            for (ContinuousQueryInfo query : changed.queries()) {
                continuousQueries.replaceAll(old -> old.id() == query.id() ? query : old);
            }
        } else {
            return false;
        }
        return true;
    }

    private void changeOwners(MetaRecord.OwnersChanged changed) {
        ShardInfo before = placeOf(changed.shard()).shard();
        ShardInfo after = before.ownedBy(changed.owners());
        changeShard(changed.shard(), after);
        if (!changed.unseen() && before.ownerNodes().containsAll(after.ownerNodes())) {
            certificates
                    .find(after.id().value())
                    .filter(certificate -> certificate.ownerEpoch() == before.ownerEpoch())
                    .ifPresent(certificate ->
                            certificates =
                                    certificates.with(certificate.ofEpoch(after.ownerEpoch())));
        }
    }

    private ShardPlace placeOf(ShardId shard) {
        return build().shard(shard)
                .orElseThrow(() ->
                        new IllegalStateException(
                                "a record speaks of a shard that is not: " + shard));
    }

    /** Another shard, or another state of the same, stands where one stood. */
    private void changeShard(ShardId old, ShardInfo after) {
        ShardPlace place = placeOf(old);
        ShardGroupInfo changed = place.group().with(old, after);
        changePolicy(
                place.database().name(),
                place.policy().name(),
                policy -> policy.withGroups(policy.shardGroups().with(changed)));
        index =
                index.without(place.group())
                        .with(place.database().id(), place.policy().name(), changed);
    }

    private static ShardGroupInfo groupOf(RetentionPolicyInfo policy, long id) {
        for (ShardGroupInfo group : policy.groups()) {
            if (group.id() == id) {
                return group;
            }
        }
        throw new IllegalStateException("a record speaks of a shard group that is not: " + id);
    }

    private int databaseAt(String name) {
        for (int i = 0; i < databases.size(); i++) {
            if (databases.get(i).name().equals(name)) {
                return i;
            }
        }
        throw new IllegalStateException("a record speaks of a database that is not: " + name);
    }

    private void changePolicies(String database, UnaryOperator<List<RetentionPolicyInfo>> change) {
        int at = databaseAt(database);
        DatabaseInfo old = databases.get(at);
        databases = own(databases);
        databases.set(
                at,
                new DatabaseInfo(
                        old.id(),
                        old.name(),
                        old.defaultPolicy(),
                        change.apply(new ArrayList<>(old.policies()))));
    }

    private void changePolicy(
            String database, String name, UnaryOperator<RetentionPolicyInfo> change) {
        changePolicies(
                database,
                policies -> {
                    policies.replaceAll(
                            policy -> policy.name().equals(name) ? change.apply(policy) : policy);
                    return policies;
                });
    }

    private void changeRepair(long id, UnaryOperator<RepairJob> change) {
        repairs = own(repairs);
        repairs.replaceAll(job -> job.id() == id ? change.apply(job) : job);
    }

    /** Its shards are dropped. */
    private void forget(ShardGroupInfo group) {
        index = index.without(group);
        group.shards().forEach(shard -> forget(shard.id()));
    }

    /** Nothing is left to say of a shard that is dropped. */
    private void forget(ShardId shard) {
        certificates = certificates.without(shard.value());
        if (acceptedLosses.stream().anyMatch(loss -> loss.shard().equals(shard))) {
            acceptedLosses = own(acceptedLosses);
            acceptedLosses.removeIf(loss -> loss.shard().equals(shard));
        }
    }
}
