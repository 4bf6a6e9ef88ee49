package io.annealdb.image;

import io.annealdb.image.account.AccountCodec;
import io.annealdb.image.account.UserInfo;
import io.annealdb.image.repair.AcceptedLoss;
import io.annealdb.image.repair.CertificateCodec;
import io.annealdb.image.repair.JobChanges;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.TimeRange;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.HashKey;
import io.annealdb.points.keyed.KeyedList;
import io.annealdb.proto.AcceptedLossProto;
import io.annealdb.proto.ContinuousQueryProto;
import io.annealdb.proto.DatabaseProto;
import io.annealdb.proto.HeldProto;
import io.annealdb.proto.ImageChangeProto;
import io.annealdb.proto.ImageProto;
import io.annealdb.proto.PlacedGroupProto;
import io.annealdb.proto.PolicyChangeProto;
import io.annealdb.proto.ShardProto;
import io.annealdb.proto.UserProto;
import io.annealdb.repair.job.ShardCertificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What makes a later image of an earlier one, as a message that is as long as what differs. Between
 * any two images of one cluster: who was away for a while is sent one change, not one for each
 * version.
 *
 * <pre>
 *   earlier, later image ─▶ {@link FieldChanges}   nodes, counters: whatever is short
 *                       ├─▶ {@link LongList}       databases, continuous queries, users, accepted losses
 *                       ├─▶ {@link GroupChanges}   shard groups, shards
 *                       └─▶ {@link JobChanges}, certificates, what nodes have held
 * </pre>
 */
final class ImageChangeCodec {
    /** Without their shard groups. */
    private static final LongList<DatabaseInfo, DatabaseProto> DATABASES =
            new LongList<>(
                    ImageProto.DATABASES_FIELD_NUMBER,
                    DatabaseProto.class,
                    database -> ImageCodec.encode(database, false),
                    ImageCodec::decode);

    private static final LongList<ContinuousQueryInfo, ContinuousQueryProto> QUERIES =
            new LongList<>(
                    ImageProto.CONTINUOUS_QUERIES_FIELD_NUMBER,
                    ContinuousQueryProto.class,
                    ContinuousQueryCodec::encode,
                    ContinuousQueryCodec::decode);

    private static final LongList<UserInfo, UserProto> USERS =
            new LongList<>(
                    ImageProto.USERS_FIELD_NUMBER,
                    UserProto.class,
                    AccountCodec::encode,
                    AccountCodec::decode);

    private static final LongList<AcceptedLoss, AcceptedLossProto> LOSSES =
            new LongList<>(
                    ImageProto.ACCEPTED_LOSSES_FIELD_NUMBER,
                    AcceptedLossProto.class,
                    ImageCodec::encode,
                    ImageCodec::decode);

    private static final Set<Integer> LONG_LISTS =
            Set.of(DATABASES.number(), QUERIES.number(), USERS.number(), LOSSES.number());

    private ImageChangeCodec() {}

    static ImageChangeProto encode(ClusterImage older, ClusterImage newer) {
        ImageChangeProto.Builder out = ImageChangeProto.newBuilder().setSince(older.version());
        if (older.version() == newer.version()) {
            return out.build();
        }
        boolean drops = older.droppedShards() != newer.droppedShards();
        FieldChanges.encode(fields(older, drops), fields(newer, drops), out);
        DATABASES.encode(older.databases(), newer.databases(), out);
        QUERIES.encode(older.continuousQueries(), newer.continuousQueries(), out);
        USERS.encode(older.users(), newer.users(), out);
        LOSSES.encode(older.acceptedLosses(), newer.acceptedLosses(), out);
        encodeGroups(older, newer, out);
        encodeHeld(older, newer, out);
        newer.certificatesByShard()
                .since(
                        older.certificatesByShard(),
                        (before, after) -> {
                            if (after == null) {
                                out.addCertificatesGone(before.shard().value());
                            } else {
                                out.addCertificates(CertificateCodec.encode(after));
                            }
                        });
        JobChanges.encode(older.repairs(), newer.repairs(), out);
        return out.build();
    }

    /**
     * @param withDropped whether with what was dropped, which is long and seldom changes
     */
    private static ImageProto fields(ClusterImage image, boolean withDropped) {
        ImageProto light = ImageCodec.encodeLight(image, false);
        return withDropped ? ImageCodec.withDropped(light, image) : light;
    }

    private static void encodeGroups(
            ClusterImage older, ClusterImage newer, ImageChangeProto.Builder out) {
        Map<List<Object>, PolicyChangeProto.Builder> changes = new LinkedHashMap<>();
        GroupChanges.between(
                older,
                newer,
                (database, policy, before, after) -> {
                    if (newer.database(database.id())
                            .flatMap(now -> now.policy(policy.name()))
                            .isEmpty()) {
                        return; // gone with its policy
                    }
                    PolicyChangeProto.Builder change =
                            changes.computeIfAbsent(
                                    List.of(database.id(), policy.name()),
                                    key ->
                                            PolicyChangeProto.newBuilder()
                                                    .setDatabaseId(database.id())
                                                    .setPolicy(policy.name()));
                    if (after.isEmpty()) {
                        change.addGone(before.orElseThrow().range().start());
                    } else if (before.isPresent() && before.get().hasShardsOf(after.get())) {
                        for (int i = 0; i < after.get().shards().size(); i++) {
                            ShardInfo shard = after.get().shards().get(i);
                            if (!shard.equals(before.get().shards().get(i))) {
                                change.addShards(ImageCodec.encode(shard));
                            }
                        }
                    } else {
                        before.ifPresent(old -> change.addGone(old.range().start()));
                        if (isAsPlaced(after.get(), newer.hashKey())) {
                            change.addPlaced(placed(after.get()));
                        } else {
                            change.addGroups(ImageCodec.encode(after.get()));
                        }
                    }
                });
        changes.values().forEach(out::addPolicies);
    }

    private static boolean isAsPlaced(ShardGroupInfo group, HashKey key) {
        if (group.isCut()) {
            return false;
        }
        ShardInfo first = group.shards().get(0);
        for (int i = 0; i < group.shards().size(); i++) {
            ShardInfo shard = group.shards().get(i);
            if (shard.id().value() != first.id().value() + i
                    || shard.ownerEpoch() != 1
                    || !shard.grid().key().equals(key)
                    || shard.owners().size() != first.owners().size()
                    || shard.changesOwners()) {
                return false;
            }
        }
        return true;
    }

    private static PlacedGroupProto placed(ShardGroupInfo group) {
        PlacedGroupProto.Builder out =
                PlacedGroupProto.newBuilder()
                        .setId(group.id())
                        .setStart(group.range().start())
                        .setEnd(group.range().end())
                        .setFirstShard(group.shards().get(0).id().value())
                        .setCopies(group.shards().get(0).owners().size());
        for (ShardInfo shard : group.shards()) {
            shard.owners().forEach(owner -> out.addOwners(owner.node().value()));
        }
        return out.build();
    }

    private static ShardGroupInfo decode(PlacedGroupProto placed, HashKey key) {
        TimeRange range = new TimeRange(placed.getStart(), placed.getEnd());
        GridGeometry grid = new GridGeometry(range, key);
        List<ShardInfo> shards = new ArrayList<>();
        for (int from = 0; from < placed.getOwnersCount(); from += placed.getCopies()) {
            shards.add(
                    new ShardInfo(
                            new ShardId(placed.getFirstShard() + shards.size()),
                            placed.getOwnersList().subList(from, from + placed.getCopies()).stream()
                                    .map(node -> new Owner(new NodeId(node), OwnerState.SERVING))
                                    .toList(),
                            grid,
                            1));
        }
        return new ShardGroupInfo(placed.getId(), range, shards);
    }

    private static void encodeHeld(
            ClusterImage older, ClusterImage newer, ImageChangeProto.Builder out) {
        if (older.dataNodes() == newer.dataNodes()) {
            return;
        }
        Map<NodeId, Long> before = held(older);
        Map<Long, HeldProto.Builder> changed = new TreeMap<>();
        for (DataNodeInfo node : newer.dataNodes()) {
            if (before.getOrDefault(node.id(), 0L) != node.heldBelow()) {
                changed.computeIfAbsent(
                                node.heldBelow(), below -> HeldProto.newBuilder().setBelow(below))
                        .addNodes(node.id().value());
            }
        }
        changed.values().forEach(out::addHeld);
    }

    private static Map<NodeId, Long> held(ClusterImage image) {
        Map<NodeId, Long> held = new HashMap<>();
        image.dataNodes().forEach(node -> held.put(node.id(), node.heldBelow()));
        return held;
    }

    /**
     * @throws IllegalArgumentException if the change is not for this image, or says what cannot be
     */
    static ClusterImage apply(ClusterImage older, ImageChangeProto change) {
        if (older.version() != change.getSince()) {
            throw new IllegalArgumentException(
                    "a change of version " + change.getSince() + " is not for " + older);
        }
        if (change.getImage().getVersion() == 0) {
            return older; // each change has a version of its own
        }
        boolean drops =
                change.getListsList().stream()
                        .anyMatch(list -> list.getField() == ImageProto.DROPPED_FIELD_NUMBER);
        ImageDraft draft =
                ImageCodec.draft(FieldChanges.apply(fields(older, drops), change, LONG_LISTS));
        draft.continuousQueries = QUERIES.apply(older.continuousQueries(), change);
        draft.users = USERS.apply(older.users(), change);
        draft.acceptedLosses = LOSSES.apply(older.acceptedLosses(), change);
        if (!drops) {
            draft.dropped = older.droppedShards();
        }
        Map<NodeId, Long> held = held(older);
        for (HeldProto changed : change.getHeldList()) {
            changed.getNodesList().forEach(node -> held.put(new NodeId(node), changed.getBelow()));
        }
        draft.dataNodes.replaceAll(node -> node.holdingBelow(held.getOrDefault(node.id(), 0L)));
        applyToGroups(older, change, draft);
        draft.certificates = certificates(older, change);
        draft.repairs = JobChanges.apply(older.repairs(), change);
        return draft.build();
    }

    private static KeyedList<ShardCertificate> certificates(
            ClusterImage older, ImageChangeProto change) {
        KeyedList<ShardCertificate> certificates = older.certificatesByShard();
        for (long gone : change.getCertificatesGoneList()) {
            certificates = certificates.without(gone);
        }
        for (var certificate : change.getCertificatesList()) {
            certificates = certificates.with(CertificateCodec.decode(certificate));
        }
        return certificates;
    }

    private static void applyToGroups(
            ClusterImage older, ImageChangeProto change, ImageDraft draft) {
        Map<List<Object>, PolicyChangeProto> changes = new HashMap<>();
        change.getPoliciesList()
                .forEach(
                        each -> changes.put(List.of(each.getDatabaseId(), each.getPolicy()), each));
        Set<Long> withOtherGroups = new HashSet<>();
        change.getPoliciesList().forEach(each -> withOtherGroups.add(each.getDatabaseId()));
        draft.databases = new ArrayList<>(DATABASES.apply(older.databases(), change));
        for (int i = 0; i < draft.databases.size(); i++) {
            DatabaseInfo database = draft.databases.get(i);
            DatabaseInfo was =
                    i < older.databases().size() && older.databases().get(i) == database
                            ? database
                            : older.database(database.id()).orElse(null);
            if (was != database || withOtherGroups.contains(database.id())) {
                draft.databases.set(i, withGroups(older, was, database, changes, draft.hashKey));
            }
        }
        draft.index = older.index().follow(older.databases(), draft.databases);
    }

    /**
     * @param before null if the database is new
     */
    private static DatabaseInfo withGroups(
            ClusterImage older,
            DatabaseInfo before,
            DatabaseInfo database,
            Map<List<Object>, PolicyChangeProto> changes,
            HashKey key) {
        List<RetentionPolicyInfo> policies = new ArrayList<>();
        for (RetentionPolicyInfo policy : database.policies()) {
            ShardGroups groups =
                    Optional.ofNullable(before)
                            .flatMap(known -> known.policy(policy.name()))
                            .map(RetentionPolicyInfo::shardGroups)
                            .orElse(ShardGroups.NONE);
            PolicyChangeProto change = changes.get(List.of(database.id(), policy.name()));
            policies.add(
                    policy.withGroups(
                            change == null ? groups : changed(older, groups, change, key)));
        }
        return new DatabaseInfo(database.id(), database.name(), database.defaultPolicy(), policies);
    }

    private static ShardGroups changed(
            ClusterImage older, ShardGroups before, PolicyChangeProto change, HashKey key) {
        ShardGroups groups = before;
        for (long start : change.getGoneList()) {
            groups = groups.without(start);
        }
        for (PlacedGroupProto placed : change.getPlacedList()) {
            groups = groups.with(decode(placed, key));
        }
        for (var group : change.getGroupsList()) {
            groups = groups.with(ImageCodec.decode(group));
        }
        for (ShardProto shard : change.getShardsList()) {
            ShardGroups known = groups;
            ShardId id = new ShardId(shard.getId());
            ShardGroupInfo group =
                    older.shard(id)
                            .map(place -> place.group().range().start())
                            .flatMap(known::from)
                            .orElseThrow(() -> new IllegalArgumentException("no shard " + id));
            groups = groups.with(group.with(id, ImageCodec.decode(shard, group.range())));
        }
        return groups;
    }
}
