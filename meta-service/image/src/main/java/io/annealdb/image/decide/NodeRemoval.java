package io.annealdb.image.decide;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.image.MetaRecord;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.image.RemovedNode;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.image.placement.Placement;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.LostHintsProto;
import io.annealdb.proto.RemoveDataNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides that a dead data node never returns (rules.md R1). Its shards stay with their other
 * owners; one that nobody else owns gets a new, empty owner, and the job that lets it serve what is
 * left: nothing.
 */
final class NodeRemoval {
    private static final int SHARDS_NAMED_MAX = 10;

    private NodeRemoval() {}

    static void remove(DecisionDraft draft, RemoveDataNode asked) {
        ClusterImage image = draft.image();
        NodeId id = new NodeId(asked.getNodeId());
        if (image.removedNode(id).isPresent()) {
            return; // the same command once more
        }
        DataNodeInfo node =
                image.dataNode(id)
                        .orElseThrow(() ->
                                Refusal.because(
                                        "node not found: "
                                                + id
                                                + ". `anneal nodes` lists the data"
                                                + " nodes."));
        if (asked.getLivingList().contains(id.value())) {
            throw Refusal.because(
                    node.name()
                            + " is alive. Stop it first; it counts as dead 10 s after it was last"
                            + " heard.");
        }
        List<ShardPlace> owned = image.shardsOf(id);
        if (!asked.getAcceptLoss()) {
            refuseLoss(node, owned, asked.getHintsList());
        }
        if (image.dataNodes().size() == 1 && !owned.isEmpty()) {
            throw Refusal.because(
                    node.name()
                            + " is the last data node, and owns shards. Add another one first.");
        }
        owned.forEach(place -> endMove(draft, place.shard().id(), node));
        List<ShardId> lost = new ArrayList<>();
        for (ShardPlace place : draft.image().shardsOf(id)) {
            ShardInfo shard = place.shard();
            List<Owner> left =
                    shard.owners().stream().filter(owner -> !owner.node().equals(id)).toList();
            if (left.isEmpty()) {
                RepairDecisions.takeOver(draft, shard.id(), "the removal of " + node.name());
                left = List.of(new Owner(heir(draft.image(), asked), OwnerState.SERVING));
                lost.add(shard.id());
            }
            draft.add(new MetaRecord.OwnersChanged(shard.id(), left));
        }
        draft.add(
                new MetaRecord.DataNodeRemoved(
                        new RemovedNode(
                                id,
                                node.name(),
                                node.folderId(),
                                draft.nowMillis(),
                                asked.getHintsList().stream()
                                        .map(RemovedNode.LostHints::of)
                                        .toList())));
        if (!lost.isEmpty()) {
            RepairDecisions.serveWhatIsLeft(
                    draft, lost, asked.getSeed(), node.name() + " was removed with its loss");
        }
    }

    private static void refuseLoss(
            DataNodeInfo node, List<ShardPlace> owned, List<LostHintsProto> hints) {
        long waiting = hints.stream().mapToLong(LostHintsProto::getBytes).sum();
        if (owned.isEmpty() && waiting == 0) {
            return;
        }
        String shards =
                owned.stream()
                        .limit(SHARDS_NAMED_MAX)
                        .map(place -> place.shard().id().toString())
                        .collect(Collectors.joining(", "));
        throw Refusal.because(
                "%s owns %d shards%s, and %d bytes of hints wait there. Start it, and `anneal node drain %s` gives its shards to others; if it is lost for good, --accept-loss removes it, and what it alone held is lost."
                        .formatted(
                                node.name(),
                                owned.size(),
                                owned.isEmpty()
                                        ? ""
                                        : " ("
                                                + shards
                                                + (owned.size() > SHARDS_NAMED_MAX ? ", …" : "")
                                                + ")",
                                waiting,
                                node.name()));
    }

    /** A change of the owners of a shard that the node owns begins anew without it. */
    private static void endMove(DecisionDraft draft, ShardId shard, DataNodeInfo node) {
        if (RepairDecisions.shardOf(draft.image(), shard.value()).shard().changesOwners()) {
            RepairDecisions.takeOver(draft, shard, "the removal of " + node.name());
        }
    }

    private static NodeId heir(ClusterImage image, RemoveDataNode asked) {
        Set<NodeId> living =
                asked.getLivingList().stream().map(NodeId::new).collect(Collectors.toSet());
        List<Placement.Candidate> others =
                GroupDecisions.candidates(image).stream()
                        .filter(candidate -> candidate.id().value() != asked.getNodeId())
                        .toList();
        return Placement.place(others, living, 1).get(0).get(0);
    }
}
