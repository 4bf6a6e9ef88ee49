package io.annealdb.image.decide;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.image.MetaNodeInfo;
import io.annealdb.image.MetaRecord;
import io.annealdb.image.RemovedNode;
import io.annealdb.image.repair.RepairCodec;
import io.annealdb.image.repair.RepairConfig;
import io.annealdb.points.NodeId;
import io.annealdb.points.digest.HashKey;
import io.annealdb.proto.InitCluster;
import io.annealdb.proto.LabelNode;
import io.annealdb.proto.MetaReply;
import io.annealdb.proto.NoteBackup;
import io.annealdb.proto.RaiseRules;
import io.annealdb.proto.RegisterDataNode;
import io.annealdb.proto.RegisterMetaNode;
import io.annealdb.proto.RemoveMetaNode;
import io.annealdb.proto.ShardsHeld;
import java.util.Optional;

/** Decisions about the cluster itself and who belongs to it. */
final class NodeDecisions {
    private NodeDecisions() {}

    /**
     * The first one names the cluster, keys its digests and brings the background repair's first
     * settings; a later one changes the replication alone.
     */
    static void initCluster(DecisionDraft draft, InitCluster asked) {
        ClusterImage image = draft.image();
        if (image.clusterId().isEmpty()) {
            draft.add(
                    new MetaRecord.ClusterInitialised(
                            asked.getClusterId(),
                            new HashKey(asked.getHashKeyLow(), asked.getHashKeyHigh()),
                            asked.getDefaultReplication()));
            RepairConfig config = RepairCodec.decode(asked.getRepairConfig());
            if (!config.equals(image.repairConfig())) {
                draft.add(new MetaRecord.RepairConfigured(config));
            }
        } else if (image.defaultReplication() != asked.getDefaultReplication()) {
            draft.add(
                    new MetaRecord.ClusterInitialised(
                            image.clusterId(), image.hashKey(), asked.getDefaultReplication()));
        }
    }

    /** Rules are never lowered: images hold what came of them. */
    static void raiseRules(DecisionDraft draft, RaiseRules asked) {
        if (asked.getTo() > draft.image().rules()) {
            draft.add(new MetaRecord.RulesRaised(asked.getTo()));
        }
    }

    static void registerDataNode(DecisionDraft draft, RegisterDataNode asked) {
        ClusterImage image = draft.image();
        if (asked.getName().isEmpty()) {
            throw Refusal.because("A data node must have a name: set [data] name.");
        }
        refuseFolderOfAnother(image, asked);
        Optional<DataNodeInfo> known = image.dataNode(asked.getName());
        DataNodeInfo node =
                known.map(old -> returned(image, old, asked)).orElseGet(() -> joined(image, asked));
        if (!node.equals(known.orElse(null))) {
            draft.add(new MetaRecord.DataNodeRegistered(node));
        }
        MetaReply.Builder reply = draft.reply();
        reply.setNodeId(node.id().value());
        reply.setIncarnation(node.incarnation());
    }

    /** Only the node's own folder of now may say so, and never of shards that do not exist yet. */
    static void shardsHeld(DecisionDraft draft, ShardsHeld held) {
        ClusterImage image = draft.image();
        DataNodeInfo node =
                image.dataNode(new NodeId(held.getNodeId()))
                        .filter(known -> known.folderId().equals(held.getFolderId()))
                        .orElseThrow(() ->
                                Refusal.because(
                                        "Node %d is not registered with data folder %s."
                                                .formatted(held.getNodeId(), held.getFolderId())));
        DataNodeInfo now = node.holdingBelow(Math.min(held.getBelow(), image.next().shard()));
        if (!now.equals(node)) {
            draft.add(new MetaRecord.DataNodeRegistered(now));
        }
    }

    private static void refuseFolderOfAnother(ClusterImage image, RegisterDataNode asked) {
        for (RemovedNode removed : image.removedNodes()) {
            if (!asked.getFolderId().isEmpty() && removed.folderId().equals(asked.getFolderId())) {
                throw Refusal.because(
                        "The data folder belongs to "
                                + removed.name()
                                + ", which was removed from the cluster: what it holds does not"
                                + " count any more. Start the node with an empty data-dir; it joins"
                                + " as a new one.");
            }
        }
        for (DataNodeInfo node : image.dataNodes()) {
            if (!asked.getFolderId().isEmpty()
                    && node.folderId().equals(asked.getFolderId())
                    && !node.name().equals(asked.getName())) {
                throw Refusal.because(
                        "The data folder belongs to "
                                + node.name()
                                + ", not to "
                                + asked.getName()
                                + ". Give each data node its own data-dir.");
            }
        }
    }

    private static DataNodeInfo joined(ClusterImage image, RegisterDataNode asked) {
        return node(asked, new NodeId(image.next().node()), 1, 1, 0, false);
    }

    private static DataNodeInfo returned(
            ClusterImage image, DataNodeInfo old, RegisterDataNode asked) {
        if (!asked.getStartId().isEmpty() && asked.getStartId().equals(old.startId())) {
            return old;
        }
        int incarnation = old.incarnation() + 1;
        boolean sameFolder = old.folderId().equals(asked.getFolderId());
        DataNodeInfo now =
                node(
                        asked,
                        old.id(),
                        incarnation,
                        sameFolder ? old.folderIncarnation() : incarnation,
                        sameFolder ? old.heldBelow() : image.next().shard(),
                        old.draining());
        return old.zoneSet() ? now.inZone(old.zone()) : now;
    }

    private static DataNodeInfo node(
            RegisterDataNode asked,
            NodeId id,
            int incarnation,
            int folderIncarnation,
            long heldBelow,
            boolean draining) {
        return new DataNodeInfo(
                id,
                asked.getName(),
                asked.getHttpAddress(),
                asked.getRpcAddress(),
                asked.getGossipAddress(),
                asked.getZone(),
                false,
                asked.getFolderId(),
                incarnation,
                folderIncarnation,
                heldBelow,
                asked.getStartId(),
                draining);
    }

    /** No shard moves for it; {@code anneal rebalance} spreads them over the zones as they are. */
    static void label(DecisionDraft draft, LabelNode asked) {
        if (draft.image().rules() < MetaRules.ZONES) {
            throw Refusal.because(
                    "A meta node runs an older release that takes a zone from the node's"
                            + " configuration alone. Run one release on all of them first.");
        }
        DataNodeInfo node =
                draft.image()
                        .dataNode(new NodeId(asked.getNodeId()))
                        .orElseThrow(() -> Refusal.because("There is no such data node."));
        DataNodeInfo now = node.inZone(asked.getZone());
        if (!now.equals(node)) {
            draft.add(new MetaRecord.DataNodeRegistered(now));
        }
    }

    static void registerMetaNode(DecisionDraft draft, RegisterMetaNode asked) {
        MetaNodeInfo node =
                new MetaNodeInfo(
                        asked.getName(), asked.getOperatorAddress(), asked.getRaftAddress());
        if (!draft.image().metaNodes().contains(node)) {
            draft.add(new MetaRecord.MetaNodeRegistered(node));
        }
    }

    /** The log knows who votes; this keeps the list that data nodes and operators see. */
    static void removeMetaNode(DecisionDraft draft, RemoveMetaNode asked) {
        if (draft.image().rules() < MetaRules.MEMBERS) {
            throw Refusal.because(
                    "A meta node runs an older release that cannot remove others. Run one release"
                            + " on all of them first.");
        }
        if (draft.image().metaNodes().stream()
                .anyMatch(node -> node.name().equals(asked.getName()))) {
            draft.add(new MetaRecord.MetaNodeRemoved(asked.getName()));
        }
    }

    /** The newest counts, whichever is told first. */
    static void noteBackup(DecisionDraft draft, NoteBackup asked) {
        if (draft.image().rules() < MetaRules.BACKUPS) {
            throw Refusal.because(
                    "A meta node runs an older release that keeps no note of backups. Run one"
                            + " release on all of them first.");
        }
        if (asked.getAt() > draft.image().lastBackup()) {
            draft.add(new MetaRecord.BackupNoted(asked.getAt()));
        }
    }
}
