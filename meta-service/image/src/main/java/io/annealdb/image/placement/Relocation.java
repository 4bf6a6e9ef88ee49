package io.annealdb.image.placement;

import io.annealdb.image.placement.Placement.Candidate;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Plans which copies of shards go to another node. The same question gets the same answer.
 *
 * <pre>
 *   away from a node   each of its copies: a zone that the shard does not use yet, then the fewest shards, then the lowest id
 *   balance            1  copies that are missing are made
 *                      2  copies that share a zone are spread
 *                      3  the fullest node gives to the emptiest, while they are two shards apart
 * </pre>
 *
 * A shard changes at most one owner, since it has one job at a time. For one plan.
 */
public final class Relocation {
    /**
     * One shard.
     *
     * @param owners that hold it
     * @param wanted how many of them there should be
     */
    public record Copies(ShardId shard, List<NodeId> owners, int wanted) {
        public Copies {
            owners = List.copyOf(owners);
        }
    }

    /**
     * A copy that changes its node.
     *
     * @param from empty: the shard gets one owner more
     * @param to empty: one fewer
     */
    public record Move(ShardId shard, Optional<NodeId> from, Optional<NodeId> to) {}

    private final Map<NodeId, Candidate> takers = new TreeMap<>();
    private final Map<NodeId, String> zones = new TreeMap<>();
    private final Map<NodeId, Integer> load = new TreeMap<>();
    private final Set<NodeId> full;
    private final List<Copies> shards;
    private final Set<ShardId> planned = new HashSet<>();
    private final List<Move> moves = new ArrayList<>();

    /**
     * @param nodes all data nodes
     * @param takers those that live, and are to stay
     * @param full those of them that may give shards, but get none
     * @param shards those that may move
     */
    public Relocation(
            List<Candidate> nodes, Set<NodeId> takers, Set<NodeId> full, List<Copies> shards) {
        for (Candidate node : nodes) {
            zones.put(node.id(), node.zone());
            load.put(node.id(), node.shards());
            if (takers.contains(node.id())) {
                this.takers.put(node.id(), node);
            }
        }
        this.full = Set.copyOf(full);
        this.shards = List.copyOf(shards);
    }

    /**
     * Shards that have no move yet, and more owners than they want, lose one: in a zone that it
     * shares, then the fullest.
     *
     * @param from the nodes that may lose copies
     * @return all moves so far
     */
    public List<Move> removeExtra(Set<NodeId> from) {
        for (Copies copies : unplanned()) {
            List<NodeId> owners = copies.owners();
            owners.stream()
                    .filter(from::contains)
                    .filter(owner ->
                            staying(without(owners, owner)) >= Math.max(1, copies.wanted()))
                    .max(
                            Comparator.comparing((NodeId owner) -> shared(owners, owner))
                                    .thenComparing(full::contains)
                                    .thenComparing(load::get)
                                    .thenComparing(Comparator.naturalOrder()))
                    .ifPresent(owner -> plan(copies, Optional.of(owner), Optional.empty()));
        }
        return List.copyOf(moves);
    }

    /** How many of these are to stay; none if one is not, since all that stay have to answer. */
    private int staying(List<NodeId> owners) {
        return takers.keySet().containsAll(owners) ? owners.size() : 0;
    }

    /**
     * Empties a node.
     *
     * @param successor gets what it does not hold already
     * @return fewer moves than the node has copies if there are too few other nodes
     */
    public List<Move> awayFrom(NodeId node, Optional<NodeId> successor) {
        for (Copies copies : shards) {
            if (copies.owners().contains(node)) {
                List<NodeId> left = without(copies.owners(), node);
                successor
                        .filter(heir -> takers.containsKey(heir) && !left.contains(heir))
                        .or(() -> bestFor(left, Set.of(node)))
                        .ifPresent(to -> move(copies, Optional.of(node), to));
            }
        }
        return List.copyOf(moves);
    }

    /** Makes what is missing, spreads over zones, and lets all carry alike. */
    public List<Move> balance() {
        for (Copies copies : shards) {
            if (copies.owners().size() < copies.wanted()) {
                bestFor(copies.owners(), Set.of())
                        .ifPresent(to -> move(copies, Optional.empty(), to));
            }
        }
        unplanned().forEach(this::spread);
        Map<NodeId, List<Copies>> held = new TreeMap<>();
        // The newest first: where writes go counts more than what rests.
        for (Copies copies : unplanned()) {
            copies.owners()
                    .forEach(owner ->
                            held.computeIfAbsent(owner, id -> new ArrayList<>()).add(copies));
        }
        held.values().forEach(Collections::reverse);
        // What one node could not give to another, it cannot later either.
        Map<List<NodeId>, Iterator<Copies>> untried = new HashMap<>();
        BiFunction<NodeId, NodeId, Iterator<Copies>> offers =
                (giver, taker) ->
                        untried.computeIfAbsent(
                                List.of(giver, taker),
                                pair -> held.getOrDefault(giver, List.of()).iterator());
        while (evenOut(offers)) {
            // one more
        }
        return List.copyOf(moves);
    }

    private List<Copies> unplanned() {
        return shards.stream().filter(copies -> !planned.contains(copies.shard())).toList();
    }

    private void spread(Copies copies) {
        List<NodeId> owners = copies.owners();
        for (NodeId owner : owners) {
            List<NodeId> left = without(owners, owner);
            Optional<NodeId> better =
                    bestFor(left, Set.copyOf(owners))
                            .filter(to -> shared(left, to) < shared(left, owner));
            if (takers.containsKey(owner) && better.isPresent()) {
                move(copies, Optional.of(owner), better.get());
                return;
            }
        }
    }

    private boolean evenOut(BiFunction<NodeId, NodeId, Iterator<Copies>> offers) {
        List<NodeId> byLoad =
                takers.keySet().stream().sorted(Comparator.comparing(load::get)).toList();
        for (int at = byLoad.size() - 1; at > 0; at--) {
            NodeId giver = byLoad.get(at);
            for (NodeId taker : byLoad) {
                if (load.get(giver) - load.get(taker) < 2) {
                    break;
                }
                for (Iterator<Copies> offered = offers.apply(giver, taker); offered.hasNext(); ) {
                    Copies copies = offered.next();
                    List<NodeId> left = without(copies.owners(), giver);
                    if (!planned.contains(copies.shard())
                            && !left.contains(taker)
                            && !full.contains(taker)
                            && shared(left, taker) <= shared(left, giver)) {
                        move(copies, Optional.of(giver), taker);
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private void move(Copies copies, Optional<NodeId> from, NodeId to) {
        plan(copies, from, Optional.of(to));
    }

    private void plan(Copies copies, Optional<NodeId> from, Optional<NodeId> to) {
        planned.add(copies.shard());
        from.ifPresent(giver -> load.merge(giver, -1, Integer::sum));
        to.ifPresent(taker -> load.merge(taker, 1, Integer::sum));
        moves.add(new Move(copies.shard(), from, to));
    }

    /** Where one more copy would be best, beside those that are there. */
    private Optional<NodeId> bestFor(Collection<NodeId> others, Set<NodeId> except) {
        return takers.keySet().stream()
                .filter(node -> !others.contains(node) && !except.contains(node))
                .filter(node -> !full.contains(node))
                .min(
                        Comparator.comparing((NodeId node) -> shared(others, node))
                                .thenComparing(load::get)
                                .thenComparing(Comparator.naturalOrder()));
    }

    /** How many of these share the zone of a node. */
    private long shared(Collection<NodeId> others, NodeId node) {
        String zone = zones.get(node);
        return others.stream().filter(other -> zone.equals(zones.get(other))).count();
    }

    private static List<NodeId> without(List<NodeId> owners, NodeId node) {
        return owners.stream().filter(owner -> !owner.equals(node)).collect(Collectors.toList());
    }
}
