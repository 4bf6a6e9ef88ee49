package io.annealdb.cli.connect;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.image.repair.RootsCodec;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.proto.RootsReply;
import io.annealdb.proto.RootsRequest;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.RootsQuestion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Shards that are written all the time never answer one root at one moment. The roots of what is
 * stamped at or below R are equal all the same; where an owner cannot tell that one, those of the
 * cells without anything above R are: nobody will write into them under such a stamp any more.
 * Changes nothing, sets no fence.
 */
final class RestingCells {
    private final DataNodes data;
    private final ClusterImage image;
    private final long at;

    /**
     * @param at R, a clock value
     */
    RestingCells(DataNodes data, ClusterImage image, long at) {
        this.data = data;
        this.image = image;
        this.at = at;
    }

    /** Of some shards those whose owners all answer, and are equal in all cells that rest. */
    Set<ShardId> equal(List<ShardPlace> places) {
        Map<ShardId, List<OwnerRoot>> answers = ask(places, Map.of());
        Set<ShardId> equal = new HashSet<>(equal(places, answers, OwnerRoot::atR));
        List<ShardPlace> left =
                places.stream().filter(place -> !equal.contains(place.shard().id())).toList();
        if (!left.isEmpty()) {
            Map<ShardId, CellSet> open = new HashMap<>();
            answers.forEach((shard, roots) ->
                    roots.forEach(
                            root -> open.merge(shard, root.settling().open(), CellSet::plus)));
            equal.addAll(equal(left, ask(left, open), answer -> Optional.of(answer.root())));
        }
        return equal;
    }

    private static Set<ShardId> equal(
            List<ShardPlace> places,
            Map<ShardId, List<OwnerRoot>> answers,
            Function<OwnerRoot, Optional<ShardRoot>> rootOf) {
        Set<ShardId> equal = new HashSet<>();
        for (ShardPlace place : places) {
            List<ShardRoot> roots =
                    answers.getOrDefault(place.shard().id(), List.of()).stream()
                            .map(rootOf)
                            .flatMap(Optional::stream)
                            .toList();
            if (roots.size() == place.shard().owners().size()
                    && roots.stream().distinct().count() == 1) {
                equal.add(place.shard().id());
            }
        }
        return equal;
    }

    private Map<ShardId, List<OwnerRoot>> ask(
            List<ShardPlace> places, Map<ShardId, CellSet> leaveOut) {
        Map<NodeId, RootsRequest> requests = new TreeMap<>();
        List<DataNodeInfo> owners = new ArrayList<>();
        for (DataNodeInfo node : image.dataNodes()) {
            List<RootsQuestion.Asked> asked =
                    places.stream()
                            .filter(place -> place.shard().owner(node.id()).isPresent())
                            .map(place -> asked(place, leaveOut))
                            .toList();
            if (!asked.isEmpty()) {
                owners.add(node);
                requests.put(node.id(), RootsCodec.encode(new RootsQuestion(asked, at, "", false)));
            }
        }
        Map<NodeId, RootsReply> replies =
                DataNodes.askAll(owners, node -> data.stub(node).roots(requests.get(node.id())));
        Map<ShardId, List<OwnerRoot>> roots = new HashMap<>();
        replies.forEach((node, reply) ->
                RootsCodec.decode(node, requests.get(node), reply)
                        .byShard()
                        .forEach((shard, root) ->
                                roots.computeIfAbsent(shard, id -> new ArrayList<>()).add(root)));
        return roots;
    }

    private static RootsQuestion.Asked asked(ShardPlace place, Map<ShardId, CellSet> leaveOut) {
        ShardId shard = place.shard().id();
        return new RootsQuestion.Asked(
                shard, place.shard().ownerEpoch(), leaveOut.getOrDefault(shard, CellSet.NONE));
    }
}
