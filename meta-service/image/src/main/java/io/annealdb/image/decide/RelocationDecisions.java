package io.annealdb.image.decide;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.image.MetaRecord;
import io.annealdb.image.OwnerState;
import io.annealdb.image.ShardPlace;
import io.annealdb.image.placement.Relocation;
import io.annealdb.image.placement.Relocation.Copies;
import io.annealdb.image.placement.Relocation.Move;
import io.annealdb.points.NodeId;
import io.annealdb.proto.DrainNode;
import io.annealdb.proto.Rebalance;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decisions that move many shards at once: one job, in which each shard changes its owners as
 * {@link OwnerDecisions} says, by itself.
 *
 * <pre>
 *   drain      no new shards for the node; all that it has goes elsewhere, or nothing is changed
 *   rebalance  {@link Relocation#balance}
 * </pre>
 */
public final class RelocationDecisions {
    private RelocationDecisions() {}

    static void drain(DecisionDraft draft, DrainNode asked) {
        ClusterImage image = draft.image();
        DataNodeInfo node = nodeOf(image, asked.getNodeId());
        if (asked.getStop()) {
            if (node.draining()) {
                draft.add(new MetaRecord.DataNodeRegistered(node.draining(false)));
            }
            cancelJobsThatEmpty(draft, node);
            return;
        }
        if (RepairDecisions.isRepeated(draft, asked.getSeed())) {
            return;
        }
        Set<NodeId> living = nodes(asked.getLivingList());
        List<ShardPlace> owned = image.shardsOf(node.id());
        if (!living.contains(node.id()) && !owned.isEmpty()) {
            throw Refusal.because(
                    "%s is dead, so its shards cannot be taken from it. Start it; if it is lost for good, `anneal node remove %s --accept-loss` and then `anneal rebalance` give its shards other copies."
                            .formatted(node.name(), node.name()));
        }
        owned.forEach(place -> RepairDecisions.refuseIfRepaired(image, place.shard().id()));
        Optional<NodeId> successor =
                asked.getSuccessor() == 0
                        ? Optional.empty()
                        : Optional.of(successor(image, node, asked.getSuccessor(), living));
        if (successor.filter(full(image, asked.getFullList())::contains).isPresent()) {
            throw Refusal.because(
                    name(image, successor.get())
                            + " refuses writes, so it takes no shards. `anneal status` says why.");
        }
        if (!node.draining()) {
            draft.add(new MetaRecord.DataNodeRegistered(node.draining(true)));
        }
        Relocation plan =
                new Relocation(
                        GroupDecisions.loads(image),
                        takers(draft.image(), living),
                        full(image, asked.getFullList()),
                        copies(owned));
        List<Move> moves = plan.awayFrom(node.id(), successor);
        if (image.rules() >= MetaRules.SAFE_MOVES) {
            moves = plan.removeExtra(Set.of(node.id()));
        }
        if (moves.size() < owned.size()) {
            throw Refusal.because(
                    "%d shards of %s have no other node to go to: each living one holds them already, or refuses writes. Add a data node first, or take copies away with `anneal shard remove ID --from %s`."
                            .formatted(owned.size() - moves.size(), node.name(), node.name()));
        }
        String what =
                successor
                        .map(heir -> "replace " + node.name() + " by " + name(image, heir))
                        .orElse("drain " + node.name());
        OwnerDecisions.moveAll(draft, moves, asked.getRate(), asked.getSeed(), what);
    }

    private static void cancelJobsThatEmpty(DecisionDraft draft, DataNodeInfo node) {
        for (ShardPlace place : draft.image().shardsOf(node.id())) {
            boolean leaves =
                    place.shard()
                            .owner(node.id())
                            .filter(owner -> owner.state() == OwnerState.LEAVING)
                            .isPresent();
            if (leaves) {
                RepairDecisions.cancelJobsOn(draft, place.shard().id(), node.name() + " stays");
            }
        }
    }

    private static NodeId successor(
            ClusterImage image, DataNodeInfo node, int id, Set<NodeId> living) {
        DataNodeInfo heir = nodeOf(image, id);
        if (heir.id().equals(node.id())) {
            throw Refusal.because(node.name() + " cannot replace itself.");
        }
        if (!living.contains(heir.id()) || heir.draining()) {
            throw Refusal.because(
                    heir.name()
                            + (heir.draining() ? " is being drained" : " is dead")
                            + ", so it takes no shards.");
        }
        return heir.id();
    }

    static void rebalance(DecisionDraft draft, Rebalance asked) {
        if (RepairDecisions.isRepeated(draft, asked.getSeed())) {
            return;
        }
        List<Move> moves = balance(draft.image(), asked);
        OwnerDecisions.moveAll(draft, moves, asked.getRate(), asked.getSeed(), "rebalance");
    }

    /**
     * The copies that {@code anneal rebalance} would move now. Shards of which an operator's job is
     * under way stay where they are.
     */
    public static List<Move> balance(ClusterImage image, Rebalance asked) {
        List<ShardPlace> free =
                image.shards().stream()
                        .filter(place -> !RepairDecisions.isRepaired(image, place.shard().id()))
                        .toList();
        Set<NodeId> living = nodes(asked.getLivingList());
        Relocation plan =
                new Relocation(
                        GroupDecisions.loads(image),
                        takers(image, living),
                        full(image, asked.getFullList()),
                        copies(free));
        if (asked.getRemoveExtra() && image.rules() >= MetaRules.SAFE_MOVES) {
            plan.removeExtra(living);
        }
        return plan.balance();
    }

    private static Set<NodeId> full(ClusterImage image, List<Integer> ids) {
        return image.rules() >= MetaRules.SAFE_MOVES ? nodes(ids) : Set.of();
    }

    private static Set<NodeId> takers(ClusterImage image, Set<NodeId> living) {
        return image.dataNodes().stream()
                .filter(node -> living.contains(node.id()) && !node.draining())
                .map(DataNodeInfo::id)
                .collect(Collectors.toSet());
    }

    private static List<Copies> copies(List<ShardPlace> places) {
        return places.stream()
                .map(place ->
                        new Copies(
                                place.shard().id(),
                                place.shard().ownerNodes(),
                                place.policy().replication()))
                .toList();
    }

    private static DataNodeInfo nodeOf(ClusterImage image, int id) {
        return image.dataNode(new NodeId(id))
                .orElseThrow(() ->
                        Refusal.because(
                                "node not found: "
                                        + id
                                        + ". `anneal nodes` lists the data nodes."));
    }

    private static String name(ClusterImage image, NodeId node) {
        return RepairDecisions.nameOf(image, node);
    }

    private static Set<NodeId> nodes(List<Integer> ids) {
        return ids.stream().map(NodeId::new).collect(Collectors.toSet());
    }
}
