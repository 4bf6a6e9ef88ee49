package io.annealdb.repair.coordinator;

import io.annealdb.points.Each;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.CellSet;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.owner.OwnerSet;
import io.annealdb.repair.roots.GatherOrder;
import io.annealdb.repair.roots.Gathering;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gathers the roots for several rings with one call an owner, and hands each ring its own. */
final class BatchRoots {
    private final RingTools tools;

    BatchRoots(RingTools tools) {
        this.tools = tools;
    }

    /** At the R of this moment. */
    void gather(RepairJob job, List<ShardRing> rings) throws InterruptedException {
        ask(order(job, tools.shards().watermark().at(), rings), rings);
    }

    /**
     * Again, with the settled cells, unless all owners have settled alike.
     *
     * @param rings whose roots were gathered together
     */
    void gatherSettled(RepairJob job, List<ShardRing> rings) throws InterruptedException {
        List<ShardRing> uneven = Each.filter(rings, ring -> !ring.last().settledAlike());
        if (!uneven.isEmpty()) {
            ask(order(job, uneven.get(0).last().at(), uneven).withSettled(), uneven);
        }
    }

    /**
     * The roots; if they differ, those of the cells alone that are closed on all owners: whatever
     * is written meanwhile stands above R, so these rest. Asked a few times, until they are equal.
     */
    void gatherClosedCells(RepairJob job, List<ShardRing> rings) throws InterruptedException {
        List<ShardRing> unequal = closedCells(job, rings);
        for (int i = 1; !unequal.isEmpty() && i < tools.times().gatherAttempts(); i++) {
            tools.sleeper().sleep(tools.times().gatherPause());
            unequal = closedCells(job, unequal);
        }
    }

    /** Returns the rings whose owners differ in those too. */
    private List<ShardRing> closedCells(RepairJob job, List<ShardRing> rings)
            throws InterruptedException {
        GatherOrder order = order(job, tools.shards().watermark().at(), rings);
        ask(order, rings);
        List<ShardRing> written =
                Each.filter(rings, ring -> !ring.last().equal() && !ring.last().open().isEmpty());
        Map<ShardId, CellSet> open = new HashMap<>();
        written.forEach(ring -> open.put(ring.shard(), ring.last().open()));
        ask(order.leavingOut(open), written);
        return Each.filter(rings, ring -> !ring.last().equal());
    }

    private static GatherOrder order(RepairJob job, long at, List<ShardRing> rings) {
        Map<ShardId, OwnerSet> owners = new LinkedHashMap<>();
        rings.forEach(ring -> owners.put(ring.shard(), ring.owners()));
        return GatherOrder.of(job.name(), at, owners);
    }

    private void ask(GatherOrder order, List<ShardRing> rings) throws InterruptedException {
        Map<ShardId, Gathering> gathered = tools.gatherer().gatherForRings(order);
        rings.forEach(ring -> ring.gathered(gathered.get(ring.shard())));
    }
}
