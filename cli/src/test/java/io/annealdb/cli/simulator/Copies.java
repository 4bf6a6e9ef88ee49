package io.annealdb.cli.simulator;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * On which disks each value and each delete has been, and under what stamp: so the judge knows
 * whether a copy has survived, and which of two operations is the later one by their stamps.
 *
 * <p>A value is written once only, and no two deletes have the same range, so both can be told
 * apart wherever they turn up. A hint on its coordinator's disk is no copy here.
 */
final class Copies {
    /** A delete without its stamp. */
    private record Range(SeriesPredicate series, long minTime, long maxTime) {
        static Range of(Delete delete) {
            return new Range(delete.series(), delete.minTime(), delete.maxTime());
        }

        static Range of(Operation.Deletion deletion) {
            return new Range(deletion.series, deletion.minTime, deletion.maxTime);
        }
    }

    /** The copies of one thing under its highest stamp: copies under a lower one count no more. */
    private static final class Held {
        private final Set<NodeId> nodes = new HashSet<>();
        private Stamp stamp = Stamp.NONE;

        void at(NodeId node, Stamp under) {
            if (under.compareTo(stamp) > 0) {
                stamp = under;
                nodes.clear();
            }
            if (under.equals(stamp)) {
                nodes.add(node);
            }
        }
    }

    /** What one disk held at a moment. */
    record Inventory(Set<Held> held) {}

    private final Map<ShardId, Map<FieldValue, Held>> values = new HashMap<>();
    private final Map<ShardId, Map<Range, Held>> deletes = new HashMap<>();
    private final Map<Range, Held> kept = new HashMap<>();

    /** Up to where each node has forgotten the deletes kept for shards to come. */
    private final Map<NodeId, Long> forgotten = new HashMap<>();

    /** Shards that some owner met too late to begin with a delete with which others began. */
    private final Set<ShardId> begunLate = new HashSet<>();

    /** The highest clock value of all stamps that each node gave, as far as any disk has them. */
    private final Map<Integer, Long> given = new HashMap<>();

    /** Nodes whose disk somebody has put back or emptied: their clock's bound went with it. */
    private final Set<NodeId> changed = new HashSet<>();

    void stored(NodeId node, ShardId shard, FieldValue value, Stamp stamp) {
        given.merge(stamp.node(), stamp.hlc(), Math::max);
        values.computeIfAbsent(shard, id -> new HashMap<>())
                .computeIfAbsent(value, v -> new Held())
                .at(node, stamp);
    }

    void stored(NodeId node, ShardId shard, Delete delete) {
        deletes.computeIfAbsent(shard, id -> new HashMap<>())
                .computeIfAbsent(Range.of(delete), range -> new Held())
                .at(node, delete.stamp());
    }

    /** A delete is kept for shards to come. */
    void kept(NodeId node, Delete delete) {
        kept.computeIfAbsent(Range.of(delete), range -> new Held()).at(node, delete.stamp());
    }

    /** No write or hint can come any more that one of these deletes would hide (rules.md D2). */
    void keptForgotten(NodeId node, long closedHlc) {
        forgotten.merge(node, closedHlc, Math::max);
    }

    /** A node meets a shard for the first time. */
    void begun(NodeId node, ShardId shard) {
        long closed = forgotten.getOrDefault(node, 0L);
        boolean late =
                kept.values().stream()
                        .anyMatch(held -> held.nodes.contains(node) && held.stamp.hlc() <= closed);
        if (late) {
            begunLate.add(shard);
        }
    }

    /** Whether owners may differ in deletes, without harm, that hide nothing any more. */
    boolean begunLate(ShardId shard) {
        return begunLate.contains(shard);
    }

    /** No later stamp of a node may be lower, but by the fault of whoever changed its disk. */
    long highestClockOf(NodeId node) {
        return changed.contains(node) ? 0 : given.getOrDefault(node.value(), 0L);
    }

    /** The highest clock value of all stamps that any disk has. */
    long highestClock() {
        return given.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    /** A node's copy of a shard is gone, or no longer known to be whole. */
    void lost(NodeId node, ShardId shard) {
        ofShard(shard).forEach(held -> held.nodes.remove(node));
    }

    /** These nodes have told the same root of a shard: what one of them holds, all do. */
    void equal(ShardId shard, Collection<NodeId> nodes) {
        ofShard(shard)
                .filter(held -> !Collections.disjoint(held.nodes, nodes))
                .forEach(held -> held.nodes.addAll(nodes));
    }

    private Stream<Held> ofShard(ShardId shard) {
        return Stream.concat(
                values.getOrDefault(shard, Map.of()).values().stream(),
                deletes.getOrDefault(shard, Map.of()).values().stream());
    }

    /**
     * A node owns a shard no more, so its copy is nobody's source. What some owner that stays holds
     * too does not depend on it; what none of them holds was taken away with it, and binds still.
     */
    void left(NodeId node, ShardId shard, Collection<NodeId> staying) {
        ofShard(shard)
                .filter(held -> !Collections.disjoint(held.nodes, staying))
                .forEach(held -> held.nodes.remove(node));
    }

    Inventory inventory(NodeId node) {
        Set<Held> all = new HashSet<>();
        everything()
                .forEach(held -> {
                    if (held.nodes.contains(node)) {
                        all.add(held);
                    }
                });
        return new Inventory(all);
    }

    /** A node's disk is again what it was; what came there since is gone from it. */
    void putBack(NodeId node, Inventory then) {
        changed.add(node);
        everything()
                .forEach(held -> {
                    if (then.held().contains(held)) {
                        held.nodes.add(node);
                    } else {
                        held.nodes.remove(node);
                    }
                });
    }

    private Set<Held> everything() {
        Set<Held> all = new HashSet<>(kept.values());
        values.values().forEach(each -> all.addAll(each.values()));
        deletes.values().forEach(each -> all.addAll(each.values()));
        return all;
    }

    private Optional<Held> held(Operation operation, Place place, ShardId shard) {
        return Optional.ofNullable(
                operation instanceof Operation.Write write
                        ? values.getOrDefault(shard, Map.of()).get(write.values.get(place))
                        : deletes.getOrDefault(shard, Map.of())
                                .get(Range.of((Operation.Deletion) operation)));
    }

    /** The shards in which some owner's disk has had a delete. */
    Set<ShardId> shardsWith(Operation.Deletion deletion) {
        return deletes.entrySet().stream()
                .filter(shard -> shard.getValue().containsKey(Range.of(deletion)))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Whether what an operation did in a shard was on owners' disks, and all of those lost it. */
    boolean lost(Operation operation, Place place, ShardId shard) {
        return held(operation, place, shard).filter(held -> held.nodes.isEmpty()).isPresent();
    }

    /** Whether any disk of an owner has ever had it. */
    boolean seen(Operation operation, Place place, ShardId shard) {
        return held(operation, place, shard).isPresent();
    }

    /** Which disks hold it now, for whoever reads a failure. */
    String whereabouts(Operation operation, Place place, ShardId shard) {
        return held(operation, place, shard)
                .map(held -> "on disks " + held.nodes + " under " + held.stamp)
                .orElse("on no owner's disk ever");
    }

    /** The highest stamp that it has been seen with in a shard. */
    Optional<Stamp> stamp(Operation operation, Place place, ShardId shard) {
        return held(operation, place, shard).map(held -> held.stamp);
    }
}
