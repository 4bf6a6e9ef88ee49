package io.annealdb.repair.coordinator;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.job.HopPhase;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.job.JobState;
import io.annealdb.repair.job.JournalUnavailableException;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardCertificate;
import io.annealdb.repair.job.ShardRepair;
import io.annealdb.repair.owner.HopFailedException;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.OwnerSet;
import io.annealdb.repair.owner.OwnerUnavailableException;
import io.annealdb.repair.roots.Certification;
import io.annealdb.repair.roots.Gathering;
import io.annealdb.repair.roots.Standing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The repair of one shard within a job, a step at a time.
 *
 * <pre>
 *   GATHERING ─▶ equal, or nothing to be done ──────────────────────────▶ ENDED
 *    │ │ ▲ ▲ ▲
 *    │ │ │ │ └── a hop failed, or the owners changed
 *    │ ▼ │ │
 *    │ RESETTING: owners that are behind
 *    ▼     │
 *   HOPPING ─▶ CLOSING: roots of all owners ─▶ equal, or rings enough ──▶ ENDED
 *       ▲         │ still different
 *       └─────────┘ one more ring
 * </pre>
 *
 * Where an owner is to go, equal owners are not the end yet: from then on it counts for nothing,
 * and all begins again, so that those that stay have what reached it alone.
 *
 * <p>Each gathering is at the R of its moment, behind a fence. A new leader begins again with
 * GATHERING, and finds in the record which hops are gone. For one thread.
 */
final class ShardRing {
    private enum Stage {
        GATHERING,
        RESETTING,
        HOPPING,
        CLOSING,
        ENDED
    }

    private static final Logger log = LoggerFactory.getLogger(ShardRing.class);

    private final RingTools tools;
    private final CoordinatorTimes times;
    private final ShardId shard;
    private final RingNotes notes;
    private final OwnerResets resets;
    private final DepartureCheck departure;
    private final KnownCopies copies;
    private final RingRecord record;
    private Stage stage = Stage.GATHERING;
    private Standing standing; // by the last gathering
    private int failedAttempts;
    private int rings;
    private boolean steppedBack; // and no ring has been planned since

    ShardRing(RingTools tools, ShardRepair repair) {
        this.tools = tools;
        this.times = tools.times();
        this.shard = repair.shard();
        this.notes = new RingNotes(tools.shards(), shard);
        this.resets = new OwnerResets(tools, shard, notes);
        this.departure = new DepartureCheck(tools, shard);
        this.copies = new KnownCopies(tools, shard);
        this.record = new RingRecord(tools, repair);
        // The hops on record may all be of the ring before the owner stepped back.
        this.steppedBack = !repair.equal().isEmpty();
    }

    boolean ended() {
        return stage == Stage.ENDED;
    }

    void step(RepairJob job) throws JournalUnavailableException, InterruptedException {
        Optional<OwnerSet> current = tools.shards().ownersOf(shard);
        if (current.isEmpty()) {
            tools.ends().lift(shard);
            end(record.repair().certified(0, ShardRepair.DROPPED));
        } else if (stage == Stage.GATHERING) {
            begin(job, current.get());
        } else if (!current.get().equals(copies.last().owners())) {
            failedAttempts = 0;
            stage = Stage.GATHERING;
        } else if (stage == Stage.RESETTING) {
            reset(job);
        } else if (stage == Stage.HOPPING) {
            hop(job);
        } else if (stage == Stage.CLOSING) {
            close(job, current.get());
        }
    }

    /** The job was cancelled: what has not been gone never will be. */
    void cancel() throws JournalUnavailableException {
        giveUp("cancelled");
    }

    private void begin(RepairJob job, OwnerSet current)
            throws JournalUnavailableException, InterruptedException {
        copies.gather(job, current);
        if (!record.isAsPlanned(copies.last())) {
            giveUp(
                    "the digests have changed since the plan was made, and nothing was sent; run"
                            + " --dry-run again");
            return;
        }
        if (waitsForOwners()) {
            return;
        }
        List<NodeId> needed = copies.last().absentForMove();
        if (!needed.isEmpty()) {
            record.noteAbsent(copies.last().absent());
            giveUp(notes.names(needed) + " did not answer: nothing is moved");
            return;
        }
        Optional<OwnerRoot> unread = departure.next(copies.last());
        if (unread.isPresent()) {
            read(unread.get());
            return;
        }
        if (copies.last().heirs().isEmpty() && needNothing()) {
            record.noteEqual(copies.last().live());
            if (!stepBack()) {
                endEqual(job);
            }
            return;
        }
        copies.gatherSettled(job);
        Gathering gathering = copies.last();
        tools.promise().heard(job, shard, gathering);
        Optional<ShardCertificate> certificate = tools.shards().certificateOf(shard);
        standing = Standing.of(gathering, certificate);
        record.noteAbsent(gathering.absent());
        List<NodeId> live = gathering.live();
        if (live.isEmpty()) {
            giveUp(notes.nobodyAnswers(gathering));
        } else if (!standing.certificateReached() && copies.mayJustNotHaveHeard()) {
            return;
        } else if (!standing.certificateReached() && !job.order().acceptLoss()) {
            giveUp(notes.beforeCertificate(certificate.orElseThrow(), gathering));
        } else {
            copies.fill(gathering.whole());
            if (job.order().acceptLoss()
                    && (copies.truth().isEmpty() || !standing.certificateReached())) {
                log.warn("{}: the loss of shard {} is accepted", job.name(), shard);
                tools.journal().acceptLoss(shard);
                copies.fill(Set.copyOf(live));
            }
            plan(job, live);
        }
    }

    private boolean waitsForOwners() throws InterruptedException {
        return tools.awaited().mayComeBack(copies.last(), record.begun());
    }

    private void endEqual(RepairJob job) throws JournalUnavailableException {
        List<ShardRepair> ended =
                tools.equalShards()
                        .end(job, Map.of(record.repair(), copies.last()), tools.gatherer().bytes());
        if (!ended.isEmpty()) {
            stage = Stage.ENDED;
            log.info("shard {}: all owners are equal", shard);
        }
    }

    private void plan(RepairJob job, List<NodeId> live)
            throws JournalUnavailableException, InterruptedException {
        Gathering gathering = copies.last();
        Set<NodeId> truth = copies.truth();
        if (truth.isEmpty() && gathering.with(ReplicaHealth.DAMAGED).isEmpty()) {
            giveUp(notes.nobodyWhole("every copy is gone", gathering));
            return;
        }
        Set<NodeId> losers = copies.takeLosers();
        RingPlan plan =
                RingPlan.over(
                        live,
                        record.start(live),
                        record.repair().hops(),
                        steppedBack ? Set.copyOf(live) : losers,
                        notes.whyRestarted(gathering));
        steppedBack = false;
        rings = Math.max(rings, plan.closedRings());
        if (!truth.isEmpty() && nothingIsLacking()) {
            record.write(plan.endedAs(HopPhase.SKIPPED, ""));
            conclude(job);
            return;
        }
        record.write(plan);
        if (!standing.behind().isEmpty()) {
            stage = Stage.RESETTING;
        } else {
            stage = plan.next().isPresent() ? Stage.HOPPING : Stage.CLOSING;
        }
    }

    private boolean nothingIsLacking() {
        return copies.last().equal() && standing.behind().isEmpty() || needNothing();
    }

    /**
     * Whether the owners need nothing but a certificate. It comes only after an owner that is to go
     * has gone: those that stay must have settled as far as that one, or nobody has any more.
     */
    private boolean needNothing() {
        Gathering all = copies.last();
        return (all.owners().leaving().isEmpty() || all.settledAlike())
                && tools.equalShards().isEqual(shard, all);
    }

    private void reset(RepairJob job) throws JournalUnavailableException, InterruptedException {
        stage = Stage.GATHERING; // to see how they stand then
        if (copies.last().with(ReplicaHealth.WHOLE).containsAll(standing.behind())
                && !copies.lookedAgain()
                && copies.mayJustNotHaveHeard()) {
            return;
        }
        if (resets.tooMany(copies.last())) {
            giveUp(
                    notes.name(standing.behind().get(0))
                            + " stays behind however often it is reset");
            return;
        }
        try {
            resets.resetOne(job, standing);
            failedAttempts = 0;
        } catch (OwnerUnavailableException | HopFailedException e) {
            stopped(notes.name(standing.behind().get(0)) + " is behind, and its reset failed", e);
        }
    }

    private void read(OwnerRoot copy) throws JournalUnavailableException, InterruptedException {
        try {
            departure.read(copy);
            failedAttempts = 0;
        } catch (OwnerUnavailableException | HopFailedException e) {
            stopped(
                    notes.name(copy.owner())
                            + " keeps its copy when another owner goes, and could not read it",
                    e);
        }
    }

    /** An owner's work has ended before its time: by the job's own will, or as a failure. */
    private void stopped(String what, Exception why)
            throws JournalUnavailableException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("while an owner of shard " + shard + " was at work");
        }
        if (tools.journal().currentState(tools.jobId()) == JobState.RUNNING) {
            failed(what, why.getMessage());
        }
    }

    /** Tried again a few times, after a while. */
    private void failed(String what, String why)
            throws JournalUnavailableException, InterruptedException {
        failedAttempts++;
        log.warn("shard {}: {}: {}", shard, what, why);
        if (failedAttempts == times.hopAttempts()) {
            giveUp("%s %d times: %s".formatted(what, failedAttempts, why));
        } else {
            tools.sleeper().sleep(times.backOff(failedAttempts));
        }
    }

    private void hop(RepairJob job) throws JournalUnavailableException, InterruptedException {
        RingPlan plan = record.plan();
        OptionalInt next = plan.next();
        if (next.isEmpty()) {
            rings++;
            stage = Stage.CLOSING;
            return;
        }
        int index = next.getAsInt();
        HopReport before = plan.reports().get(index);
        int sourceLoss = copies.last().roots().get(before.hop().from()).loss();
        HopRunner.Attempt attempt = tools.runner().run(job, shard, index, before, sourceLoss);
        HopReport report = attempt.report();
        if (attempt instanceof HopRunner.Attempt.Finished) {
            log.info(
                    "{}: shard {} hop {} {}", job.name(), shard, notes.hop(report), report.phase());
            failedAttempts = 0;
            if (report.phase() != HopPhase.SKIPPED) {
                tools.refusing().remove(report.hop().to());
            }
            RingPlan gone = plan.with(index, report);
            copies.fillAlong(gone);
            record.write(gone);
        } else if (attempt instanceof HopRunner.Attempt.Stopped) {
            boolean paused = tools.journal().currentState(tools.jobId()) != JobState.CANCELLED;
            stage = Stage.GATHERING; // the roots may have moved by the time it goes on
            record.write(plan.with(index, replanned(report, paused ? "paused" : "cancelled")));
        } else if (attempt instanceof HopRunner.Attempt.Failed failed) {
            if (Thread.interrupted()) {
                throw new InterruptedException("while " + notes.hop(report) + " ran");
            }
            failedAttempts++;
            log.warn("{}: shard {} hop {}: {}", job.name(), shard, notes.hop(report), failed.why());
            record.write(plan.with(index, replanned(report, failed.why())));
            if (failedAttempts == times.hopAttempts()) {
                tools.refusing().add(report.hop().to());
                record.write(record.plan().abandonedAt(index, failed.why()));
                giveUp(
                        "hop %s failed %d times: %s"
                                .formatted(notes.hop(report), failedAttempts, failed.why()));
            } else {
                // A full disk would cost each of thousands of shards the same pauses.
                if (!tools.refusing().contains(report.hop().to())) {
                    tools.sleeper().sleep(times.backOff(failedAttempts));
                }
                stage = Stage.GATHERING;
            }
        }
    }

    private static HopReport replanned(HopReport report, String why) {
        return report.phase().finished() ? report : report.replanned(why);
    }

    private void close(RepairJob job, OwnerSet current)
            throws JournalUnavailableException, InterruptedException {
        copies.gatherClosedCells(job, current);
        Gathering gathering = copies.last();
        record.noteAbsent(gathering.absent());
        if (waitsForOwners()) {
            return;
        }
        // One that has come back is no source before it is known how it stands (rules.md R5).
        boolean joined = !record.plan().nodes().containsAll(gathering.live());
        boolean unsure = joined && !gathering.settledAlike();
        if ((unsure || !copies.stillAsIn(record.plan())) && rings <= times.extraRings()) {
            stage = Stage.GATHERING;
            return;
        }
        boolean worthIt = !gathering.equal() && gathering.live().size() > 1;
        if (worthIt && rings <= times.extraRings()) {
            List<NodeId> live = gathering.live();
            copies.fill(gathering.whole());
            record.write(record.plan().further(live, record.start(live)));
            stage = Stage.HOPPING;
            return;
        }
        conclude(job);
    }

    /**
     * Certifies what the last gathering has shown, and tells the owners. Where one of them is to
     * go, those that stay must have heard that they are whole.
     */
    private void conclude(RepairJob job) throws JournalUnavailableException, InterruptedException {
        Gathering gathering = copies.last();
        boolean someWhole = !copies.truth().isEmpty();
        boolean alike = gathering.equal() && copies.wereAllIn(record.plan()) && someWhole;
        boolean equal = alike && gathering.absent().isEmpty();
        record.noteEqual(alike ? gathering.live() : List.of());
        ShardRepair last =
                record.repair()
                        .endedUncertified(notes.whyNotCertified(gathering, someWhole, rings));
        if (equal) {
            Certification outcome = tools.certifier().certify(Map.of(shard, gathering)).get(shard);
            if (outcome instanceof Certification.Overtaken) {
                stage = Stage.GATHERING;
                return;
            }
            last = outcome.ended(record.repair());
        }
        Set<NodeId> untold =
                tools.ends()
                        .ended(
                                shard,
                                gathering,
                                copies.readable(),
                                equal ? job.started() : Optional.empty());
        untold.retainAll(gathering.heirs());
        if (untold.isEmpty()) {
            if (!stepBack()) {
                end(last);
            }
        } else {
            record.noteEqual(List.of());
            stage = Stage.GATHERING;
            failed(notes.names(untold) + " could not be told that its copy is whole", "no answer");
        }
    }

    /**
     * Notes that the owners are equal, if one of them is to go: by that record it counts for
     * nothing any more.
     *
     * @return whether it was so, and the owners are to be asked again
     */
    private boolean stepBack() throws JournalUnavailableException {
        OwnerSet owners = copies.last().owners();
        if (owners.leaving().isEmpty() || record.repair().equal().isEmpty()) {
            return false;
        }
        record.write();
        if (tools.shards().ownersOf(shard).equals(Optional.of(owners))) {
            return false;
        }
        rings = 0;
        steppedBack = true;
        tools.promise().steppedBack(shard);
        stage = Stage.GATHERING;
        return true;
    }

    private void giveUp(String why) throws JournalUnavailableException {
        tools.ends().lift(shard);
        record.noteEqual(List.of()); // so that no owner goes by what an earlier ring found
        end(record.repair().endedUncertified(why));
    }

    private void end(ShardRepair last) throws JournalUnavailableException {
        record.end(last, resets.note());
        stage = Stage.ENDED;
        log.info(
                "shard {}: {}{}",
                shard,
                last.certified() ? "all owners are equal" : "not certified: ",
                last.certified() ? "" : record.repair().note());
    }
}
