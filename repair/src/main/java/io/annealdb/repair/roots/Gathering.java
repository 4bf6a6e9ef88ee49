package io.annealdb.repair.roots;

import io.annealdb.points.NodeId;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.OwnerSet;
import io.annealdb.repair.owner.Settling;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What the owners of one shard said of their copies, at about one moment.
 *
 * @param owners as the image had them
 * @param at R; 0 if it was not known
 * @param leftOut cells that do not count in the roots
 * @param roots of those that answered, by owner
 * @param summing absent owners that respond, but are still summing their copy
 */
public record Gathering(
        OwnerSet owners,
        long at,
        CellSet leftOut,
        SortedMap<NodeId, OwnerRoot> roots,
        Set<NodeId> summing) {

    /** Owners that answered, sorted. */
    public List<NodeId> live() {
        return List.copyOf(roots.keySet());
    }

    public List<NodeId> absent() {
        return owners.owners().stream().filter(owner -> !roots.containsKey(owner)).toList();
    }

    /** Whether all that answered have the same root. */
    public boolean equal() {
        return roots.values().stream().map(OwnerRoot::root).distinct().count() <= 1;
    }

    /** Cells of which roots at R say nothing: left out, or open on some owner. */
    public CellSet open() {
        CellSet.Builder open = CellSet.builder().add(leftOut);
        roots.values().forEach(root -> open.add(root.settling().open()));
        return open.build();
    }

    /** Whether all that answered say that they have settled alike. */
    public boolean settledAlike() {
        Settling first = roots.isEmpty() ? Settling.NONE : any().settling();
        return roots.values().stream().allMatch(root -> root.settling().alike(first));
    }

    /** Of the largest copy; 0 if nobody has answered. */
    public long bytesMax() {
        return roots.values().stream().mapToLong(OwnerRoot::bytes).max().orElse(0);
    }

    /** Whether that is the shard's size: else an owner that is away may have much more. */
    public boolean isSizeKnown() {
        return absent().isEmpty() || !with(ReplicaHealth.WHOLE).isEmpty();
    }

    /** One of those that answered. */
    public OwnerRoot any() {
        return roots.get(roots.firstKey());
    }

    public Set<NodeId> with(ReplicaHealth health) {
        return roots.values().stream()
                .filter(root -> root.health() == health)
                .map(OwnerRoot::owner)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Owners whose copy never lost anything. If none ever held the shard, an empty copy is the
     * whole truth.
     */
    public Set<NodeId> whole() {
        Set<NodeId> whole = with(ReplicaHealth.WHOLE);
        boolean nothingLost =
                with(ReplicaHealth.MISSING).isEmpty() && with(ReplicaHealth.DAMAGED).isEmpty();
        return whole.isEmpty() && nothingLost ? with(ReplicaHealth.UNKNOWN) : whole;
    }

    /**
     * Owners that serve on when another goes, and do not know that their copy is whole. That other
     * one may be the last that knows it of its own.
     */
    public Set<NodeId> heirs() {
        return roots.values().stream()
                .filter(root -> !owners.leaving().isEmpty() && !root.whole())
                .map(OwnerRoot::owner)
                .filter(owner -> !owners.leaving().contains(owner))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Where an owner is to go: those that come or go and do not answer, so that none can go. */
    public List<NodeId> absentForMove() {
        return owners.leaving().isEmpty()
                ? List.of()
                : absent().stream().filter(owner -> !owners.stays(owner)).toList();
    }

    /** Owners whose root equals that of one of these. */
    public Set<NodeId> equalTo(Set<NodeId> some) {
        Set<ShardRoot> wanted =
                roots.values().stream()
                        .filter(root -> some.contains(root.owner()))
                        .map(OwnerRoot::root)
                        .collect(Collectors.toSet());
        return roots.values().stream()
                .filter(root -> wanted.contains(root.root()))
                .map(OwnerRoot::owner)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
