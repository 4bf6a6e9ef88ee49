package io.annealdb.data.http;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * When the chunks of an answer are flushed. Each series is a chunk, and a write to the socket takes
 * longer than making a short one: those that follow a flush closely leave with a later chunk. For
 * one thread.
 */
final class FlushPace {
    static final Duration PAUSE = Duration.ofMillis(20);

    private final LongSupplier nanoTime;
    private long due;

    FlushPace(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.due = nanoTime.getAsLong();
    }

    /** Whether to flush the chunk that has just ended; true for the first. */
    boolean shouldFlush() {
        long now = nanoTime.getAsLong();
        if (now - due < 0) {
            return false;
        }
        due = now + PAUSE.toNanos();
        return true;
    }
}
