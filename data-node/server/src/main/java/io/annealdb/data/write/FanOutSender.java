package io.annealdb.data.write;

import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.data.write.OwnerProgress.At;
import io.annealdb.image.ShardInfo;
import io.annealdb.points.Rows;
import io.annealdb.points.Stamp;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Brings one shard's rows to its owners, and notes in {@link OwnerProgress} what they answer.
 *
 * <pre>
 *   all rows, fresh, under one stamp ── an owner is shadowed ─▶ all again to each, under a later one
 *       └── one has refused rows that another took ─▶ those again to it, as acknowledged ones
 * </pre>
 *
 * As in its {@link ShardFanOut}, each method is a decision, under the lock of {@link WriteEvents},
 * unless it says otherwise.
 */
final class FanOutSender {
    /** Each owner shadows one attempt at most; more are for fences, and for earlier releases. */
    private static final int RESTAMPS_MAX = 8;

    /** How far the present attempt is. */
    private enum Sending {
        /** The next stamp is drawn, nothing goes out under the last one. */
        NOT_YET,
        /** One that fails at once must be heard before anything follows from the others. */
        TO_EACH,
        DONE
    }

    private final WriteMeans means;
    private final WriteEvents events;
    private final FanOutOwners owners;
    private final HeldStamps stamps;
    private final long databaseId;
    private final Rows rows;
    private final Consistency level;
    private final BooleanSupplier undecided;
    private final Runnable proceed;
    private Sending sending = Sending.NOT_YET;
    private ShardWrite write;
    private Stamp stamp; // of the last attempt
    private int attempt;
    private int restamps;
    private boolean shadowed;

    /**
     * @param undecided whether it is open what the client is answered; after that the rows keep
     *     their stamp
     * @param proceed is called when there is something new to follow from
     */
    FanOutSender(
            WriteMeans means,
            WriteEvents events,
            FanOutOwners owners,
            HeldStamps stamps,
            long databaseId,
            Rows rows,
            Consistency level,
            BooleanSupplier undecided,
            Runnable proceed) {
        this.means = means;
        this.events = events;
        this.owners = owners;
        this.stamps = stamps;
        this.databaseId = databaseId;
        this.rows = rows;
        this.level = level;
        this.undecided = undecided;
        this.proceed = proceed;
    }

    /** Sends all rows to all owners under a stamp that is under way. */
    void begin(Stamp next) {
        if (!undecided.getAsBoolean()) {
            stamps.over(next);
            return;
        }
        if (stamp != null) {
            stamps.over(stamp); // superseded: it is not sent or kept again
        }
        stamp = next;
        shadowed = false;
        write = toOwners(rows.stamped(next), true);
        int number = ++attempt;
        sending = Sending.TO_EACH;
        send(owners.all());
        events.then(() -> events.decide(() -> sentToEach(number)));
    }

    private void sentToEach(int number) {
        if (number == attempt) {
            sending = Sending.DONE;
            proceed.run();
        }
    }

    /** Whether the rows are just going out, so that nothing is to follow yet from what is known. */
    boolean isSendingToEach() {
        return sending == Sending.TO_EACH;
    }

    /** Whether the rows are to get another stamp, and wait for it. */
    boolean awaitsStamp() {
        return sending == Sending.NOT_YET;
    }

    /** Whether an owner holds something above the present stamp, which may hide the rows. */
    boolean isShadowed() {
        return shadowed;
    }

    int restamps() {
        return restamps;
    }

    /** Sends what the others get to owners that have come. */
    void sendToo(List<OwnerProgress> come) {
        write = toOwners(write.rows(), true);
        if (!awaitsStamp()) {
            send(come);
        }
    }

    private void send(List<OwnerProgress> receivers) {
        ShardWrite first = write;
        ShardWrite retry = restamps == 0 ? first : first.asRetry();
        long clock = stamp.hlc();
        int number = attempt;
        boolean needsTheAway = level != Consistency.ANY && !owners.suffice(means.link()::live);
        events.then(() -> {
            for (OwnerProgress owner : receivers) {
                if (events.locked(() -> setOut(number, owner))) {
                    boolean checked =
                            first != retry && events.locked(() -> owner.takesAsRetry(clock));
                    send(owner, checked ? retry : first, number, needsTheAway);
                }
            }
        });
    }

    private boolean setOut(int number, OwnerProgress owner) {
        if (number != attempt || owner.at() != At.UNSENT) {
            return false;
        }
        owner.sent();
        return true;
    }

    /**
     * Without the lock.
     *
     * @param needsTheAway whether the level can be reached only if an owner that counts as away is
     *     back by now
     */
    private void send(OwnerProgress owner, ShardWrite sent, int number, boolean needsTheAway) {
        OwnerLink link = means.link();
        CompletableFuture<ReplicaReply> reply;
        if (needsTheAway) {
            reply =
                    link.sendAnyway(
                            owner.node,
                            sent,
                            () -> events.locked(() -> awaits(number, owner, At.SENT)));
        } else if (link.isSelf(owner.node)
                && (events.locked(this::othersSuffice) || link.ownDiskHangs())) {
            reply = link.sendBeside(sent);
        } else {
            reply = link.send(owner.node, sent);
        }
        reply.whenComplete((answer, failure) ->
                events.decide(() -> {
                    noteCheck(owner, sent, answer);
                    answered(number, owner, answer, failure);
                }));
    }

    /** This much of an answer holds also once its attempt is superseded. */
    private static void noteCheck(OwnerProgress owner, ShardWrite sent, ReplicaReply reply) {
        if (reply instanceof ReplicaReply.Shadowed by) {
            owner.checked(by.clock());
        } else if (reply instanceof ReplicaReply.Stored stored && stored.refused().isEmpty()) {
            owner.checked(sent.rows().stampAt(0).hlc());
        }
    }

    private boolean awaits(int number, OwnerProgress owner, At at) {
        return number == attempt && owner.at() == at;
    }

    /** Whether the level can be reached without this node's own copy. */
    private boolean othersSuffice() {
        return owners.suffice(node -> !means.link().isSelf(node) && means.link().live(node));
    }

    /** Whether the owner is this node, and its own copy is about to get the rows, or does. */
    boolean isUnderWayHere(OwnerProgress owner) {
        boolean comes = owner.at() == At.UNSENT && !awaitsStamp();
        return (comes || owner.at() == At.SENT) && means.link().isSelf(owner.node);
    }

    private void answered(int number, OwnerProgress owner, ReplicaReply reply, Throwable failure) {
        if (!awaits(number, owner, At.SENT)) {
            return;
        }
        if (failure != null) {
            owner.failed(failure);
        } else if (reply instanceof ReplicaReply.Stored stored) {
            owners.stored(owner, stored);
        } else if (reply instanceof ReplicaReply.Shadowed shadowed) {
            shadowed(owner, shadowed);
        } else {
            if (reply instanceof ReplicaReply.ClockAhead) {
                means.stamper().refused();
            }
            owner.refused(reply);
        }
        if (number == attempt) {
            proceed.run();
        }
    }

    private void shadowed(OwnerProgress owner, ReplicaReply.Shadowed by) {
        means.stamper().follow(by.clock());
        if (!undecided.getAsBoolean()) {
            mend(owner, owners.rows()); // acknowledged already: the higher stamp wins
            return;
        }
        owner.refused(by);
        shadowed = true;
        if (restamps < RESTAMPS_MAX) {
            means.counters().restamped().mark();
            restamps++;
            attempt++; // answers to the old stamp count no more
            sending = Sending.NOT_YET;
            owners.beginAnew();
            events.thenBeside(() -> beginAbove(by.clock()));
        }
    }

    /** Without the lock. */
    private void beginAbove(long clock) {
        means.stamper().pass(clock); // before a stamp is under way: it may take as long as the disk
        Stamp next = stamps.begin();
        events.decide(() -> {
            proceed.run(); // the write may end here
            begin(next);
        });
    }

    /** Sends to owners what they refused and another took. */
    void resendRefused() {
        for (OwnerProgress owner : owners.all()) {
            BitSet refusedAndTaken = owners.toMend(owner);
            if (!refusedAndTaken.isEmpty()) {
                mend(owner, refusedAndTaken);
            }
        }
    }

    /** Rows that another owner took, or that are acknowledged already, go as stamped. */
    private void mend(OwnerProgress owner, BitSet wanted) {
        owner.mending(wanted);
        ShardWrite some = part(wanted);
        int number = attempt;
        events.then(() ->
                means.link()
                        .send(owner.node, some)
                        .whenComplete((reply, failure) ->
                                events.decide(() -> mended(number, owner, reply, failure))));
    }

    private void mended(int number, OwnerProgress owner, ReplicaReply reply, Throwable failure) {
        if (!awaits(number, owner, At.MENDING)) {
            return;
        }
        if (failure != null) {
            owner.failed(failure);
        } else if (reply instanceof ReplicaReply.Stored) {
            owners.mended(owner);
        } else {
            owner.refused(reply); // one that has settled meanwhile: its queue sets them aside
        }
        proceed.run();
    }

    /** As acknowledged rows. */
    ShardWrite part(BitSet wanted) {
        return wanted.cardinality() == rows.size()
                ? write.settled()
                : toOwners(write.rows().where(wanted::get), false);
    }

    /**
     * Answers count no more.
     *
     * @return all rows, to say what owners may miss
     */
    ShardWrite giveUp() {
        attempt++;
        return toOwners(rows, false);
    }

    private ShardWrite toOwners(Rows some, boolean fresh) {
        ShardInfo shard = owners.shard();
        return new ShardWrite(shard.id(), databaseId, some, fresh, shard.ownerEpoch());
    }
}
