package io.annealdb.storage.engine;

import java.time.Duration;
import java.time.InstantSource;

/** A while that must pass before something is tried again; a clock that is set back ends it. */
final class Cooldown {
    private static final long NEVER = Long.MAX_VALUE;

    private final InstantSource clock;
    private final long millis;
    private volatile long begunMillis = NEVER;

    Cooldown(InstantSource clock, Duration length) {
        this.clock = clock;
        this.millis = length.toMillis();
    }

    Cooldown begin() {
        begunMillis = clock.millis();
        return this;
    }

    /** Also if it has never begun. */
    boolean isOver() {
        if (begunMillis == NEVER) {
            return true;
        }
        long passed = clock.millis() - begunMillis;
        return passed < 0 || passed >= millis;
    }
}
