package io.annealdb.repair.coordinator;

import io.annealdb.points.NodeId;
import io.annealdb.repair.roots.FilledOwners;
import io.annealdb.repair.roots.Gathering;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What is known of one shard's copies while it is repaired: what their owners said last, and which
 * of them hold all that is known to have been stored. For one thread.
 */
final class KnownCopies {
    private final FilledOwners filled = new FilledOwners();
    private Gathering last; // null before the first

    /** What the owners said last. */
    Gathering last() {
        return last;
    }

    void gathered(Gathering answers) {
        last = answers;
        filled.hear(answers);
    }

    /** These owners hold all that is known to have been stored, by their own word. */
    void fill(Set<NodeId> owners) {
        filled.add(owners);
    }

    /** Hops have handed on what full copies had. */
    void fillAlong(RingPlan plan) {
        filled.add(plan.reachedFrom(filled.all()));
    }

    /** Owners that have lost something since the last call. */
    Set<NodeId> takeLosers() {
        return filled.takeLosers();
    }

    /** Live owners that hold all that is known to have been stored. */
    Set<NodeId> truth() {
        return last.live().stream().filter(filled.all()::contains).collect(Collectors.toSet());
    }

    /** Owners that may be read again: their roots are those of a full copy. */
    Set<NodeId> readable() {
        Set<NodeId> whole = last.equalTo(truth());
        if (!last.leftOut().isEmpty()) {
            whole.retainAll(filled.all());
        }
        return whole;
    }

    /** Whether the ring was over all that answered last, and none has lost anything since. */
    boolean stillAsIn(RingPlan plan) {
        return !filled.hasLosers() && wereAllIn(plan);
    }

    /**
     * Whether equal roots mean that all is repaired: of open cells they say nothing, those the ring
     * alone has seen to. An owner that came back, or lost its copy, since the ring began was not in
     * it. Where no copy is whole, no ring fills any.
     */
    boolean wereAllIn(RingPlan plan) {
        List<NodeId> live = last.live();
        return last.leftOut().isEmpty()
                || plan.nodes().containsAll(live)
                        && (truth().isEmpty() || filled.all().containsAll(live));
    }
}
