package io.annealdb.repair.coordinator;

import io.annealdb.points.NodeId;
import io.annealdb.points.parallel.ParallelCalls;
import io.annealdb.repair.compare.Sleeper;
import io.annealdb.repair.job.JobJournal;
import io.annealdb.repair.owner.Owners;
import io.annealdb.repair.owner.ShardOwners;
import io.annealdb.repair.roots.Certifier;
import io.annealdb.repair.roots.RingEnds;
import io.annealdb.repair.roots.RootGatherer;
import java.util.Set;

/**
 * What the rings of one job work with. While owners work, the rings of a batch are in several
 * threads, and use {@code owners}, {@code shards}, {@code journal}, {@code runner} and {@code
 * refusing}; the rest is for the job's thread.
 *
 * @param refusing nodes to which a hop was given up, and that have taken nothing since
 */
record RingTools(
        long jobId,
        Owners owners,
        ShardOwners shards,
        JobJournal journal,
        HopRunner runner,
        RootGatherer gatherer,
        EqualShards equalShards,
        Certifier certifier,
        RingEnds ends,
        JobPromise promise,
        AwaitedOwners awaited,
        Set<NodeId> refusing,
        ParallelCalls calls,
        Sleeper sleeper,
        CoordinatorTimes times) {}
