package io.annealdb.points.time;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A clock that gives no instant twice, unless it is set back: two threads can read the same one,
 * and of two points of a series with that time one would be lost. Any thread may use it.
 */
public final class DistinctInstants implements InstantSource {
    /** How far ahead of the clock it may be; beyond that the clock was set back. */
    private static final Duration AHEAD_MAX = Duration.ofMillis(1);

    private final InstantSource clock;
    private final AtomicReference<Instant> last = new AtomicReference<>(Instant.MIN);

    public DistinctInstants(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public Instant instant() {
        return last.updateAndGet(this::after);
    }

    @Override
    public long millis() {
        return clock.millis();
    }

    private Instant after(Instant before) {
        Instant time = clock.instant();
        return time.isAfter(before) || time.plus(AHEAD_MAX).isBefore(before)
                ? time
                : before.plusNanos(1);
    }
}
