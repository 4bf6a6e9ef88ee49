package io.annealdb.repair.coordinator;

import io.annealdb.points.parallel.ParallelCalls;
import io.annealdb.repair.compare.Sleeper;
import io.annealdb.repair.job.JobJournal;
import io.annealdb.repair.job.JobListener;
import io.annealdb.repair.job.JournalUnavailableException;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.owner.Owners;
import io.annealdb.repair.owner.ShardOwners;
import io.annealdb.repair.ring.Batching;
import io.annealdb.repair.roots.Certifier;
import io.annealdb.repair.roots.RingEnds;
import io.annealdb.repair.roots.RootGatherer;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Drives repair jobs, at the meta leader. Synchronous: it waits in the calls that were passed in,
 * and for those of them that the executor makes. Jobs may be driven by several threads, each by
 * one.
 */
public final class RepairCoordinator {
    private final Owners owners;
    private final ShardOwners shards;
    private final JobJournal journal;
    private final JobListener listener;
    private final Sleeper sleeper;
    private final InstantSource clock;
    private final ParallelCalls calls;
    private final CoordinatorTimes times;

    /**
     * @param executor for the hops of a batch that run beside the one in the job's own thread
     */
    public RepairCoordinator(
            Owners owners,
            ShardOwners shards,
            JobJournal journal,
            JobListener listener,
            Sleeper sleeper,
            InstantSource clock,
            Executor executor,
            CoordinatorTimes times) {
        this.owners = owners;
        this.shards = shards;
        this.journal = journal;
        this.listener = listener;
        this.sleeper = sleeper;
        this.clock = clock;
        this.calls = new ParallelCalls(executor, Batching.HOPS_AT_ONCE);
        this.times = times;
    }

    /** Takes a job up, or carries it on where another leader left it; goes no step yet. */
    public JobRun begin(long jobId) {
        Optional<RepairJob> job = journal.job(jobId);
        String repairId = job.map(RepairJob::name).orElse("");
        RingEnds ends = new RingEnds(repairId, owners);
        Certifier certifier = new Certifier(repairId, shards, journal, listener);
        long gatherBytes = job.map(RepairJob::gatherBytes).orElse(0L);
        JobPace pace = new JobPace(job.map(some -> some.order().rate()).orElse(0L), clock, sleeper);
        return new JobRun(
                new RingTools(
                        jobId,
                        owners,
                        shards,
                        journal,
                        new HopRunner(owners, journal, listener, pace, times),
                        new RootGatherer(owners, ends, sleeper, times.gatherPause(), gatherBytes),
                        new EqualShards(shards, journal, certifier, ends),
                        certifier,
                        ends,
                        new JobPromise(jobId, shards, journal, times.hopTimeout()),
                        new AwaitedOwners(times),
                        ConcurrentHashMap.newKeySet(),
                        calls,
                        sleeper,
                        times));
    }

    /**
     * Runs a job until it is done, failed, cancelled or paused.
     *
     * @throws JournalUnavailableException if this node leads no more
     * @throws InterruptedException if the node stops; the next leader goes on
     */
    public void run(long jobId) throws JournalUnavailableException, InterruptedException {
        JobRun run = begin(jobId);
        while (run.step()) {}
    }
}
