package io.annealdb.repair.coordinator;

import io.annealdb.points.NodeId;
import io.annealdb.repair.job.HopPhase;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.job.ShardRepair;
import io.annealdb.repair.roots.Gathering;
import io.annealdb.repair.roots.PlannedRoots;
import java.util.List;
import java.util.Optional;

/**
 * The record of one shard's repair as it grows. What is written goes into the journal at the end of
 * the step, with all that was noted before. For one thread.
 */
final class RingRecord {
    private ShardRepair repair;
    private RingPlan plan;
    private boolean planChecked;
    private Optional<ShardRepair> uncommitted = Optional.empty();

    RingRecord(ShardRepair repair) {
        this.repair = repair;
        this.plan = new RingPlan(repair.hops(), 0);
    }

    ShardRepair repair() {
        return repair;
    }

    RingPlan plan() {
        return plan;
    }

    /** Whether something may have been sent already. */
    boolean begun() {
        return repair.hops().stream().anyMatch(HopReport::ran);
    }

    /**
     * Whether the owners stand as the operator's plan found them. Looked at once, behind the fence
     * and before anything is sent; a leader that finds hops gone goes on with them.
     */
    boolean isAsPlanned(Gathering gathering) {
        if (planChecked || begun()) {
            return true;
        }
        planChecked = true;
        return PlannedRoots.areMet(repair.plannedRoots(), gathering.roots());
    }

    /** Where a ring over these owners starts. */
    NodeId start(List<NodeId> live) {
        return repair.start().orElse(live.get(0));
    }

    void noteAbsent(List<NodeId> away) {
        repair = repair.withAbsent(away);
    }

    void noteEqual(List<NodeId> alike) {
        repair = repair.withEqual(alike);
    }

    void write(RingPlan now) {
        plan = now;
        repair = repair.withHops(plan.reports());
        write();
    }

    void write() {
        uncommitted = Optional.of(repair);
    }

    /** What was written since the last call, for the journal. */
    Optional<ShardRepair> takeWritten() {
        Optional<ShardRepair> written = uncommitted;
        uncommitted = Optional.empty();
        return written;
    }

    /** Hops that are not gone never will be. */
    void end(ShardRepair last, String note) {
        RingPlan hops = new RingPlan(repair.hops(), 0);
        repair = last.withHops(hops.endedAs(HopPhase.ABANDONED, last.note()).reports()).noted(note);
        write();
    }
}
