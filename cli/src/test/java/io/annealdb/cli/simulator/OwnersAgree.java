package io.annealdb.cli.simulator;

import io.annealdb.image.ShardPlace;
import io.annealdb.points.FieldValue;
import io.annealdb.points.ShardId;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.RootsQuestion;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * All owners of each shard are whole and show the same values; their roots, which count stamps and
 * deletes too, are equal.
 */
final class OwnersAgree implements Invariant {
    private final boolean byHintsAlone;

    private OwnersAgree(boolean byHintsAlone) {
        this.byHintsAlone = byHintsAlone;
    }

    OwnersAgree() {
        this(false);
    }

    /** Before any ring: an owner may have met a shard too late for deletes that hide nothing. */
    static OwnersAgree byHintsAlone() {
        return new OwnersAgree(true);
    }

    @Override
    public Optional<String> broken(SimulatedCluster cluster) {
        return cluster.shards().stream()
                .map(place ->
                        broken(
                                place,
                                cluster.owners(place),
                                byHintsAlone && cluster.copies.begunLate(place.shard().id())))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private static String broken(
            ShardPlace place, List<SimulatedNode> owners, boolean deletesMayDiffer) {
        ShardId shard = place.shard().id();
        SimulatedNode first = owners.get(0);
        for (SimulatedNode owner : owners) {
            OwnerRoot root = root(owner, shard);
            if (root.health() != ReplicaHealth.WHOLE) {
                return "shard " + shard + " on " + owner + " is " + root;
            }
            Set<Map.Entry<Place, FieldValue>> mine = shown(owner, shard);
            Set<Map.Entry<Place, FieldValue>> theirs = shown(first, shard);
            if (!mine.equals(theirs)) {
                return "shard %s: %s alone shows %s, %s alone %s"
                        .formatted(shard, first, less(theirs, mine), owner, less(mine, theirs));
            }
            boolean alike =
                    deletesMayDiffer
                            ? root.root().content().equals(root(first, shard).root().content())
                            : root.root().equals(root(first, shard).root());
            if (!alike) {
                return "shard %s: %s has %s, but %s %s"
                        .formatted(shard, first, root(first, shard), owner, root);
            }
        }
        return null;
    }

    /**
     * A field of several types shows whole numbers as doubles, and goes on to do so on a node that
     * had a double whose place another value has taken since.
     */
    private static Set<Map.Entry<Place, FieldValue>> shown(SimulatedNode owner, ShardId shard) {
        SortedMap<Place, FieldValue> shown = Contents.of(owner, shard);
        shown.replaceAll((place, value) ->
                place.takesAllTypes() && value instanceof FieldValue.IntegerValue whole
                        ? new FieldValue.FloatValue(whole.value())
                        : value);
        return shown.entrySet();
    }

    private static <T> List<T> less(Set<T> all, Set<T> without) {
        return all.stream().filter(each -> !without.contains(each)).toList();
    }

    private static OwnerRoot root(SimulatedNode node, ShardId shard) {
        return node.parts().calls().roots(RootsQuestion.plain(List.of(shard))).get(0);
    }
}
