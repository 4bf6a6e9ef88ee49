package io.annealdb.repair.coordinator;

import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.coordinator.ShardRing.Stage;
import io.annealdb.repair.job.JournalUnavailableException;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardRepair;
import io.annealdb.repair.ring.Batching;
import io.annealdb.repair.roots.Certification;
import io.annealdb.repair.roots.Gathering;
import io.annealdb.repair.roots.RingEnd;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The rings of several small shards, or that of one large shard, in step. Each {@link ShardRing}
 * decides for itself; this makes the calls that they need, one an owner for all rings at the same
 * {@link Stage}, and commits their records together. For one thread.
 */
final class RingBatch {
    private final RingTools tools;
    private final BatchRoots roots;

    /** Those whose end is not in the journal yet. */
    private final List<ShardRing> rings;

    RingBatch(RingTools tools, List<ShardRepair> shards) {
        this.tools = tools;
        this.roots = new BatchRoots(tools);
        this.rings = new ArrayList<>(Each.map(shards, repair -> new ShardRing(tools, repair)));
    }

    boolean ended() {
        return rings.isEmpty();
    }

    /** Serves the rings at the most urgent stage. */
    void step(RepairJob job) throws JournalUnavailableException, InterruptedException {
        rings.forEach(ShardRing::followOwners);
        Stage stage = Collections.min(Each.map(rings, ShardRing::stage));
        List<ShardRing> due = Each.filter(rings, ring -> ring.stage() == stage);
        boolean anyBegun = rings.stream().anyMatch(ShardRing::begun);
        switch (stage) {
            case ENDED -> {}
            case NOTIFIED -> due.forEach(ShardRing::endAsConcluded);
            case EQUAL -> endEqual(job, due);
            case CONCLUDING -> conclude(job, due);
            case PLANNING -> plan(job, due);
            case GATHERING -> {
                roots.gather(job, due);
                due.forEach(ring -> ring.begin(anyBegun));
            }
            case READING, RESETTING, HOPPING -> work(job, due);
            case CLOSING -> {
                roots.gatherClosedCells(job, due);
                due.forEach(ring -> ring.close(anyBegun));
            }
        }
        Duration pause = Collections.max(Each.map(rings, ShardRing::takePause));
        commit();
        if (!pause.isZero()) {
            tools.sleeper().sleep(pause);
            tools.awaited().paused(pause);
        }
    }

    /** The job was cancelled: what has not been gone never will be. */
    void cancel() throws JournalUnavailableException {
        rings.forEach(ring -> ring.giveUp("cancelled"));
        commit();
    }

    private void plan(RepairJob job, List<ShardRing> due)
            throws JournalUnavailableException, InterruptedException {
        roots.gatherSettled(job, due);
        List<ShardId> lost = new ArrayList<>();
        for (ShardRing ring : due) {
            if (ring.assess(job)) {
                lost.add(ring.shard());
            }
        }
        if (!lost.isEmpty()) {
            tools.journal().acceptLoss(lost);
        }
        Each.filter(due, ring -> ring.stage() == Stage.PLANNING).forEach(ShardRing::plan);
        tools.promise().restate(job);
    }

    /**
     * Has owners read, reset or hop. After a failure all roots are gathered again: a node that has
     * frozen would cost each ring a timeout.
     */
    private void work(RepairJob job, List<ShardRing> due) throws InterruptedException {
        long rate = job.order().rate();
        List<ShardRing> small =
                Each.filter(due, ring -> Batching.isSmall(ring.last().bytesMax(), rate));
        // A large one is alone in its batch, or has grown since the job's first look.
        List<ShardRing> now = small.isEmpty() ? due.subList(0, 1) : small;
        if (!tools.calls().forEach(now, ring -> ring.work(job))) {
            rings.forEach(ShardRing::gatherBeforeWork);
        }
    }

    private void endEqual(RepairJob job, List<ShardRing> due) throws JournalUnavailableException {
        Map<ShardRepair, Gathering> equal = new LinkedHashMap<>();
        due.forEach(ring -> equal.put(ring.repair(), ring.last()));
        List<ShardId> ended =
                Each.map(
                        tools.equalShards().end(job, equal, tools.gatherer().bytes()),
                        ShardRepair::shard);
        due.forEach(ring -> ring.endedEqual(ended.contains(ring.shard())));
    }

    /** Certifies what the last gatherings have shown, and notifies the owners. */
    private void conclude(RepairJob job, List<ShardRing> due) throws JournalUnavailableException {
        Map<ShardId, Gathering> equal = new LinkedHashMap<>();
        Each.filter(due, ShardRing::areAllEqual)
                .forEach(ring -> equal.put(ring.shard(), ring.last()));
        Map<ShardId, Certification> outcomes = tools.certifier().certify(equal);
        Map<ShardId, RingEnd> ends = new LinkedHashMap<>();
        for (ShardRing ring : due) {
            ring.conclude(job, Optional.ofNullable(outcomes.get(ring.shard())))
                    .ifPresent(end -> ends.put(ring.shard(), end));
        }
        Map<ShardId, Set<NodeId>> unconfirmed = tools.ends().ended(ends);
        Each.filter(due, ring -> ends.containsKey(ring.shard()))
                .forEach(ring -> ring.notified(unconfirmed.get(ring.shard())));
    }

    /** No fence outlives its ring, and no hop begins before the last one is in the journal. */
    private void commit() throws JournalUnavailableException {
        List<ShardRing> ended = Each.filter(rings, ring -> ring.stage() == Stage.ENDED);
        tools.ends().lift(Each.map(ended, ShardRing::shard));
        List<ShardRepair> written =
                rings.stream().flatMap(ring -> ring.takeWritten().stream()).toList();
        if (!written.isEmpty()) {
            tools.journal().record(tools.jobId(), written, tools.gatherer().bytes());
        }
        ended.forEach(ShardRing::logEnd);
        rings.removeAll(ended);
    }
}
