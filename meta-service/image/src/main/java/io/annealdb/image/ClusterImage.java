package io.annealdb.image;

import io.annealdb.image.account.UserInfo;
import io.annealdb.image.history.History;
import io.annealdb.image.history.HistoryPoint;
import io.annealdb.image.history.Recovery;
import io.annealdb.image.repair.AcceptedLoss;
import io.annealdb.image.repair.RepairConfig;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.HashKey;
import io.annealdb.points.keyed.KeyedList;
import io.annealdb.proto.ImageChangeProto;
import io.annealdb.proto.ImageProto;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardCertificate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What all of meta's records lead to, at one version: nodes, databases, shards and their owners,
 * repair jobs, users. Immutable; an image is succeeded by {@link #apply}, not changed. The same
 * records in the same order lead to equal images everywhere.
 */
public final class ClusterImage {
    /**
     * Far more records than an image can be short of, so that whoever counts them alone follows.
     */
    private static final long VERSIONS_SKIPPED = 1_000_000;

    /** As messages between nodes call a data node. */
    private static final Pattern NUMBERED_NODE = Pattern.compile("\\bnode ([1-9]\\d{0,8})\\b");

    /** Before the first record. */
    public static final ClusterImage EMPTY = new ClusterImage(new ImageDraft());

    private final String clusterId;
    private final long version;
    private final HashKey hashKey;
    private final List<DataNodeInfo> dataNodes;
    private final List<RemovedNode> removedNodes;
    private final List<MetaNodeInfo> metaNodes;
    private final List<DatabaseInfo> databases;
    private final List<RepairJob> repairs;
    private final RepairConfig repairConfig;
    private final List<AcceptedLoss> acceptedLosses;
    private final KeyedList<ShardCertificate> certificates;
    private final List<ContinuousQueryInfo> continuousQueries;
    private final List<UserInfo> users;
    private final List<SubscriptionInfo> subscriptions;
    private final int defaultReplication;
    private final int rules;
    private final long lastBackup;
    private final boolean operatorLogin;
    private final History history;
    private final NextNumbers next;
    private final ShardIndex index;
    private final DroppedShards dropped;
    private final ByName<DatabaseInfo> databasesByName;
    private final ByName<UserInfo> usersByName;

    ClusterImage(ImageDraft draft) {
        clusterId = draft.clusterId;
        version = draft.version;
        hashKey = draft.hashKey;
        dataNodes = List.copyOf(draft.dataNodes);
        removedNodes = List.copyOf(draft.removedNodes);
        metaNodes = List.copyOf(draft.metaNodes);
        databases = List.copyOf(draft.databases);
        repairs = List.copyOf(draft.repairs);
        repairConfig = draft.repairConfig;
        acceptedLosses = List.copyOf(draft.acceptedLosses);
        certificates = draft.certificates;
        continuousQueries = List.copyOf(draft.continuousQueries);
        users = List.copyOf(draft.users);
        subscriptions = List.copyOf(draft.subscriptions);
        defaultReplication = draft.defaultReplication;
        rules = draft.rules;
        lastBackup = draft.lastBackup;
        operatorLogin = draft.operatorLogin;
        history = draft.history;
        next = draft.next;
        index = draft.index;
        dropped = draft.dropped;
        databasesByName = new ByName<>(databases, DatabaseInfo::name);
        usersByName = new ByName<>(users, UserInfo::name);
    }

    /** {@code ""} until the first leader has drawn one. */
    public String clusterId() {
        return clusterId;
    }

    /** Counts records; a higher one is newer. */
    public long version() {
        return version;
    }

    /** The key of the digests of new shards; each shard's own is in its grid. */
    public HashKey hashKey() {
        return hashKey;
    }

    /** By id. */
    public List<DataNodeInfo> dataNodes() {
        return dataNodes;
    }

    /** Data nodes that an operator has removed, by id. */
    public List<RemovedNode> removedNodes() {
        return removedNodes;
    }

    public Optional<RemovedNode> removedNode(NodeId id) {
        for (RemovedNode node : removedNodes) {
            if (node.id().equals(id)) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }

    /** By name. */
    public List<MetaNodeInfo> metaNodes() {
        return metaNodes;
    }

    /** By id: in the order of their creation. */
    public List<DatabaseInfo> databases() {
        return databases;
    }

    /** What was dropped and can be brought back, by id: in that order. */
    public List<DroppedInfo> dropped() {
        return dropped.all();
    }

    /** Whether a shard was dropped and can be brought back. */
    public boolean isSetAside(ShardId shard) {
        return dropped.contains(shard);
    }

    /** Where a shard was that was dropped and can be brought back. */
    public Optional<ShardPlace> setAside(ShardId shard) {
        return dropped.place(shard);
    }

    /** A retention policy that was dropped, alone or with its database, and can be brought back. */
    public Optional<RetentionPolicyInfo> policySetAside(long databaseId, String policy) {
        return dropped.policy(databaseId, policy);
    }

    DroppedShards droppedShards() {
        return dropped;
    }

    /** Jobs that have not ended, and the last ones that have, by id. */
    public List<RepairJob> repairs() {
        return repairs;
    }

    public RepairConfig repairConfig() {
        return repairConfig;
    }

    public List<AcceptedLoss> acceptedLosses() {
        return acceptedLosses;
    }

    /** The newest of each shard that has settled, by shard. */
    public List<ShardCertificate> certificates() {
        return certificates;
    }

    /** Empty if the shard never settled, or its loss was accepted since. */
    public Optional<ShardCertificate> certificate(ShardId shard) {
        return certificates.find(shard.value());
    }

    /** By id: in the order of their creation. */
    public List<ContinuousQueryInfo> continuousQueries() {
        return continuousQueries;
    }

    /** Those of one database. */
    public List<ContinuousQueryInfo> continuousQueries(DatabaseInfo database) {
        return continuousQueries.stream()
                .filter(query -> query.databaseId() == database.id())
                .toList();
    }

    public Optional<ContinuousQueryInfo> continuousQuery(long id) {
        return continuousQueries.stream().filter(query -> query.id() == id).findFirst();
    }

    /** In the order of their creation. */
    public List<UserInfo> users() {
        return users;
    }

    /** In the order of their creation. */
    public List<SubscriptionInfo> subscriptions() {
        return subscriptions;
    }

    public Optional<UserInfo> user(String name) {
        return usersByName.find(name);
    }

    /** What a new policy gets that names no replication; 0: min(3, data nodes). */
    public int defaultReplication() {
        return defaultReplication;
    }

    /** What {@code decide.Decisions} may make of a command: see {@code MetaRules}. */
    public int rules() {
        return rules;
    }

    /** When the newest backup of everything began, millis since 1970; 0: there was none. */
    public long lastBackup() {
        return lastBackup;
    }

    /** Whether commands of operators are taken from users alone. */
    public boolean operatorLogin() {
        return operatorLogin;
    }

    /** Who led to it. */
    public History history() {
        return history;
    }

    /** Where in which history it stands. */
    public HistoryPoint point() {
        return history.at(version);
    }

    public NextNumbers next() {
        return next;
    }

    public Optional<DatabaseInfo> database(String name) {
        return databasesByName.find(name);
    }

    public Optional<DatabaseInfo> database(long id) {
        int low = 0;
        int high = databases.size() - 1;
        while (low <= high) {
            int middle = low + high >>> 1;
            DatabaseInfo database = databases.get(middle);
            if (database.id() == id) {
                return Optional.of(database);
            } else if (database.id() < id) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return Optional.empty();
    }

    /** A policy by name; the database's default one for null or {@code ""}. */
    public Optional<RetentionPolicyInfo> policy(String database, String policyOrNull) {
        return database(database).flatMap(found -> found.policy(policyOrNull));
    }

    public Optional<ShardPlace> shard(ShardId id) {
        ShardIndex.Address address = index.find(id).orElse(null);
        if (address == null) {
            return Optional.empty();
        }
        DatabaseInfo database = database(address.database()).orElseThrow();
        RetentionPolicyInfo policy = database.policy(address.policy()).orElseThrow();
        ShardGroupInfo group = policy.shardGroups().from(address.start()).orElseThrow();
        return group.shard(id).map(shard -> new ShardPlace(database, policy, group, shard));
    }

    /**
     * Whether a shard was dropped: its number was given out, and it is no more. A number that may
     * have been given out in what a recovery gave up is none of these.
     */
    public boolean hasDropped(ShardId id) {
        return id.value() < next.shard() && index.find(id).isEmpty() && !history.gaveUp(id);
    }

    /** Every shard, by database, policy, time and number. */
    public Collection<ShardPlace> shards() {
        return new PlacedShards(databases, index.size());
    }

    /** The shards that a node owns. */
    public List<ShardPlace> shardsOf(NodeId node) {
        return shards().stream().filter(place -> place.shard().owner(node).isPresent()).toList();
    }

    public Optional<DataNodeInfo> dataNode(NodeId id) {
        for (DataNodeInfo node : dataNodes) {
            if (node.id().equals(id)) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }

    /** What people call a data node: its name, or "node 3" if it is not of the cluster. */
    public String nameOf(NodeId node) {
        return dataNode(node).map(DataNodeInfo::name).orElse("node " + node);
    }

    /** A message of data nodes with their names in place of "node 3". */
    public String withNames(String message) {
        return NUMBERED_NODE
                .matcher(message)
                .replaceAll(node ->
                        Matcher.quoteReplacement(
                                nameOf(new NodeId(Integer.parseInt(node.group(1))))));
    }

    public Optional<DataNodeInfo> dataNode(String name) {
        return dataNodes.stream().filter(node -> node.name().equals(name)).findFirst();
    }

    public Optional<RepairJob> repair(long id) {
        return repairs.stream().filter(job -> job.id() == id).findFirst();
    }

    /**
     * The shards with fewer owners than their policy wants, those that are being filled left out:
     * fewer nodes lived when they were made, or owners were removed.
     */
    public List<ShardPlace> underReplicated() {
        return shards().stream()
                .filter(place ->
                        place.shard().owners().stream()
                                        .filter(o -> o.state() != OwnerState.FILLING)
                                        .count()
                                < place.policy().replication())
                .toList();
    }

    /**
     * The image after this one where the metadata was rebuilt from what a data node had held.
     *
     * @param reign of the leader that recovers, 0 if it has none
     */
    public ClusterImage recoveredFrom(ClusterImage held, Recovery recovery, long reign) {
        ImageDraft next = new ImageDraft(held);
        next.version = Math.max(version, held.version()) + VERSIONS_SKIPPED;
        next.next = held.next().orHigher(this.next()).skipping();
        next.dataNodes = held.dataNodes().stream().map(DataNodeInfo::skippingStarts).toList();
        next.metaNodes = metaNodes;
        next.rules = Math.max(rules, held.rules());
        next.lastBackup = Math.max(lastBackup, held.lastBackup());
        next.history = held.history().recovered(recovery);
        if (reign != 0) {
            next.history = next.history.ledBy(reign, next.version);
        }
        return next.build();
    }

    /** How many copies of shards a node has, or is to have. */
    public int copiesOn(NodeId node) {
        return index.copiesOn(node);
    }

    ShardIndex index() {
        return index;
    }

    KeyedList<ShardCertificate> certificatesByShard() {
        return certificates;
    }

    /** The image after one more record. */
    public ClusterImage apply(MetaRecord record) {
        return new ImageDraft(this).apply(record).build();
    }

    /** The image after some more records, in order. */
    public ClusterImage apply(List<MetaRecord> records) {
        ImageDraft draft = new ImageDraft(this);
        for (MetaRecord record : records) {
            draft = draft.apply(record);
        }
        return records.isEmpty() ? this : draft.build();
    }

    /** What makes this image of an earlier one of the same cluster, as a message. */
    public ImageChangeProto changeSince(ClusterImage older) {
        return ImageChangeCodec.encode(older, this);
    }

    /**
     * The later image that a change was made for.
     *
     * @throws IllegalArgumentException if the change is not for this image, or says what cannot be
     */
    public ClusterImage changedBy(ImageChangeProto change) {
        return ImageChangeCodec.apply(this, change);
    }

    public ImageProto toProto() {
        return ImageCodec.encode(this);
    }

    /**
     * @throws IllegalArgumentException if it says what cannot be
     */
    public static ClusterImage fromProto(ImageProto proto) {
        return ImageCodec.decode(proto);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ClusterImage that
                && version == that.version
                && clusterId.equals(that.clusterId)
                && hashKey.equals(that.hashKey)
                && dataNodes.equals(that.dataNodes)
                && removedNodes.equals(that.removedNodes)
                && metaNodes.equals(that.metaNodes)
                && databases.equals(that.databases)
                && dropped.all().equals(that.dropped.all())
                && repairs.equals(that.repairs)
                && repairConfig.equals(that.repairConfig)
                && acceptedLosses.equals(that.acceptedLosses)
                && certificates.equals(that.certificates)
                && continuousQueries.equals(that.continuousQueries)
                && users.equals(that.users)
                && subscriptions.equals(that.subscriptions)
                && defaultReplication == that.defaultReplication
                && rules == that.rules
                && lastBackup == that.lastBackup
                && operatorLogin == that.operatorLogin
                && history.equals(that.history)
                && next.equals(that.next);
    }

    @Override
    public int hashCode() {
        return Objects.hash(clusterId, version);
    }

    @Override
    public String toString() {
        return "image " + version + " of cluster " + clusterId;
    }
}
