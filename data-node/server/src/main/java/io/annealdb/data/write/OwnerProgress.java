package io.annealdb.data.write;

import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.points.NodeId;
import io.annealdb.storage.FreshOutcome.RefusedRow;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;

/**
 * How far one owner is with one shard's rows. Guarded by its {@link ShardFanOut}.
 *
 * <pre>
 *   UNSENT ─▶ SENT ─▶ STORED ◀─▶ MENDING: rows that it refused for their type, another took
 *      │        │                   │
 *      │        ├───────────────────┼─▶ FORMER, DROPPED: it needs them no more
 *      └────────┴───────────────────┴─▶ MISSED, UNSURE ─▶ KEEPING ─▶ KEPT: a hint or a debt stands for them
 * </pre>
 *
 * Under another stamp each begins anew, as long as nothing is kept.
 */
final class OwnerProgress {
    enum At {
        /** Nothing has gone to it under the present stamp. */
        UNSENT,
        SENT,
        /** It has all rows but those that it refused. */
        STORED,
        /** Some are on their way to it a second time. */
        MENDING,
        /** It has not taken them. */
        MISSED,
        /** It has not said that it took them, and may have. */
        UNSURE,
        /** What it missed is being written down for it. */
        KEEPING,
        KEPT,
        /** It has said that it owns the shard no more. */
        FORMER,
        /** The shard is gone, at all of its owners. */
        DROPPED;

        private boolean leadsTo(At next) {
            return switch (next) {
                case UNSENT -> this != KEEPING && this != KEPT;
                case SENT -> this == UNSENT;
                case STORED -> this == SENT || this == MENDING;
                case MENDING -> this == SENT || this == STORED;
                case MISSED -> this == UNSENT || this == SENT;
                case UNSURE, FORMER, DROPPED -> this == SENT || this == MENDING;
                case KEEPING -> this == MISSED || this == UNSURE;
                case KEPT -> this == KEEPING;
            };
        }
    }

    final NodeId node;
    private final BitSet rows; // all that it is to have
    private OwnerState role;
    private At at = At.UNSENT;
    private String trouble = "";

    private BitSet refused = new BitSet(); // for their type

    /** Rows that it is to get: on their way a second time, or missing there. */
    private BitSet open = new BitSet();

    /** Whether it may hold rows under an earlier stamp. */
    private boolean heldBefore;

    /** No earlier write that it holds of these rows is above this; empty until it has answered. */
    private OptionalLong checkedUpTo = OptionalLong.empty();

    OwnerProgress(Owner owner, BitSet rows) {
        this.node = owner.node();
        this.rows = rows;
        this.role = owner.state();
    }

    void becomes(OwnerState newRole) {
        role = newRole;
    }

    /** Whether it serves, so that the level counts it (rules.md O1). */
    boolean counts() {
        return role != OwnerState.FILLING;
    }

    private void step(At next) {
        if (!at.leadsTo(next)) {
            throw new IllegalStateException("node " + node + ": from " + at + " to " + next);
        }
        at = next;
    }

    /** The rows get another stamp: what it has of them it has to get again. */
    void beginAnew() {
        heldBefore |= at != At.UNSENT && at != At.MISSED && at != At.FORMER && at != At.DROPPED;
        step(At.UNSENT);
        trouble = "";
        refused = new BitSet();
        open = new BitSet();
    }

    /** It has stored an attempt under that clock value, or has asked for a stamp above it. */
    void checked(long clock) {
        if (!takesAsRetry(clock)) {
            checkedUpTo = OptionalLong.of(clock);
        }
    }

    /** Whether a stamp of that clock value needs no other check there (rules.md S3). */
    boolean takesAsRetry(long clock) {
        return checkedUpTo.isPresent() && Long.compareUnsigned(clock, checkedUpTo.getAsLong()) > 0;
    }

    void sent() {
        step(At.SENT);
    }

    /** It has them; a type that it took under an earlier stamp it has taken again. */
    void stored(List<RefusedRow> conflicts) {
        step(At.STORED);
        heldBefore = false;
        conflicts.forEach(conflict -> refused.set(conflict.row()));
    }

    /** Rows go to it a second time, as acknowledged ones. */
    void mending(BitSet rows) {
        step(At.MENDING);
        open = rows;
    }

    /** What went to it a second time is there. */
    void mended() {
        step(At.STORED);
        refused.andNot(open);
        open = new BitSet();
    }

    /** It has not answered, or cannot be reached. */
    void failed(Throwable failure) {
        boolean notSent =
                PeerException.causeOf(failure) instanceof PeerException peer
                        && peer.kind() == PeerException.Kind.NOT_SENT;
        missing(notSent ? At.MISSED : At.UNSURE, PeerException.wordsOf(failure));
    }

    void timedOut() {
        missing(at == At.UNSENT ? At.MISSED : At.UNSURE, "node " + node + ": no answer in time");
    }

    /** It has said why it takes none of what went to it. */
    void refused(ReplicaReply reply) {
        if (reply instanceof ReplicaReply.NotOwner) {
            step(At.FORMER);
            trouble = "node " + node + ": is no owner any more";
        } else if (reply instanceof ReplicaReply.Dropped) {
            step(At.DROPPED);
            trouble = "node " + node + ": the shard was dropped";
        } else if (reply instanceof ReplicaReply.ClockAhead) {
            missing(At.MISSED, "node " + node + ": its clock is behind this node's");
        } else {
            missing(At.MISSED, "node " + node + ": holds newer stamps each time");
        }
    }

    /** What went to it a second time is missing alone, and the rest may be there. */
    private void missing(At next, String why) {
        if (at == At.MENDING) {
            step(At.UNSURE);
        } else {
            step(next);
            open = rows;
        }
        trouble = why;
    }

    void keeping() {
        step(At.KEEPING);
    }

    void kept() {
        step(At.KEPT);
    }

    /** It goes on, but not as it should. */
    void troubled(String why) {
        trouble = why;
    }

    At at() {
        return at;
    }

    /** For the client; empty if there is none. */
    String trouble() {
        return trouble;
    }

    /** Rows that it refused for their type and does not have. */
    BitSet refused() {
        return refused;
    }

    /** What is missing there. */
    BitSet missing() {
        return open;
    }

    /** Whether nothing more will be heard of it. */
    boolean settled() {
        return at != At.UNSENT && at != At.SENT && at != At.MENDING;
    }

    /** Whether what it missed must be written down for it, and nobody does so yet. */
    boolean toBeKept() {
        return at == At.MISSED || at == At.UNSURE;
    }

    /** Whether nothing more is to be heard of it, and what it missed was kept. */
    boolean over() {
        return settled() && !toBeKept() && at != At.KEEPING;
    }

    /** Whether it may hold rows that it is not known to hold. */
    boolean inDoubt() {
        return heldBefore || at == At.SENT || at == At.UNSURE;
    }
}
