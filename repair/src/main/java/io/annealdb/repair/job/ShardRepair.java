package io.annealdb.repair.job;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import java.util.List;
import java.util.Optional;

/**
 * What the repair of one shard has come to.
 *
 * @param start where the ring begins, drawn when the job was made or given by the operator; empty
 *     means the first owner
 * @param hops in the order in which they are gone; after a restart of the ring the hops gone before
 *     stand in front of the new plan
 * @param certified roots gathered from all owners were equal after the last hop
 * @param certificateAt R of the certificate that stands beside that, a clock value; 0: none
 * @param finished nothing is left to do for this shard in this job
 * @param absent owners that did not answer when the roots were gathered
 * @param equal once finished: owners that had one digest at the end, a whole copy among them; none
 *     if any two that answered differed
 * @param note what an operator should know; else empty
 * @param plannedRoots the roots' hash of the plan that the operator has asked for: the ring begins
 *     on these or not at all; 0: no plan
 */
public record ShardRepair(
        ShardId shard,
        Optional<NodeId> start,
        List<HopReport> hops,
        boolean certified,
        long certificateAt,
        boolean finished,
        List<NodeId> absent,
        List<NodeId> equal,
        String note,
        long plannedRoots) {
    /** The note of one that counts as certified since there was nothing left to compare. */
    public static final String DROPPED = "the shard was dropped meanwhile";

    public ShardRepair {
        hops = List.copyOf(hops);
        absent = absent.stream().sorted().toList();
        equal = equal.stream().sorted().toList();
        if (certified && !finished) {
            throw new IllegalArgumentException("shard " + shard + " certified before its end");
        }
        if (certificateAt != 0 && !certified) {
            throw new IllegalArgumentException(
                    "shard " + shard + ": a certificate of unequal owners");
        }
    }

    public static ShardRepair queued(
            ShardId shard, Optional<NodeId> start, List<HopReport> hops, long plannedRoots) {
        return new ShardRepair(
                shard, start, hops, false, 0, false, List.of(), List.of(), "", plannedRoots);
    }

    /** Whether all owners were compared, and found equal. */
    public boolean provedEqual() {
        return certified && !note.contains(DROPPED);
    }

    /** Whether the last ring was gone to its end, whatever the roots were then. */
    public boolean ringClosed() {
        return !hops.isEmpty() && hops.getLast().phase().finished();
    }

    /**
     * Whether this shard makes its job fail: no hop was possible, or one could not be brought to
     * its end, although every owner answered.
     */
    public boolean failed() {
        return finished && !certified && absent.isEmpty() && !ringClosed();
    }

    public ShardRepair withHops(List<HopReport> replaced) {
        return new ShardRepair(
                shard,
                start,
                replaced,
                certified,
                certificateAt,
                finished,
                absent,
                equal,
                note,
                plannedRoots);
    }

    public ShardRepair withAbsent(List<NodeId> away) {
        return new ShardRepair(
                shard,
                start,
                hops,
                certified,
                certificateAt,
                finished,
                away,
                equal,
                note,
                plannedRoots);
    }

    /** With the owners that had one digest at the last look. */
    public ShardRepair withEqual(List<NodeId> alike) {
        return new ShardRepair(
                shard,
                start,
                hops,
                certified,
                certificateAt,
                finished,
                absent,
                alike,
                note,
                plannedRoots);
    }

    /** All owners were equal at the end; a note says why no certificate stands beside that. */
    public ShardRepair certified(long at, String why) {
        return new ShardRepair(
                shard, start, hops, true, at, true, absent, equal, why, plannedRoots);
    }

    /** With one note more. */
    public ShardRepair noted(String more) {
        String all = note.isEmpty() || more.isEmpty() ? note + more : note + "; " + more;
        return new ShardRepair(
                shard,
                start,
                hops,
                certified,
                certificateAt,
                finished,
                absent,
                equal,
                all,
                plannedRoots);
    }

    public ShardRepair endedUncertified(String why) {
        return new ShardRepair(
                shard, start, hops, false, 0, true, absent, equal, why, plannedRoots);
    }
}
