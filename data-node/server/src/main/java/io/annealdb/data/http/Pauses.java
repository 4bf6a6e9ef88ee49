package io.annealdb.data.http;

import com.google.common.base.Ticker;
import java.time.Duration;

/** Notices that this process has not run for a while, as when it was frozen. Any thread. */
final class Pauses {
    /** Clients give up after so long, and send their requests elsewhere. */
    private static final long PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

    /** For the requests that have waited in the sockets to get their turn. */
    private static final long AFTERWARDS_NANOS = Duration.ofMinutes(1).toNanos();

    private final Ticker ticker;
    private boolean ticking;
    private long lastTick;
    private long recentUntil;

    Pauses(Ticker ticker) {
        this.ticker = ticker;
        this.recentUntil = ticker.read();
    }

    /** To be called every second or so. */
    synchronized void tick() {
        long now = ticker.read();
        if (hasMissedTicks(now)) {
            recentUntil = now + AFTERWARDS_NANOS;
        }
        ticking = true;
        lastTick = now;
    }

    /** Whether one has ended a short time ago. */
    synchronized boolean wasRecent() {
        long now = ticker.read();
        return hasMissedTicks(now) || now - recentUntil < 0;
    }

    private boolean hasMissedTicks(long now) {
        return ticking && now - lastTick > PAUSE_NANOS;
    }
}
