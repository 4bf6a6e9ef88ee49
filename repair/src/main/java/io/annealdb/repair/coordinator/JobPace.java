package io.annealdb.repair.coordinator;

import io.annealdb.repair.compare.Sleeper;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Holds all hops of a job together to its rate. Each source lets what the rate allows in a second
 * through at once, so the hops of small shards would not be slowed down at all. Any thread.
 */
final class JobPace {
    private static final Duration BURST = Duration.ofSeconds(1);

    /** The bursts of all hops under way take less; so a longer wait is a clock's, set back. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(5);

    private final long bytesPerSecond;
    private final InstantSource clock;
    private final Sleeper sleeper;

    /** When all payload so far would have been sent at the exact rate. Guarded by this. */
    private Instant paidUntil = Instant.MIN;

    /**
     * @param bytesPerSecond 0: unlimited
     */
    JobPace(long bytesPerSecond, InstantSource clock, Sleeper sleeper) {
        this.bytesPerSecond = bytesPerSecond;
        this.clock = clock;
        this.sleeper = sleeper;
    }

    /** Waits until a hop may begin, and returns that moment. */
    Instant awaitTurn() throws InterruptedException {
        Duration wait = debt(clock.instant());
        if (!wait.isZero()) {
            sleeper.sleep(wait);
        }
        return clock.instant();
    }

    private synchronized Duration debt(Instant now) {
        if (paidUntil.isAfter(now.plus(WAIT_MAX))) {
            paidUntil = now.plus(WAIT_MAX);
        }
        return paidUntil.isAfter(now) ? Duration.between(now, paidUntil) : Duration.ZERO;
    }

    /** A hop has ended, in whatever way. */
    synchronized void sent(long payloadBytes, Instant begun) {
        if (bytesPerSecond > 0) {
            Instant earliest = begun.minus(BURST);
            paidUntil =
                    (paidUntil.isAfter(earliest) ? paidUntil : earliest)
                            .plusNanos((long) (payloadBytes * 1e9 / bytesPerSecond));
        }
    }
}
