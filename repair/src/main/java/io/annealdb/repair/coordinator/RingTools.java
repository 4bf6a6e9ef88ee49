package io.annealdb.repair.coordinator;

import io.annealdb.points.NodeId;
import io.annealdb.repair.compare.Sleeper;
import io.annealdb.repair.job.JobJournal;
import io.annealdb.repair.owner.Owners;
import io.annealdb.repair.owner.ShardOwners;
import io.annealdb.repair.roots.Certifier;
import io.annealdb.repair.roots.RingEnds;
import io.annealdb.repair.roots.RootGatherer;
import java.util.Set;

/**
 * What the rings of one job work with; for one thread.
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
        Sleeper sleeper,
        CoordinatorTimes times) {}
