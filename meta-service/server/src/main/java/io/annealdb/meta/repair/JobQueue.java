package io.annealdb.meta.repair;

import io.annealdb.repair.job.JobState;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.RepairKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Which jobs may begin to run: those of operators first, then by age; never two on one shard, also
 * not while one that was cancelled is still stopping. Background jobs have places of their own, so
 * nobody who waits for a repair waits for one of those. Pure.
 *
 * @param operatorsMax jobs of operators that run at a time
 * @param backgroundMax background jobs that run at a time
 */
record JobQueue(int operatorsMax, int backgroundMax) {
    static boolean wantsToRun(RepairJob job) {
        return job.state() == JobState.QUEUED || job.state() == JobState.RUNNING;
    }

    /**
     * @param jobs of the image
     * @param running those that have a thread, whatever the image says of them by now
     */
    List<RepairJob> startable(List<RepairJob> jobs, Collection<RepairJob> running) {
        List<RepairJob> busy = new ArrayList<>();
        running.forEach(job -> busy.add(asItStands(job, jobs)));
        List<RepairJob> startable = new ArrayList<>();
        jobs.stream()
                .filter(JobQueue::wantsToRun)
                .filter(job -> running.stream().noneMatch(other -> other.id() == job.id()))
                .sorted(
                        Comparator.comparing((RepairJob job) -> job.order().kind())
                                .thenComparing(RepairJob::id))
                .forEach(job -> {
                    if (hasPlace(job, busy) && busy.stream().noneMatch(o -> meet(o, job))) {
                        busy.add(job);
                        startable.add(job);
                    }
                });
        return startable;
    }

    private boolean hasPlace(RepairJob job, List<RepairJob> busy) {
        RepairKind kind = job.order().kind();
        long taken = busy.stream().filter(other -> other.order().kind() == kind).count();
        return taken < (kind == RepairKind.OPERATOR ? operatorsMax : backgroundMax);
    }

    /** With the shards that it has finished since its start, if it is to go on. */
    private static RepairJob asItStands(RepairJob started, List<RepairJob> jobs) {
        return jobs.stream()
                .filter(job -> job.id() == started.id() && wantsToRun(job))
                .findFirst()
                .orElse(started);
    }

    private static boolean meet(RepairJob one, RepairJob other) {
        if (one.shards().size() > other.shards().size()) {
            return meet(other, one);
        }
        return one.shards().stream()
                .filter(repair -> !repair.finished())
                .flatMap(repair -> other.shard(repair.shard()).stream())
                .anyMatch(repair -> !repair.finished());
    }
}
