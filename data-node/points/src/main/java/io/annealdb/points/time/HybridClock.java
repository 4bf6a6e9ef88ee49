package io.annealdb.points.time;

import io.annealdb.points.NodeId;
import io.annealdb.points.Stamp;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;

/**
 * A node's hybrid logical clock (rules.md S1, S2): every stamp is above all that this node gave, in
 * this life and in earlier ones, and above what it has received. It resumes above a bound that was
 * persisted before any value below it was used, and never leaps with a clock that somebody sets:
 * {@link PacedTime}.
 *
 * <pre>
 *   given so far ──▶ follows the time ──▶ │ taken one by one while the disk does not answer │ bound
 *                          └─ half-way the next bound is written, by another thread
 * </pre>
 *
 * No lock is held over the disk, so a disk that hangs or is full holds up no stamp: they stay below
 * the bound that is there, behind the time. All methods may be called from any thread.
 */
public final class HybridClock {
    /** Below each bound, for stamps that do not follow the time: 32 million of them. */
    private static final long COUNTED = Stamp.hlcOf(500, 0);

    /**
     * How far the time may run on before the next bound must be there, at least. A restart jumps to
     * the bound, so a node that keeps dying must not come farther in each life than the time does.
     */
    private static final long ROOM_MILLIS_MIN = 500;

    /**
     * The part of max-clock-ahead that a bound is ahead of the time at most, for a disk that is
     * slow: what a restart jumps must be short against what peers believe.
     */
    private static final int ROOM_PART = 16;

    private final InstantSource time;
    private final PacedTime paced;
    private final ClockBound kept;
    private final long resumedAt;
    private final long maxAheadMillis;
    private final Executor beside;

    /** Held while a bound is written; taken before this object's own lock. */
    private final Object writing = new Object();

    private long last; // given
    private long received; // by others; stamps are above it as far as the bound allows
    private long bound; // on disk; changed under both locks
    private long renewAbove;
    private boolean renewing;

    /**
     * @param time what time of day it is; may be set
     * @param steady counts on whatever happens to that
     * @param maxAhead how far ahead of the time a clock is believed that nobody vouches for: {@code
     *     max-clock-ahead}
     * @param beside writes bounds ahead of time; may take as long as the disk
     */
    public HybridClock(
            InstantSource time,
            InstantSource steady,
            ClockBound kept,
            Duration maxAhead,
            Executor beside) {
        this.time = time;
        this.kept = kept;
        this.maxAheadMillis = maxAhead.toMillis();
        this.beside = beside;
        this.bound = kept.load();
        this.resumedAt = bound;
        this.last = bound;
        this.renewAbove = bound;
        this.paced = new PacedTime(time, steady, Stamp.millisOf(bound));
    }

    /**
     * Whether an earlier life has kept a bound. Without one the clock begins where it is told to
     * ({@link #resumeAbove}), or else at the time, whoever has set that.
     */
    public boolean resumed() {
        return resumedAt > 0;
    }

    /**
     * Whether the bound that was kept is too old for a value that this node has closed: a later
     * life has run on another disk, or on a later state of this one.
     */
    public boolean resumedBelow(long closed) {
        return resumed() && Long.compareUnsigned(resumedAt, closed) < 0;
    }

    /**
     * A stamp above all before. It waits for the disk only if no bound has been written in this
     * life yet.
     *
     * @throws UncheckedIOException if then the bound above it cannot be kept
     */
    public Stamp next(NodeId node, int incarnation) {
        renewInTime();
        while (true) {
            synchronized (this) {
                long value = Math.max(last + 1, Math.min(wanted(), boundOfTime()));
                if (value < bound) {
                    last = value;
                    return new Stamp(value, node.value(), incarnation);
                }
            }
            renew();
        }
    }

    /**
     * A closed value: no later stamp of this node, in this life or a later one, will be at or below
     * it, even if the time is set back meanwhile. It stands still while no bound can be written.
     */
    public long close() {
        renewInTime();
        synchronized (this) {
            last = Math.max(last, Math.min(highest(), boundOfTime()));
            return last;
        }
    }

    /**
     * What this node's messages say its clock is; 0 before the first stamp of all, which may have
     * to be above those of others. No promise about stamps to come: {@link #close} makes that.
     */
    public synchronized long now() {
        return last == 0 && received == 0 ? 0 : highest();
    }

    /**
     * Advances past a clock received from somebody who may have been misled by a wall clock.
     *
     * @return false, and nothing moved, if it is {@link #tooFarAhead}
     */
    public boolean hear(long hlc) {
        if (tooFarAhead(hlc)) {
            return false;
        }
        follow(hlc);
        return true;
    }

    /**
     * Advances past a clock that is where it is for a reason: a peer's that never leaps. Stamps are
     * above it as soon as a bound above it is on disk: {@link #pass} waits for that.
     */
    public void follow(long hlc) {
        synchronized (this) {
            if (hlc <= Math.max(last, received)) {
                return;
            }
            received = hlc;
            paced.advanceTo(Stamp.millisOf(hlc));
        }
        renewInTime();
    }

    /**
     * Advances past a value that the next stamp must be above, since it is stored somewhere. Waits
     * for the disk if no bound above it is there.
     *
     * @throws UncheckedIOException if none can be kept; nothing else is held up by that
     */
    public void pass(long hlc) {
        follow(hlc);
        boolean mayBeBelow;
        synchronized (this) {
            mayBeBelow = hlc > last && hlc >= boundOfTime();
        }
        if (mayBeBelow) {
            renew();
        }
    }

    /**
     * Goes on above a value that an earlier life of this node has closed: no stamp is given at or
     * below it, whatever the disk does.
     */
    public void resumeAbove(long hlc) {
        follow(hlc);
        synchronized (this) {
            last = Math.max(last, hlc);
        }
    }

    /**
     * Whether a fresh write under that clock value must be refused (rules.md S2): it is more than
     * max-clock-ahead before the time, and before this clock.
     */
    public synchronized boolean tooFarAhead(long hlc) {
        long own = Stamp.millisOf(Math.max(last, received));
        return Stamp.millisOf(hlc) > Math.max(time.millis(), own) + maxAheadMillis;
    }

    /** Where this clock stands, whatever the bound. */
    private long highest() {
        return Math.max(Stamp.hlcOf(paced.millis(), 0), Math.max(last, received));
    }

    /** The next stamp, if the bound allows. */
    private long wanted() {
        return Math.max(Stamp.hlcOf(paced.millis(), 0), Math.max(last, received) + 1);
    }

    /** Up to here stamps follow the time. */
    private long boundOfTime() {
        return bound - COUNTED;
    }

    private void renewInTime() {
        synchronized (this) {
            if (renewing || wanted() <= renewAbove) {
                return;
            }
            renewing = true;
        }
        beside.execute(this::renewBeside);
    }

    private void renewBeside() {
        try {
            renew();
        } catch (UncheckedIOException e) {
            // the old bound stands, and the next use tries again
        } finally {
            synchronized (this) {
                renewing = false;
            }
        }
    }

    /** Sees to it that the clock may go on for a while; whoever comes second finds it done. */
    private void renew() {
        synchronized (writing) {
            long from;
            long room;
            synchronized (this) {
                from = wanted();
                if (from <= renewAbove) {
                    return;
                }
                long ahead = Math.max(0, Stamp.millisOf(from) - time.millis());
                room = Math.max(ROOM_MILLIS_MIN, maxAheadMillis / ROOM_PART - ahead);
            }
            long next = Math.max(bound, from + Stamp.hlcOf(room, 0) + COUNTED);
            if (next > bound) { // else one is there that was made while the time was ahead
                kept.persist(next);
            }
            synchronized (this) {
                bound = next;
                renewAbove = from + Stamp.hlcOf(room / 2, 0);
            }
        }
    }
}
