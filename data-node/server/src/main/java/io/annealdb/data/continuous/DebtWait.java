package io.annealdb.data.continuous;

import java.time.Duration;
import java.time.Instant;

/**
 * How long the runs of one query wait for a repair to pay a debt: one that waits for a dead node
 * must not stop all rollups. For one thread.
 */
final class DebtWait {
    private static final Duration WAIT = Duration.ofMinutes(5);

    private Instant since = Instant.MIN;
    private Instant last = Instant.MIN;

    /**
     * Notes a run that has read a copy with a debt. After a pause it may be another debt: other
     * nodes had the runs between.
     */
    boolean isOver(Instant now) {
        if (last.plus(WAIT).isBefore(now)) {
            since = now;
        }
        last = now;
        return since.plus(WAIT).isBefore(now);
    }
}
