package io.annealdb.repair.coordinator;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.coordinator.OwnerWork.Outcome;
import io.annealdb.repair.job.HopPhase;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardCertificate;
import io.annealdb.repair.job.ShardRepair;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.OwnerSet;
import io.annealdb.repair.roots.Certification;
import io.annealdb.repair.roots.Gathering;
import io.annealdb.repair.roots.RingEnd;
import io.annealdb.repair.roots.Standing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The decisions in the repair of one shard. Its {@link RingBatch} makes the calls that its stage
 * asks for, and hands it the answers.
 *
 * <pre>
 *      ┌──▶ GATHERING ──▶ EQUAL ─────────────────────────────────────────────────▶ ENDED
 *      │     │     │                                                                 ▲
 *      ├─ READING  ▼                                                                 │
 *      │        PLANNING ──▶ HOPPING ──▶ CLOSING ──▶ CONCLUDING ──▶ (NOTIFIED) ──────┘
 *      │           │          │  ▲          │
 *      ├─ RESETTING┘          │  └──────────┘ still different: one more ring
 *      └──────────────────────┘ a hop has failed; from any stage: the owners have changed
 * </pre>
 *
 * Where an owner is to go, equal owners are not the end yet: from then on it counts for nothing,
 * and all begins again, so that those that stay have what reached it alone.
 *
 * <p>Each gathering is at the R of its moment, behind a fence. A new leader begins again with
 * GATHERING, and finds in the record which hops are gone. One thread at a time.
 */
final class ShardRing {
    /** What a ring needs next; the most urgent first, so that a gathering is used while fresh. */
    enum Stage {
        /** Its last record. */
        ENDED,
        /** Owners that are to go have not stepped back by its record: it ends as it stands. */
        NOTIFIED,
        /** Nothing but a certificate. */
        EQUAL,
        /** A certificate if all are equal, and a message to each owner. */
        CONCLUDING,
        /** What owners have settled. */
        PLANNING,
        GATHERING,
        /** A copy that stays is read before an owner goes. */
        READING,
        /** Owners that are behind. */
        RESETTING,
        HOPPING,
        /** The roots after the ring. */
        CLOSING
    }

    private static final Logger log = LoggerFactory.getLogger(ShardRing.class);

    private final RingTools tools;
    private final ShardId shard;
    private final RingNotes notes;
    private final OwnerResets resets;
    private final DepartureCheck departure;
    private final KnownCopies copies = new KnownCopies();
    private final RingRecord record;
    private final Retries retries;
    private final OwnerWork work;
    private Stage stage = Stage.GATHERING;
    private OwnerSet owners; // at the beginning of this step
    private Standing standing; // since PLANNING
    private ShardRepair concluded; // since CONCLUDING
    private int rings;
    private boolean steppingBack; // by the record of the last step
    private boolean steppedBack; // and no ring has been planned since

    ShardRing(RingTools tools, ShardRepair repair) {
        this.tools = tools;
        this.shard = repair.shard();
        this.notes = new RingNotes(tools.shards(), shard);
        this.resets = new OwnerResets(tools, shard, notes);
        this.departure = new DepartureCheck(tools, shard);
        this.record = new RingRecord(repair);
        this.retries = new Retries(tools.times());
        this.work = new OwnerWork(tools, shard, notes, record, retries);
        // The hops on record may all be of the ring before the owner stepped back.
        this.steppedBack = !repair.equal().isEmpty();
    }

    ShardId shard() {
        return shard;
    }

    Stage stage() {
        return stage;
    }

    OwnerSet owners() {
        return owners;
    }

    /** What the owners said last. */
    Gathering last() {
        return copies.last();
    }

    /** The record as it stands, with what the operator should know so far. */
    ShardRepair repair() {
        return record.repair().noted(resets.note());
    }

    Optional<ShardRepair> takeWritten() {
        return record.takeWritten();
    }

    Duration takePause() {
        return retries.takePause();
    }

    void gathered(Gathering answers) {
        copies.gathered(answers);
    }

    /** Before each step: the shard may have been dropped, or have other owners. */
    void followOwners() {
        Optional<OwnerSet> current = tools.shards().ownersOf(shard);
        if (current.isEmpty()) {
            end(record.repair().certified(0, ShardRepair.DROPPED));
            return;
        }
        owners = current.get();
        if (stage != Stage.GATHERING && !owners.equals(last().owners())) {
            if (steppingBack) {
                rings = 0;
                steppedBack = true;
                tools.promise().steppedBack(shard);
            }
            retries.forgetFailures();
            stage = Stage.GATHERING;
        }
        steppingBack = false;
    }

    /** Whether something may have been sent already. */
    boolean begun() {
        return record.begun();
    }

    /**
     * After the roots of GATHERING.
     *
     * @param anyBegun of the rings of its batch, which wait together
     */
    void begin(boolean anyBegun) {
        List<NodeId> needed = last().absentForMove();
        if (waitsForSums()) {
            stage = Stage.GATHERING;
        } else if (!record.isAsPlanned(last())) {
            giveUp(
                    "the digests have changed since the plan was made, and nothing was sent; run"
                            + " --dry-run again");
        } else if (waitsForOwners(anyBegun)) {
            stage = Stage.GATHERING;
        } else if (!needed.isEmpty()) {
            record.noteAbsent(last().absent());
            giveUp(notes.names(needed) + " did not answer: nothing is moved");
        } else if (departure.next(last()).isPresent()) {
            stage = Stage.READING;
        } else if (last().heirs().isEmpty() && needNothing()) {
            record.noteEqual(last().live());
            stepBack();
            stage = Stage.EQUAL;
        } else {
            stage = Stage.PLANNING;
        }
    }

    private boolean waitsForSums() {
        boolean waits = tools.awaited().mayFinishSumming(last());
        if (waits) {
            tools.promise().noteReason(notes.summing(last()));
            retries.awaitOwner();
        }
        return waits;
    }

    private boolean waitsForOwners(boolean anyBegun) {
        boolean waits = tools.awaited().mayComeBack(last(), anyBegun);
        if (waits) {
            retries.awaitOwner();
        }
        return waits;
    }

    /**
     * After EQUAL.
     *
     * @param recorded false if the owners have changed before the certificate
     */
    void endedEqual(boolean recorded) {
        stage = recorded ? Stage.ENDED : Stage.GATHERING;
    }

    /**
     * After the roots of PLANNING: whether a ring may begin. If so the stage stays, for {@link
     * #plan}.
     *
     * @return whether a loss has to be accepted before that
     */
    boolean assess(RepairJob job) {
        Gathering gathering = last();
        tools.promise().gathered(shard, gathering);
        Optional<ShardCertificate> certificate = tools.shards().certificateOf(shard);
        standing = Standing.of(gathering, certificate);
        record.noteAbsent(gathering.absent());
        List<NodeId> live = gathering.live();
        if (waitsForSums()) {
            stage = Stage.GATHERING;
        } else if (!gathering.summing().isEmpty()
                && (gathering.whole().isEmpty() || job.order().acceptLoss())) {
            giveUp(notes.stillSumming(gathering));
        } else if (live.isEmpty()) {
            giveUp(notes.nobodyAnswers(gathering));
        } else if (!standing.certificateReached() && retries.awaitAdoption()) {
            stage = Stage.GATHERING;
        } else if (!standing.certificateReached() && !job.order().acceptLoss()) {
            giveUp(notes.beforeCertificate(certificate.orElseThrow(), gathering));
        } else {
            copies.fill(gathering.whole());
            if (job.order().acceptLoss()
                    && (copies.truth().isEmpty() || !standing.certificateReached())) {
                log.warn("{}: the loss of shard {} is accepted", job.name(), shard);
                copies.fill(Set.copyOf(live));
                return true;
            }
        }
        return false;
    }

    void plan() {
        List<NodeId> live = last().live();
        Set<NodeId> truth = copies.truth();
        if (truth.isEmpty() && last().with(ReplicaHealth.DAMAGED).isEmpty()) {
            giveUp(notes.nobodyWhole("every copy is gone", last()));
            return;
        }
        Set<NodeId> losers = copies.takeLosers();
        RingPlan plan =
                RingPlan.over(
                        live,
                        record.start(live),
                        record.repair().hops(),
                        steppedBack ? Set.copyOf(live) : losers,
                        notes.whyRestarted(last()));
        steppedBack = false;
        rings = Math.max(rings, plan.closedRings());
        if (!truth.isEmpty() && nothingIsMissing()) {
            record.write(plan.endedAs(HopPhase.SKIPPED, ""));
            stage = Stage.CONCLUDING;
            return;
        }
        record.write(plan);
        if (standing.behind().isEmpty()) {
            stage = plan.next().isPresent() ? Stage.HOPPING : Stage.CLOSING;
        } else {
            prepareReset();
        }
    }

    private void prepareReset() {
        if (last().with(ReplicaHealth.WHOLE).containsAll(standing.behind())
                && !retries.hasAwaitedAdoption()
                && retries.awaitAdoption()) {
            stage = Stage.GATHERING;
        } else if (resets.tooMany(last())) {
            giveUp(
                    notes.name(standing.behind().get(0))
                            + " stays behind however often it is reset");
        } else {
            stage = Stage.RESETTING;
        }
    }

    private boolean nothingIsMissing() {
        return last().equal() && standing.behind().isEmpty() || needNothing();
    }

    /**
     * Whether the owners need nothing but a certificate. It comes only after an owner that is to go
     * has gone: those that stay must have settled as far as that one, or nobody has any more.
     */
    private boolean needNothing() {
        return (last().owners().leaving().isEmpty() || last().settledAlike())
                && tools.equalShards().isEqual(shard, last());
    }

    /**
     * Has an owner do what READING, RESETTING or HOPPING asks for; beside other rings, in any
     * thread.
     *
     * @return false if the job does not run any more, or an owner may be away
     */
    boolean work(RepairJob job) throws InterruptedException {
        Outcome outcome =
                switch (stage) {
                    case READING -> read(departure.next(last()).orElseThrow());
                    case RESETTING ->
                            work.run(
                                    () -> resets.resetOne(job, standing),
                                    notes.name(standing.behind().get(0))
                                            + " is behind, and its reset failed");
                    default -> work.hop(job, copies);
                };
        if (stage != Stage.HOPPING || !(outcome instanceof Outcome.Done)) {
            return gatherAfter(outcome);
        }
        if (record.plan().next().isEmpty()) {
            rings++;
            stage = Stage.CLOSING;
        }
        return true;
    }

    private Outcome read(OwnerRoot copy) throws InterruptedException {
        return work.run(
                () -> departure.read(copy),
                notes.name(copy.owner())
                        + " keeps its copy when another owner goes, and could not read it");
    }

    /** To see how the owners stand then. Returns as {@link #work} does. */
    private boolean gatherAfter(Outcome outcome) {
        stage = Stage.GATHERING;
        if (outcome instanceof Outcome.GivenUp givenUp) {
            giveUp(givenUp.why());
            return givenUp.expected();
        }
        return outcome instanceof Outcome.Done
                || outcome instanceof Outcome.Failed failed && failed.expected();
    }

    /** The work for another ring has failed. */
    void gatherBeforeWork() {
        if (stage == Stage.READING || stage == Stage.RESETTING || stage == Stage.HOPPING) {
            stage = Stage.GATHERING;
        }
    }

    /** After the roots of CLOSING; as {@link #begin}. */
    void close(boolean anyBegun) {
        Gathering gathering = last();
        record.noteAbsent(gathering.absent());
        if (waitsForSums() || waitsForOwners(anyBegun)) {
            return;
        }
        // One that has come back is no source before it is known how it stands (rules.md R5).
        boolean joined = !record.plan().nodes().containsAll(gathering.live());
        boolean unsure = joined && !gathering.settledAlike();
        List<NodeId> live = gathering.live();
        if (rings > tools.times().extraRings()) {
            stage = Stage.CONCLUDING;
        } else if (unsure || !copies.stillAsIn(record.plan())) {
            stage = Stage.GATHERING;
        } else if (!gathering.equal() && live.size() > 1) {
            copies.fill(gathering.whole());
            record.write(record.plan().further(live, record.start(live)));
            stage = Stage.HOPPING;
        } else {
            stage = Stage.CONCLUDING;
        }
    }

    /** In CONCLUDING: whether the shard is to be certified. */
    boolean areAllEqual() {
        return areLiveEqual() && last().absent().isEmpty();
    }

    private boolean areLiveEqual() {
        return last().equal() && copies.wereAllIn(record.plan()) && !copies.truth().isEmpty();
    }

    /**
     * @param outcome empty unless {@link #areAllEqual}
     * @return what the owners are to be notified of; empty if they have changed
     */
    Optional<RingEnd> conclude(RepairJob job, Optional<Certification> outcome) {
        record.noteEqual(areLiveEqual() ? last().live() : List.of());
        if (outcome.isEmpty()) {
            String why = notes.whyNotCertified(last(), !copies.truth().isEmpty(), rings);
            concluded = record.repair().endedUncertified(why);
        } else if (outcome.get() instanceof Certification.Overtaken) {
            stage = Stage.GATHERING;
            return Optional.empty();
        } else {
            concluded = outcome.get().ended(record.repair());
        }
        return Optional.of(
                new RingEnd(last(), copies.readable(), outcome.flatMap(all -> job.started())));
    }

    /**
     * Where an owner is to go, those that stay must know that they are whole.
     *
     * @param unconfirmed whole owners that may not
     */
    void notified(Set<NodeId> unconfirmed) {
        List<NodeId> heirs = last().heirs().stream().filter(unconfirmed::contains).toList();
        if (!heirs.isEmpty()) {
            record.noteEqual(List.of());
            gatherAfter(
                    work.failed(
                            notes.names(heirs) + " could not be notified that its copy is whole",
                            "no answer"));
        } else if (stepBack()) {
            stage = Stage.NOTIFIED;
        } else {
            endAsConcluded();
        }
    }

    void endAsConcluded() {
        end(concluded);
    }

    /**
     * Records that the owners are equal, if one of them is to go: by that record it counts for
     * nothing any more, and the next step finds other owners.
     *
     * @return whether one is
     */
    private boolean stepBack() {
        steppingBack = !last().owners().leaving().isEmpty() && !record.repair().equal().isEmpty();
        if (steppingBack) {
            record.write();
        }
        return steppingBack;
    }

    void giveUp(String why) {
        record.noteEqual(List.of()); // so that no owner goes by what an earlier ring found
        end(record.repair().endedUncertified(why));
    }

    private void end(ShardRepair last) {
        record.end(last, resets.note());
        stage = Stage.ENDED;
    }

    /** Once its end is in the journal. */
    void logEnd() {
        ShardRepair last = record.repair();
        if (last.finished() && !last.certified()) {
            log.info("shard {}: not certified: {}", shard, last.note());
        } else {
            log.info("shard {}: all owners are equal", shard);
        }
    }
}
