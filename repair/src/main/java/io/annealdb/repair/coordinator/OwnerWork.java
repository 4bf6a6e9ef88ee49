package io.annealdb.repair.coordinator;

import io.annealdb.points.ShardId;
import io.annealdb.repair.job.HopPhase;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.job.JobState;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.owner.HopFailedException;
import io.annealdb.repair.owner.OwnerUnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has the owners of one shard work for its ring, and counts what fails. One thread at a time. */
final class OwnerWork {
    /** What a piece of work has come to. */
    sealed interface Outcome {
        record Done() implements Outcome {}

        /** The job was paused or cancelled. */
        record Stopped() implements Outcome {}

        /**
         * @param expected the successor is known to refuse hops, and to answer all the same
         */
        record Failed(boolean expected) implements Outcome {}

        /** It has failed too often. */
        record GivenUp(boolean expected, String why) implements Outcome {}
    }

    /** A call that blocks while an owner works. */
    interface Task {
        void run() throws OwnerUnavailableException, HopFailedException;
    }

    private static final Logger log = LoggerFactory.getLogger(OwnerWork.class);

    private final RingTools tools;
    private final ShardId shard;
    private final RingNotes notes;
    private final RingRecord record;
    private final Retries retries;

    OwnerWork(RingTools tools, ShardId shard, RingNotes notes, RingRecord record, Retries retries) {
        this.tools = tools;
        this.shard = shard;
        this.notes = notes;
        this.record = record;
        this.retries = retries;
    }

    /**
     * @param failure what to say if it fails, before the reason
     */
    Outcome run(Task task, String failure) throws InterruptedException {
        if (!jobRuns()) {
            return new Outcome.Stopped();
        }
        try {
            task.run();
            retries.forgetFailures();
            return new Outcome.Done();
        } catch (OwnerUnavailableException | HopFailedException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException("while an owner of shard " + shard + " was at work");
            }
            return jobRuns() ? failed(failure, e.getMessage()) : new Outcome.Stopped();
        }
    }

    private boolean jobRuns() {
        return tools.journal().currentState(tools.jobId()) == JobState.RUNNING;
    }

    /** It is tried again a few times, after a while. */
    Outcome failed(String what, String why) {
        log.warn("shard {}: {}: {}", shard, what, why);
        if (!retries.failed()) {
            return new Outcome.GivenUp(
                    false, "%s %d times: %s".formatted(what, retries.failures(), why));
        }
        retries.backOff();
        return new Outcome.Failed(false);
    }

    /** Runs the next hop of the plan, and writes its report into the record. */
    Outcome hop(RepairJob job, KnownCopies copies) throws InterruptedException {
        RingPlan plan = record.plan();
        int index = plan.next().orElseThrow();
        HopReport before = plan.reports().get(index);
        int sourceLoss = copies.last().roots().get(before.hop().from()).loss();
        HopRunner.Attempt attempt = tools.runner().run(job, shard, index, before, sourceLoss);
        HopReport report = attempt.report();
        if (attempt instanceof HopRunner.Attempt.Failed failed) {
            return hopFailed(job, index, failed);
        }
        if (attempt instanceof HopRunner.Attempt.Stopped) {
            boolean paused = tools.journal().currentState(tools.jobId()) != JobState.CANCELLED;
            record.write(plan.with(index, replanned(report, paused ? "paused" : "cancelled")));
            return new Outcome.Stopped();
        }
        log.info("{}: shard {} hop {} {}", job.name(), shard, notes.hop(report), report.phase());
        retries.forgetFailures();
        if (report.phase() != HopPhase.SKIPPED) {
            tools.refusing().remove(report.hop().to());
        }
        record.write(plan.with(index, report));
        copies.fillAlong(record.plan());
        return new Outcome.Done();
    }

    private Outcome hopFailed(RepairJob job, int index, HopRunner.Attempt.Failed failed)
            throws InterruptedException {
        HopReport report = failed.report();
        String hop = notes.hop(report);
        if (Thread.interrupted()) {
            throw new InterruptedException("while " + hop + " ran");
        }
        log.warn("{}: shard {} hop {}: {}", job.name(), shard, hop, failed.why());
        record.write(record.plan().with(index, replanned(report, failed.why())));
        boolean expected = tools.refusing().contains(report.hop().to());
        if (!retries.failed()) {
            tools.refusing().add(report.hop().to());
            record.write(record.plan().abandonedAt(index, failed.why()));
            return new Outcome.GivenUp(
                    expected,
                    "hop %s failed %d times: %s".formatted(hop, retries.failures(), failed.why()));
        }
        if (!expected) { // a full disk would cost each of thousands of shards the same pauses
            retries.backOff();
        }
        return new Outcome.Failed(expected);
    }

    private static HopReport replanned(HopReport report, String why) {
        return report.phase().finished() ? report : report.replanned(why);
    }
}
