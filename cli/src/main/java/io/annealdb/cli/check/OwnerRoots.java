package io.annealdb.cli.check;

import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.image.repair.RootsCodec;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.RootsReply;
import io.annealdb.repair.owner.OwnerRoot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What the owners of some shards say of their copies, gathered at one moment.
 *
 * @param byShard for each shard those that answered, by node id
 * @param summing whether a node has answered, but not yet for all its copies
 */
public record OwnerRoots(Map<ShardId, Map<NodeId, OwnerRoot>> byShard, boolean summing) {

    public static final String STILL_SUMMING =
            "nodes are still summing large shards, as after a start or a wide delete: try again later";

    /** Asks each owner once for all its shards. */
    public static OwnerRoots gather(
            ClusterConnection connection, ClusterImage image, List<ShardPlace> places) {
        return gather(connection, image, places, place -> place.shard().ownerNodes());
    }

    /** The same of some owners. */
    public static OwnerRoots gather(
            ClusterConnection connection,
            ClusterImage image,
            List<ShardPlace> places,
            Function<ShardPlace, List<NodeId>> asked) {
        Map<NodeId, List<ShardId>> wanted = new TreeMap<>();
        for (ShardPlace place : places) {
            for (NodeId owner : asked.apply(place)) {
                wanted.computeIfAbsent(owner, id -> new ArrayList<>()).add(place.shard().id());
            }
        }
        Map<ShardId, Map<NodeId, OwnerRoot>> byShard = new HashMap<>();
        places.forEach(place -> byShard.put(place.shard().id(), new TreeMap<>()));
        Map<NodeId, RootsReply> replies = connection.data().roots(image, wanted);
        replies.forEach((owner, reply) ->
                RootsCodec.decode(owner, reply)
                        .forEach((shard, root) -> byShard.get(shard).put(owner, root)));
        boolean summing =
                replies.entrySet().stream()
                        .anyMatch(reply ->
                                reply.getValue().getRootsCount()
                                        < wanted.get(reply.getKey()).size());
        return new OwnerRoots(byShard, summing);
    }

    /** For decisions that would take a copy which is being summed for one that is away. */
    public void requireSummed() {
        if (summing) {
            throw CommandFailure.failed(STILL_SUMMING);
        }
    }

    public Map<NodeId, OwnerRoot> of(ShardId shard) {
        return byShard.getOrDefault(shard, Map.of());
    }
}
