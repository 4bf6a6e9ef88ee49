package io.annealdb.repair.coordinator;

import io.annealdb.points.NodeId;
import io.annealdb.repair.job.HopPhase;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.job.JournalUnavailableException;
import io.annealdb.repair.job.ShardRepair;
import io.annealdb.repair.roots.Gathering;
import io.annealdb.repair.roots.PlannedRoots;
import java.util.List;

/**
 * The record of one shard's repair as it grows. What is noted is in the journal with the next
 * write. For one thread.
 */
final class RingRecord {
    private final RingTools tools;
    private ShardRepair repair;
    private RingPlan plan;
    private boolean planChecked;

    RingRecord(RingTools tools, ShardRepair repair) {
        this.tools = tools;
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

    void write(RingPlan now) throws JournalUnavailableException {
        plan = now;
        repair = repair.withHops(plan.reports());
        write();
    }

    void write() throws JournalUnavailableException {
        tools.journal().record(tools.jobId(), List.of(repair), tools.gatherer().bytes());
    }

    /** Hops that are not gone never will be. */
    void end(ShardRepair last, String note) throws JournalUnavailableException {
        RingPlan hops = new RingPlan(repair.hops(), 0);
        repair = last.withHops(hops.endedAs(HopPhase.ABANDONED, last.note()).reports()).noted(note);
        write();
    }
}
