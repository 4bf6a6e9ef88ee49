package io.annealdb.storage.engine;

import com.google.common.collect.Comparators;
import com.google.common.util.concurrent.Uninterruptibles;
import io.annealdb.points.time.Scheduler;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.DoubleSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the engine does so that its node does not run out of heap. Each of its parts has a bound,
 * but not their sum: the indexes of open files grow with the data, and a long aggregate keeps a
 * cache that was flushed.
 *
 * <pre>
 *   none ── a collection leaves little ──▶ short: small caches and merges, for a minute
 *   short ── another does, and so does one after all was given back ──▶ full: rows are refused
 *   full ── collections, further and further apart, until one leaves room ──▶ short
 * </pre>
 *
 * Any thread.
 */
final class HeapShortage {
    private static final Logger LOG = LoggerFactory.getLogger(HeapShortage.class);

    private static final Duration SHORT_FOR = Duration.ofMinutes(1);

    /** Each measurement stops all threads for a collection. */
    private static final Duration MEASURE_EVERY = Duration.ofSeconds(10);

    /** Soon, since a query that was ended may have been the reason. */
    private static final Duration FIRST_RETRY = Duration.ofSeconds(2);

    private static final Duration LAST_RETRY = Duration.ofMinutes(1);

    /** Of a writer for a measurement: well below the timeout of a write. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(3);

    /** With empty caches. Writing takes a fifth of the heap more, even during a shortage. */
    private static final double FULL_FROM = 0.65;

    private static final double ROOM_BELOW = 0.6;

    private static final String ADVICE =
            "Give the node a larger heap (ANNEAL_HEAP), or fewer series: docs/sizing.md.";

    /** The ordinal is the value of a metric. */
    enum Level {
        NONE,
        SHORT,
        FULL
    }

    private final Scheduler scheduler;
    private final Runnable giveBack;
    private final Cooldown shortage;
    private final Cooldown measured;
    private final AtomicBoolean measuring = new AtomicBoolean();
    private final ReentrantLock confirming = new ReentrantLock();
    private volatile String refusal = "";
    private volatile boolean stopped;

    /**
     * @param giveBack frees all that the engine can do without
     */
    HeapShortage(InstantSource clock, Scheduler scheduler, Runnable giveBack) {
        this.scheduler = scheduler;
        this.giveBack = giveBack;
        this.shortage = new Cooldown(clock, SHORT_FOR);
        this.measured = new Cooldown(clock, MEASURE_EVERY);
    }

    /**
     * A collection has left little free.
     *
     * @param liveShare as {@link io.annealdb.storage.Engine#heapIsNearlyFull} has it
     */
    void notice(DoubleSupplier liveShare) {
        boolean isFirst = level() == Level.NONE;
        shortage.begin();
        if (isFirst) {
            LOG.warn("{}", warning());
        } else if (measured.isOver() && measuring.compareAndSet(false, true)) {
            scheduler.execute(() -> measure(liveShare, FIRST_RETRY));
        }
    }

    private void measure(DoubleSupplier liveShare, Duration retry) {
        if (stopped) {
            return;
        }
        try {
            double live = afterGivingBack(liveShare);
            if (live >= FULL_FROM && refusal.isEmpty()) {
                confirm(liveShare);
            } else {
                judge(live);
            }
        } finally {
            measured.begin();
            if (refusal.isEmpty()) {
                measuring.set(false);
            } else {
                Duration next = Comparators.min(retry.multipliedBy(2), LAST_RETRY);
                scheduler.after(retry, () -> measure(liveShare, next));
            }
        }
    }

    private double afterGivingBack(DoubleSupplier liveShare) {
        giveBack.run();
        return liveShare.getAsDouble();
    }

    /** Writers may have filled the caches again before the collection: measures without them. */
    private void confirm(DoubleSupplier liveShare) {
        confirming.lock();
        try {
            judge(afterGivingBack(liveShare));
        } finally {
            confirming.unlock();
        }
    }

    /** Blocks a writer while it is decided whether the heap is full, but not for a slow shard. */
    void awaitVerdict() {
        if (confirming.isLocked()
                && Uninterruptibles.tryLockUninterruptibly(confirming, WAIT_MAX)) {
            confirming.unlock();
        }
    }

    private void judge(double live) {
        boolean wasFull = !refusal.isEmpty();
        shortage.begin();
        if (live < (wasFull ? ROOM_BELOW : FULL_FROM)) {
            refusal = "";
            if (wasFull) {
                LOG.info("The heap has room again, writes are taken.");
            }
            return;
        }
        refusal =
                ("this node takes no writes: %.0f %% of its heap are in use with empty caches."
                                + " They go on by themselves below %.0f %%. %s")
                        .formatted(100 * live, 100 * ROOM_BELOW, ADVICE);
        if (!wasFull) {
            LOG.error("{}", refusal);
        }
    }

    Level level() {
        if (!refusal.isEmpty()) {
            return Level.FULL;
        }
        return shortage.isOver() ? Level.NONE : Level.SHORT;
    }

    /** Why rows are refused; empty if they are taken. */
    String refusal() {
        return refusal;
    }

    /** For the operator, while there is a shortage. */
    static String warning() {
        return "the heap is nearly full: caches are flushed early, which makes writes slower. "
                + ADVICE;
    }

    void stop() {
        stopped = true;
    }
}
