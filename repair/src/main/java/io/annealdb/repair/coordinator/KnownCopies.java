package io.annealdb.repair.coordinator;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.owner.OwnerSet;
import io.annealdb.repair.roots.FilledOwners;
import io.annealdb.repair.roots.GatherOrder;
import io.annealdb.repair.roots.Gathering;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What is known of one shard's copies while it is repaired: what their owners said last, and which
 * of them hold all that is known to have been stored. For one thread.
 */
final class KnownCopies {
    private final RingTools tools;
    private final ShardId shard;
    private final FilledOwners filled = new FilledOwners();
    private Gathering last; // null before the first
    private int looksAgain;

    KnownCopies(RingTools tools, ShardId shard) {
        this.tools = tools;
        this.shard = shard;
    }

    /** What the owners said last. */
    Gathering last() {
        return last;
    }

    /** Asks all owners for their roots, at the R of this moment. */
    void gather(RepairJob job, OwnerSet current) throws InterruptedException {
        last = answers(order(job, current));
    }

    /** Asks for the settled cells too, unless all have settled alike. */
    void gatherSettled(RepairJob job) throws InterruptedException {
        if (!last.settledAlike()) {
            GatherOrder same = GatherOrder.of(job.name(), last.at(), Map.of(shard, last.owners()));
            last = answers(same.withSettled());
        }
    }

    /**
     * The roots; if they differ, those of the cells alone that are closed on all owners: whatever
     * is written meanwhile stands above R, so these rest. Asked a few times, until they are equal.
     */
    void gatherClosedCells(RepairJob job, OwnerSet current) throws InterruptedException {
        last = closedCells(job, current);
        for (int i = 1; !last.equal() && i < tools.times().gatherAttempts(); i++) {
            tools.sleeper().sleep(tools.times().gatherPause());
            last = closedCells(job, current);
        }
    }

    private Gathering closedCells(RepairJob job, OwnerSet current) throws InterruptedException {
        GatherOrder order = order(job, current);
        Gathering all = answers(order);
        return all.equal() || all.open().isEmpty()
                ? all
                : answers(order.leavingOut(shard, all.open()));
    }

    /**
     * An owner adopts a certificate when the image with it reaches it, a moment after the commit.
     */
    boolean mayJustNotHaveHeard() throws InterruptedException {
        if (looksAgain == tools.times().gatherAttempts()) {
            return false;
        }
        looksAgain++;
        tools.sleeper().sleep(tools.times().gatherPause());
        return true;
    }

    /** Whether it has waited for that. */
    boolean lookedAgain() {
        return looksAgain > 0;
    }

    private GatherOrder order(RepairJob job, OwnerSet current) {
        return GatherOrder.of(job.name(), tools.shards().watermark().at(), Map.of(shard, current));
    }

    private Gathering answers(GatherOrder order) throws InterruptedException {
        Gathering now = tools.gatherer().gather(order).get(shard);
        filled.hear(now);
        return now;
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
