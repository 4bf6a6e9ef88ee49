package io.annealdb.data.write;

import com.google.common.collect.Iterables;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.data.write.DurableMisses.Miss;
import io.annealdb.data.write.DurableMisses.Noted;
import io.annealdb.data.write.OwnerProgress.At;
import io.annealdb.image.ShardInfo;
import io.annealdb.points.Each;
import io.annealdb.points.Rows;
import io.annealdb.points.Stamp;
import io.annealdb.points.time.Scheduler;
import io.annealdb.storage.FreshOutcome.RefusedRow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One shard's part of a batch on its way to all owners: what follows from what they have answered
 * to the {@link FanOutSender}.
 *
 * <pre>
 *   UNDECIDED ── an owner is shadowed ─▶ stamped anew, sent to all again
 *       │── one owns the shard no more ─▶ image asked for, sent to those that have come
 *       │── the level is reached, or nobody is left to wait for ─▶ CONCLUDING: misses are kept ─▶ ANSWERED
 *   after that: late misses are kept, late shadowed owners get the rows as they are
 * </pre>
 *
 * Acknowledged means: at each owner stored, or kept durably for it, or still under way and watched.
 * What happens comes through {@link WriteEvents}, which guards all state here: each method is a
 * decision, under its lock, unless it says otherwise.
 */
final class ShardFanOut {
    /**
     * What this node's own copy gets beyond what the level needs: a client may read at once what it
     * has written, but does not wait for a disk that hangs.
     */
    private static final Duration OWN_PATIENCE = Duration.ofMillis(500);

    private static final Logger LOG = LoggerFactory.getLogger(ShardFanOut.class);

    /** What came of it. */
    sealed interface Result {
        /**
         * @param conflicts the rows that no owner took
         */
        record Acknowledged(List<RefusedRow> conflicts) implements Result {}

        record Failed(String message) implements Result {}
    }

    /** Who waits for the result. Called under the lock, so it must not block. */
    interface Caller {
        Caller PLAIN = new Caller() {};

        /** Whether it has answered its client without the result. */
        default boolean hasGivenUp() {
            return false;
        }

        /**
         * Some rows hold up the others. One that an owner refuses waits for all owners; one that
         * others keep overwriting is stamped again and again, if an owner is of an earlier release.
         */
        default void onContended() {}
    }

    private enum Phase {
        UNDECIDED,
        CONCLUDING,
        ANSWERED
    }

    private final WriteMeans means;
    private final DurableMisses misses;
    private final Consistency level;
    private final FanOutOwners owners;
    private final HeldStamps stamps; // over once nothing of this is at work any more
    private final CompletableFuture<Result> result = new CompletableFuture<>();
    private final WriteEvents events;
    private final FanOutSender sender;
    private Caller caller;
    private Phase phase = Phase.UNDECIDED;
    private boolean looking; // for the current owners
    private long lookedAfter; // owner epoch
    private boolean late; // the time-out has come
    private Optional<Scheduler.Task> timer = Optional.empty();
    private Optional<Scheduler.Task> patience = Optional.empty(); // with this node's own copy

    private boolean withoutOwn; // that is over

    ShardFanOut(WriteMeans means, ShardInfo shard, long databaseId, Rows rows, Consistency level) {
        this.means = means;
        this.misses = new DurableMisses(means.missed(), means.link(), means.cluster());
        this.stamps = new HeldStamps(means.underWay());
        this.level = level;
        this.owners = new FanOutOwners(shard, level, rows.size(), means.link()::isSelf);
        this.events =
                new WriteEvents(
                        means.scheduler(),
                        stamps,
                        () -> phase == Phase.ANSWERED && owners.over(),
                        this::breakOff);
        this.sender =
                new FanOutSender(
                        means,
                        events,
                        owners,
                        stamps,
                        databaseId,
                        rows,
                        level,
                        () -> phase == Phase.UNDECIDED,
                        this::proceed);
    }

    /** Sends the rows under a stamp that is under way; the future never fails. */
    CompletableFuture<Result> start(Stamp first) {
        return start(first, Caller.PLAIN);
    }

    CompletableFuture<Result> start(Stamp first, Caller waiting) {
        events.decide(() -> {
            caller = waiting;
            stamps.also(first);
            timer = Optional.of(events.later(means.timeout(), this::timedOut));
            sender.begin(first);
        });
        return result;
    }

    /** Without the lock: nothing more is sent or kept, what owners may miss is left to a repair. */
    private void breakOff(Throwable fault) {
        LOG.error("A write to shard {} is broken off.", owners.shard().id(), fault);
        try {
            misses.owe(events.locked(this::giveUp));
        } finally {
            result.complete(
                    new Result.Failed(
                            "write to shard " + owners.shard().id() + " was broken off: " + fault));
        }
    }

    private List<Miss> giveUp() {
        phase = Phase.ANSWERED;
        ShardWrite all = sender.giveUp();
        cancelTimers();
        return owners.all().stream()
                .filter(owner -> !owners.isComplete(owner))
                .map(owner -> new Miss(owner, all))
                .toList();
    }

    private void cancelTimers() {
        timer.ifPresent(Scheduler.Task::cancel);
        patience.ifPresent(Scheduler.Task::cancel);
    }

    /** Looks at what is known now: mends, concludes, keeps late misses. */
    private void proceed() {
        if (phase == Phase.UNDECIDED && isContended()) {
            caller.onContended();
        }
        if (sender.isSendingToEach()) {
            return;
        }
        if (sender.awaitsStamp() && caller.hasGivenUp()) {
            timeOutOwners(); // a new stamp could beat what the client has written since
        }
        sender.resendRefused();
        if (phase == Phase.UNDECIDED && !reached()) {
            lookForOwners();
        }
        boolean waiting = looking || Iterables.any(owners.all(), this::isAwaited);
        if (!waiting) {
            cancelTimers();
            owners.dropWhatNobodyTook();
        }
        if (phase != Phase.UNDECIDED) {
            keepLate();
        } else if (!waiting || reached() && !awaitsOwn() && !awaitsEach()) {
            conclude();
        }
    }

    private boolean isContended() {
        return owners.all().size() > 1 && owners.anyRefused()
                || sender.restamps() > owners.all().size();
    }

    /** This node's own copy is watched, but not awaited, once the time is over. */
    private boolean isAwaited(OwnerProgress owner) {
        return !owner.settled() && !(late && sender.isUnderWayHere(owner));
    }

    private boolean reached() {
        return !owners.othersHaveCome() && owners.acknowledgements() >= owners.needed();
    }

    /** Whether the level waits for a peer that it could do without. */
    private boolean awaitsEach() {
        return level == Consistency.EACH_LIVE
                && Iterables.any(
                        owners.all(), owner -> isAwaited(owner) && !sender.isUnderWayHere(owner));
    }

    /** Whether only this node's own copy is awaited, and not for long yet. */
    private boolean awaitsOwn() {
        boolean waits = Iterables.any(owners.all(), sender::isUnderWayHere);
        if (waits && patience.isEmpty()) {
            patience = Optional.of(events.later(OWN_PATIENCE, this::goOnWithoutOwn));
        }
        return waits && !withoutOwn && !means.link().ownDiskHangs();
    }

    private void goOnWithoutOwn() {
        withoutOwn = true;
        proceed();
    }

    /**
     * The shard may have moved while this was on its way. An owner that says so, or a level that
     * the former ones cannot reach, is reason to look whom it belongs to now; once for each set of
     * owners.
     */
    private void lookForOwners() {
        ShardInfo known = owners.shard();
        if (looking || late || sender.awaitsStamp() || lookedAfter == known.ownerEpoch()) {
            return;
        }
        boolean outdated = owners.outdated();
        if (outdated || owners.settled() && means.cluster().ownersAfter(known).isPresent()) {
            looking = true;
            lookedAfter = known.ownerEpoch();
            events.thenBeside(() -> {
                Optional<ShardInfo> newer = means.cluster().askForOwnersAfter(known);
                events.decide(() -> goOnWith(newer));
            });
        }
    }

    private void goOnWith(Optional<ShardInfo> newer) {
        looking = false;
        if (phase == Phase.UNDECIDED && !late && newer.isPresent()) {
            sender.sendToo(owners.succeededBy(newer.get()));
        } else if (newer.isEmpty()) {
            owners.doWithoutOthers();
        }
        proceed();
    }

    private void timedOut() {
        timeOutOwners();
        proceed();
    }

    private void timeOutOwners() {
        late = true;
        looking = false;
        for (OwnerProgress owner : owners.all()) {
            if (sender.isUnderWayHere(owner)) {
                owner.troubled("node " + owner.node + ": its disk has not answered in time");
            } else if (!owner.settled()) {
                means.counters().timeouts().mark();
                owner.timedOut();
            }
        }
    }

    /** The level is reached, or cannot be: keeps what owners missed, then answers. */
    private void conclude() {
        phase = Phase.CONCLUDING;
        boolean reached = reached();
        if (reached) {
            giveUpOnPendingCopy();
        }
        boolean hintsSuffice = level == Consistency.ANY && !sender.isShadowed();
        boolean hintsAcknowledge =
                hintsSuffice
                        && !Iterables.any(owners.all(), o -> o.counts() && o.at() == At.STORED);
        List<Miss> owed =
                Each.map(
                        Each.filter(owners.all(), owners::mayLack),
                        owner -> new Miss(owner, sender.part(owner.refused())));
        List<Miss> missed = takeMisses();
        if (missed.isEmpty() && owed.isEmpty()) {
            answer(missed, true, reached);
            return;
        }
        events.thenOnDisk(() -> {
            Noted hints = misses.keep(missed, hintsAcknowledge);
            boolean allNoted = misses.owe(owed).all() && hints.all();
            boolean enough = reached || hintsSuffice && hints.hinted();
            events.decide(() -> answer(missed, allNoted, enough));
        });
    }

    /**
     * The replay of a log can take many seconds, and the disk takes hints meanwhile: rows that only
     * waited in memory would be missing from this node's copy after another crash.
     */
    private void giveUpOnPendingCopy() {
        for (OwnerProgress owner : owners.all()) {
            if (sender.isUnderWayHere(owner)
                    && means.link().isOwnPending(owners.shard().id())
                    && !means.link().ownDiskHangs()) {
                owner.timedOut();
            }
        }
        if (owners.settled()) {
            cancelTimers();
        }
    }

    /** The stamp is not over before the client has its answer. */
    private void answer(List<Miss> kept, boolean allNoted, boolean enough) {
        kept.forEach(miss -> miss.owner().kept());
        Result answer =
                allNoted && enough
                        ? new Result.Acknowledged(owners.droppedRows())
                        : new Result.Failed(
                                owners.shortfall()
                                        + (allNoted ? "" : "; what they miss could not be noted"));
        events.then(() -> {
            result.complete(answer);
            events.decide(() -> phase = Phase.ANSWERED);
        });
    }

    private void keepLate() {
        List<Miss> missed = takeMisses();
        if (!missed.isEmpty()) {
            events.thenOnDisk(() -> {
                misses.keep(missed, false);
                events.decide(() -> missed.forEach(miss -> miss.owner().kept()));
            });
        }
    }

    /** What is to be written down for owners, by whoever called this. */
    private List<Miss> takeMisses() {
        List<Miss> taken = new ArrayList<>();
        for (OwnerProgress owner : owners.all()) {
            if (owner.toBeKept()) {
                owner.keeping();
                BitSet wanted = owners.toKeep(owner);
                if (wanted.isEmpty()) {
                    owner.kept();
                } else {
                    taken.add(new Miss(owner, sender.part(wanted)));
                }
            }
        }
        return taken;
    }
}
