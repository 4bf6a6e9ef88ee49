package io.annealdb.points.time;

import java.time.Duration;
import java.time.InstantSource;

/**
 * For how long this process was frozen, by a signal, a collection or its hypervisor: the sum of the
 * gaps between calls that should come each second. Any thread may use it.
 */
public final class FrozenTime {
    /** Somebody has to call {@link #millis} so often. */
    public static final Duration TICK = Duration.ofSeconds(1);

    private static final long GAP_MILLIS_MIN = 3_000;

    private final InstantSource steady;
    private long last;
    private long sum;

    /**
     * @param steady the time that passes, whoever sets a clock
     */
    public FrozenTime(InstantSource steady) {
        this.steady = steady;
        this.last = steady.millis();
    }

    /** Includes a gap that ends with this call: the caller may be the first thread to go on. */
    public synchronized long millis() {
        long now = steady.millis();
        if (now - last >= GAP_MILLIS_MIN) {
            sum += now - last;
        }
        last = now;
        return sum;
    }
}
