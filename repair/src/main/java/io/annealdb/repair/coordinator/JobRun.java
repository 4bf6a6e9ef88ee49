package io.annealdb.repair.coordinator;

import io.annealdb.points.ShardId;
import io.annealdb.repair.job.JobState;
import io.annealdb.repair.job.JournalUnavailableException;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardRepair;
import io.annealdb.repair.owner.OwnerSet;
import io.annealdb.repair.ring.Batching;
import io.annealdb.repair.roots.GatherOrder;
import io.annealdb.repair.roots.Gathering;
import io.annealdb.repair.roots.PlannedRoots;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One leader's work on one job: first a look at all its shards, which ends those whose owners are
 * equal and tells how long the others take; then a ring for each of these, those of small shards in
 * batches. Steps are small: a gathering of roots, or a hop of each ring. For one thread; a node
 * that becomes leader again begins a new run.
 */
public final class JobRun {
    /** Shards that a job's failure names: it has to fit into an entry of meta's log. */
    private static final int NAMED_MAX = 10;

    /** So many shards are asked about with one call an owner. */
    private static final int GATHER_SHARDS_MAX = 64;

    private final RingTools tools;

    /** How many of the job's shards were looked at together. */
    private int looked;

    /** All of the job's shards before this index have finished. */
    private int current;

    /** Shards that the look has found small enough for a batch. */
    private final Set<ShardId> small = new HashSet<>();

    private RingBatch batch;

    JobRun(RingTools tools) {
        this.tools = tools;
        this.batch = new RingBatch(tools, List.of());
    }

    /**
     * Goes one step.
     *
     * @return false if nothing is left to do for now: the job has ended, or is paused
     * @throws JournalUnavailableException if this node leads no more; the run is then over
     * @throws InterruptedException if the node stops; the next leader goes on
     */
    public boolean step() throws JournalUnavailableException, InterruptedException {
        Optional<RepairJob> known = tools.journal().job(tools.jobId());
        if (known.isEmpty()) {
            return false;
        }
        RepairJob job = known.get();
        switch (job.state()) {
            case QUEUED -> tools.journal().changeState(tools.jobId(), JobState.RUNNING, "");
            case RUNNING -> {
                return work(job);
            }
            case CANCELLED -> {
                batch.cancel();
                return stop();
            }
            default -> {
                return stop();
            }
        }
        return true;
    }

    /** No fence outlives the run that set it, as far as its owner can be reached. */
    private boolean stop() {
        tools.ends().liftAll();
        return false;
    }

    private boolean work(RepairJob job) throws JournalUnavailableException, InterruptedException {
        if (batch.ended()) {
            if (endThoseEqual(job)) {
                return true;
            }
            List<ShardRepair> next = nextBatch(job.shards());
            if (next.isEmpty()) {
                finish(job);
                return stop();
            }
            tools.promise().state(job);
            batch = new RingBatch(tools, next);
        }
        batch.step(job);
        return true;
    }

    /**
     * The first unfinished shard and, if it is small, the next ones that are. Goes on where it was:
     * a job may have tens of thousands.
     */
    private List<ShardRepair> nextBatch(List<ShardRepair> shards) {
        while (current < shards.size() && shards.get(current).finished()) {
            current++;
        }
        if (current == shards.size()) {
            return List.of();
        }
        if (!small.contains(shards.get(current).shard())) {
            return List.of(shards.get(current));
        }
        return shards.subList(current, shards.size()).stream()
                .filter(repair -> !repair.finished() && small.contains(repair.shard()))
                .limit(Batching.SHARDS_MAX)
                .toList();
    }

    /**
     * Most shards are equal: one call an owner settles many of them. An owner that comes is not
     * asked: it would have to make its copies of all, long before their rings.
     *
     * @return false if none was left to look at
     */
    private boolean endThoseEqual(RepairJob job)
            throws JournalUnavailableException, InterruptedException {
        List<ShardRepair> next = new ArrayList<>();
        while (looked < job.shards().size() && next.size() < GATHER_SHARDS_MAX) {
            ShardRepair repair = job.shards().get(looked++);
            if (!repair.finished()) {
                next.add(repair);
            }
        }
        if (next.isEmpty()) {
            return false;
        }
        Map<ShardId, OwnerSet> owners = new HashMap<>();
        Map<ShardId, OwnerSet> asked = new LinkedHashMap<>();
        for (ShardRepair repair : next) {
            tools.shards()
                    .ownersOf(repair.shard())
                    .ifPresent(all -> {
                        owners.put(repair.shard(), all);
                        asked.put(repair.shard(), all.withoutComing());
                    });
        }
        // Shards that are moved get a ring each: a fence would only cost their owners fsyncs here.
        boolean allMove = owners.values().stream().allMatch(OwnerSet::changes);
        long at = allMove ? 0 : tools.shards().watermark().at();
        Map<ShardId, Gathering> gathered =
                tools.gatherer().gather(GatherOrder.of(job.name(), at, asked));
        Map<ShardRepair, Gathering> answers = new LinkedHashMap<>();
        for (ShardRepair repair : next) {
            Gathering answer = gathered.get(repair.shard());
            if (answer != null) {
                OwnerSet all = owners.get(repair.shard());
                // Else the ring looks first whether it may begin, or whether owners may change.
                if (PlannedRoots.areMet(repair.plannedRoots(), answer.roots()) && !all.changes()) {
                    answers.put(repair, answer);
                }
                tools.promise().looked(repair.shard(), all, answer);
                if (fitsIntoBatch(job, repair, answer)) {
                    small.add(repair.shard());
                }
            }
        }
        tools.equalShards().end(job, answers, tools.gatherer().bytes());
        return true;
    }

    /**
     * Not under a plan: a batch commits its hops together, and the next leader would take what they
     * have sent for a change since the plan was made.
     */
    private static boolean fitsIntoBatch(RepairJob job, ShardRepair repair, Gathering copies) {
        return repair.plannedRoots() == 0
                && copies.isSizeKnown()
                && copies.summing().isEmpty()
                && Batching.isSmall(copies.bytesMax(), job.order().rate());
    }

    private void finish(RepairJob job) throws JournalUnavailableException {
        List<ShardRepair> failed = job.shards().stream().filter(ShardRepair::failed).toList();
        String failure =
                failed.stream()
                        .limit(NAMED_MAX)
                        .map(shard -> "shard " + shard.shard() + ": " + shard.note())
                        .collect(Collectors.joining("; "));
        if (failed.size() > NAMED_MAX) {
            failure += "; and %d more".formatted(failed.size() - NAMED_MAX);
        }
        tools.journal()
                .changeState(
                        tools.jobId(),
                        failure.isEmpty() ? JobState.DONE : JobState.FAILED,
                        failure);
    }
}
