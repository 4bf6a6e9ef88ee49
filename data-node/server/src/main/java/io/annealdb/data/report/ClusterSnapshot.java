package io.annealdb.data.report;

import com.google.protobuf.ByteString;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.NodeStatusReply;
import io.annealdb.proto.PeerReply;
import io.annealdb.proto.ShardHealthProto;
import io.annealdb.proto.StatusReply;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What was seen of a cluster at one moment.
 *
 * @param meta what a meta node said; empty if none was asked
 * @param metaNodes what each meta node said of itself, by name; who did not answer is missing
 * @param data what each data node said of itself, by id; who did not answer is missing
 * @param equalAtRest shards whose roots differ for what is being written alone
 */
public record ClusterSnapshot(
        ClusterImage image,
        Optional<StatusReply> meta,
        Map<String, PeerReply> metaNodes,
        Map<NodeId, NodeStatusReply> data,
        Set<ShardId> equalAtRest) {
    /** The queue for owners that meta has yet to name, as its folder is called. */
    private static final String UNASSIGNED = "unassigned";

    public ClusterSnapshot {
        metaNodes = Map.copyOf(metaNodes);
        data = Map.copyOf(data);
        equalAtRest = Set.copyOf(equalAtRest);
    }

    public ClusterSnapshot withEqualAtRest(Set<ShardId> shards) {
        return new ClusterSnapshot(image, meta, metaNodes, data, shards);
    }

    /** Whether clients must show who they are, and operators, who may do more, need not. */
    public boolean leavesOperatorsOpen() {
        return !image.operatorLogin()
                && data.values().stream().anyMatch(NodeStatusReply::getHttpLogin);
    }

    /** Shards of which two whole copies have answered other roots. */
    public List<ShardPlace> differing() {
        Map<ShardId, Set<ByteString>> roots = new HashMap<>();
        data.values().stream()
                .flatMap(status -> status.getShardsList().stream())
                .filter(root -> root.getHealth() == ShardHealthProto.WHOLE)
                .filter(root -> !root.getRoot().isEmpty()) // it is being summed
                .forEach(root ->
                        roots.computeIfAbsent(new ShardId(root.getShardId()), id -> new HashSet<>())
                                .add(root.getRoot()));
        return image.shards().stream()
                .filter(place -> roots.getOrDefault(place.shard().id(), Set.of()).size() > 1)
                .toList();
    }

    /** The node's name, or its number if it is not of the cluster any more. */
    public String nameOf(NodeId node) {
        return image.nameOf(node);
    }

    /** The same for a node by its number in a message; 0 is none yet. */
    public String nameOf(int nodeId) {
        return nodeId < 1 ? UNASSIGNED : nameOf(new NodeId(nodeId));
    }
}
