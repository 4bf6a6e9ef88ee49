package io.annealdb.image;

import io.annealdb.image.account.AccountCodec;
import io.annealdb.image.history.History;
import io.annealdb.image.history.HistoryCodec;
import io.annealdb.image.repair.AcceptedLoss;
import io.annealdb.image.repair.CertificateCodec;
import io.annealdb.image.repair.RepairCodec;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.TimeRange;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.HashKey;
import io.annealdb.points.keyed.KeyedList;
import io.annealdb.proto.AcceptedLossProto;
import io.annealdb.proto.DataNodeProto;
import io.annealdb.proto.DatabaseProto;
import io.annealdb.proto.ImageProto;
import io.annealdb.proto.LostHintsProto;
import io.annealdb.proto.MetaNodeProto;
import io.annealdb.proto.OwnerProto;
import io.annealdb.proto.OwnerStateProto;
import io.annealdb.proto.RemovedNodeProto;
import io.annealdb.proto.RetentionPolicyProto;
import io.annealdb.proto.ShardGroupProto;
import io.annealdb.proto.ShardProto;

/** The image as a message: what nodes send each other, and what a snapshot of the log holds. */
final class ImageCodec {
    private ImageCodec() {}

    static ImageProto encode(ClusterImage image) {
        ImageProto.Builder out = withDropped(encodeLight(image, true), image).toBuilder();
        image.repairs().forEach(job -> out.addRepairs(RepairCodec.encode(job)));
        image.certificates().forEach(each -> out.addCertificates(CertificateCodec.encode(each)));
        return out.build();
    }

    /**
     * The image without its certificates, repairs and what was dropped.
     *
     * @param whole else also without databases, continuous queries and users, and without what data
     *     nodes have held: {@link ImageChangeCodec} has places of their own for these
     */
    static ImageProto encodeLight(ClusterImage image, boolean whole) {
        ImageProto.Builder out =
                ImageProto.newBuilder()
                        .setClusterId(image.clusterId())
                        .setVersion(image.version())
                        .setHashKeyLow(image.hashKey().low())
                        .setHashKeyHigh(image.hashKey().high())
                        .setRepairConfig(RepairCodec.encode(image.repairConfig()))
                        .setNextNodeId(image.next().node())
                        .setNextGroupId(image.next().group())
                        .setNextShardId(image.next().shard())
                        .setNextRepairId(image.next().repair())
                        .setNextDatabaseId(image.next().database())
                        .setDefaultReplication(image.defaultReplication())
                        .setRules(image.rules())
                        .setLastBackup(image.lastBackup())
                        .setOperatorLogin(image.operatorLogin());
        if (!image.history().equals(History.NONE)) {
            out.setHistory(HistoryCodec.encode(image.history()));
        }
        image.dataNodes().forEach(node -> out.addDataNodes(encode(node, whole)));
        image.metaNodes()
                .forEach(node ->
                        out.addMetaNodes(
                                MetaNodeProto.newBuilder()
                                        .setName(node.name())
                                        .setOperatorAddress(node.operatorAddress())
                                        .setRaftAddress(node.raftAddress())));
        image.removedNodes().forEach(node -> out.addRemovedNodes(encode(node)));
        if (whole) {
            image.acceptedLosses().forEach(loss -> out.addAcceptedLosses(encode(loss)));
            image.databases().forEach(database -> out.addDatabases(encode(database, true)));
            image.continuousQueries()
                    .forEach(query -> out.addContinuousQueries(ContinuousQueryCodec.encode(query)));
            image.users().forEach(user -> out.addUsers(AccountCodec.encode(user)));
        }
        image.subscriptions().forEach(each -> out.addSubscriptions(SubscriptionCodec.encode(each)));
        return out.build();
    }

    static AcceptedLossProto encode(AcceptedLoss loss) {
        return AcceptedLossProto.newBuilder()
                .setShardId(loss.shard().value())
                .setAt(loss.at())
                .build();
    }

    static AcceptedLoss decode(AcceptedLossProto loss) {
        return new AcceptedLoss(new ShardId(loss.getShardId()), loss.getAt());
    }

    static ImageProto withDropped(ImageProto light, ClusterImage image) {
        ImageProto.Builder out = light.toBuilder();
        image.dropped().forEach(each -> out.addDropped(DroppedCodec.encode(each)));
        return out.build();
    }

    static ClusterImage decode(ImageProto proto) {
        return draft(proto).build();
    }

    static ImageDraft draft(ImageProto proto) {
        ImageDraft draft = new ImageDraft();
        draft.clusterId = proto.getClusterId();
        draft.version = proto.getVersion();
        draft.hashKey = new HashKey(proto.getHashKeyLow(), proto.getHashKeyHigh());
        proto.getDataNodesList().forEach(node -> draft.dataNodes.add(decode(node)));
        proto.getRemovedNodesList().forEach(node -> draft.removedNodes.add(decode(node)));
        proto.getMetaNodesList()
                .forEach(node ->
                        draft.metaNodes.add(
                                new MetaNodeInfo(
                                        node.getName(),
                                        node.getOperatorAddress(),
                                        node.getRaftAddress())));
        proto.getDatabasesList().forEach(database -> draft.databases.add(decode(database)));
        draft.dropped =
                DroppedShards.of(
                        proto.getDroppedList().stream().map(DroppedCodec::decode).toList());
        proto.getRepairsList().forEach(job -> draft.repairs.add(RepairCodec.decode(job)));
        draft.repairConfig = RepairCodec.decode(proto.getRepairConfig());
        proto.getAcceptedLossesList().forEach(loss -> draft.acceptedLosses.add(decode(loss)));
        draft.certificates =
                KeyedList.of(
                        each -> each.shard().value(),
                        proto.getCertificatesList().stream()
                                .map(CertificateCodec::decode)
                                .toList());
        proto.getContinuousQueriesList()
                .forEach(query -> draft.continuousQueries.add(ContinuousQueryCodec.decode(query)));
        proto.getUsersList().forEach(user -> draft.users.add(AccountCodec.decode(user)));
        proto.getSubscriptionsList()
                .forEach(each -> draft.subscriptions.add(SubscriptionCodec.decode(each)));
        draft.index = ShardIndex.of(draft.databases);
        draft.defaultReplication = proto.getDefaultReplication();
        draft.rules = proto.getRules();
        draft.lastBackup = proto.getLastBackup();
        draft.operatorLogin = proto.getOperatorLogin();
        draft.history = HistoryCodec.decode(proto.getHistory());
        if (proto.getNextNodeId() > 0) {
            draft.next =
                    new NextNumbers(
                            proto.getNextNodeId(),
                            proto.getNextGroupId(),
                            proto.getNextShardId(),
                            proto.getNextRepairId(),
                            proto.getNextDatabaseId());
        }
        return draft;
    }

    private static DataNodeProto encode(DataNodeInfo node, boolean whole) {
        return DataNodeProto.newBuilder()
                .setId(node.id().value())
                .setName(node.name())
                .setHttpAddress(node.httpAddress())
                .setRpcAddress(node.rpcAddress())
                .setGossipAddress(node.gossipAddress())
                .setZone(node.zone())
                .setZoneSet(node.zoneSet())
                .setFolderId(node.folderId())
                .setIncarnation(node.incarnation())
                .setFolderIncarnation(node.folderIncarnation())
                .setHeldBelow(whole ? node.heldBelow() : 0)
                .setStartId(node.startId())
                .setDraining(node.draining())
                .build();
    }

    private static DataNodeInfo decode(DataNodeProto node) {
        return new DataNodeInfo(
                new NodeId(node.getId()),
                node.getName(),
                node.getHttpAddress(),
                node.getRpcAddress(),
                node.getGossipAddress(),
                node.getZone(),
                node.getZoneSet(),
                node.getFolderId(),
                node.getIncarnation(),
                node.getFolderIncarnation(),
                node.getHeldBelow(),
                node.getStartId(),
                node.getDraining());
    }

    private static RemovedNodeProto encode(RemovedNode node) {
        RemovedNodeProto.Builder out =
                RemovedNodeProto.newBuilder()
                        .setId(node.id().value())
                        .setName(node.name())
                        .setFolderId(node.folderId())
                        .setAt(node.at());
        node.lostHints()
                .forEach(hints ->
                        out.addLostHints(
                                LostHintsProto.newBuilder()
                                        .setForNode(hints.node().map(NodeId::value).orElse(0))
                                        .setBytes(hints.bytes())
                                        .setPoints(hints.points())));
        return out.build();
    }

    private static RemovedNode decode(RemovedNodeProto node) {
        return new RemovedNode(
                new NodeId(node.getId()),
                node.getName(),
                node.getFolderId(),
                node.getAt(),
                node.getLostHintsList().stream().map(RemovedNode.LostHints::of).toList());
    }

    static DatabaseProto encode(DatabaseInfo database, boolean whole) {
        DatabaseProto.Builder out =
                DatabaseProto.newBuilder()
                        .setId(database.id())
                        .setName(database.name())
                        .setDefaultPolicy(database.defaultPolicy());
        for (RetentionPolicyInfo policy : database.policies()) {
            RetentionPolicyProto.Builder policyOut =
                    RetentionPolicyProto.newBuilder()
                            .setName(policy.name())
                            .setDuration(policy.duration())
                            .setGroupDuration(policy.groupDuration())
                            .setReplication(policy.replication());
            if (whole) {
                policy.groups().forEach(group -> policyOut.addGroups(encode(group)));
            }
            out.addPolicies(policyOut);
        }
        return out.build();
    }

    static DatabaseInfo decode(DatabaseProto database) {
        return new DatabaseInfo(
                database.getId(),
                database.getName(),
                database.getDefaultPolicy(),
                database.getPoliciesList().stream()
                        .map(policy ->
                                new RetentionPolicyInfo(
                                        policy.getName(),
                                        policy.getDuration(),
                                        policy.getGroupDuration(),
                                        policy.getReplication(),
                                        policy.getGroupsList().stream()
                                                .map(ImageCodec::decode)
                                                .toList()))
                        .toList());
    }

    static ShardGroupProto encode(ShardGroupInfo group) {
        ShardGroupProto.Builder out =
                ShardGroupProto.newBuilder()
                        .setId(group.id())
                        .setStart(group.range().start())
                        .setEnd(group.writtenTo());
        if (group.isCut()) {
            out.setHoldsTo(group.range().end());
        }
        group.shards().forEach(shard -> out.addShards(encode(shard)));
        return out.build();
    }

    static ShardProto encode(ShardInfo shard) {
        ShardProto.Builder out =
                ShardProto.newBuilder()
                        .setId(shard.id().value())
                        .setGridWindows(GridGeometry.WINDOWS)
                        .setGridBuckets(GridGeometry.BUCKETS)
                        .setHashKeyLow(shard.grid().key().low())
                        .setHashKeyHigh(shard.grid().key().high())
                        .setOwnerEpoch(shard.ownerEpoch())
                        .setBroughtBack(shard.broughtBack());
        for (Owner owner : shard.owners()) {
            out.addOwners(
                    OwnerProto.newBuilder()
                            .setNodeId(owner.node().value())
                            .setState(OwnerStateProto.valueOf(owner.state().name())));
        }
        return out.build();
    }

    static ShardGroupInfo decode(ShardGroupProto group) {
        TimeRange range =
                new TimeRange(
                        group.getStart(), group.hasHoldsTo() ? group.getHoldsTo() : group.getEnd());
        return new ShardGroupInfo(
                group.getId(),
                range,
                group.getEnd(),
                group.getShardsList().stream().map(shard -> decode(shard, range)).toList());
    }

    static ShardInfo decode(ShardProto shard, TimeRange range) {
        if (shard.getGridWindows() != GridGeometry.WINDOWS
                || shard.getGridBuckets() != GridGeometry.BUCKETS) {
            throw new IllegalArgumentException(
                    "shard "
                            + shard.getId()
                            + " has digests of "
                            + shard.getGridWindows()
                            + " x "
                            + shard.getGridBuckets()
                            + " cells, this version of AnnealDB knows "
                            + GridGeometry.WINDOWS
                            + " x "
                            + GridGeometry.BUCKETS
                            + ". Run one version of AnnealDB on all nodes.");
        }
        return new ShardInfo(
                new ShardId(shard.getId()),
                shard.getOwnersList().stream()
                        .map(owner ->
                                new Owner(
                                        new NodeId(owner.getNodeId()),
                                        OwnerState.valueOf(owner.getState().name())))
                        .toList(),
                new GridGeometry(range, new HashKey(shard.getHashKeyLow(), shard.getHashKeyHigh())),
                shard.getOwnerEpoch(),
                shard.getBroughtBack());
    }
}
