package io.annealdb.repair.coordinator;

import java.time.Duration;

/** How often one ring has tried in vain, and the pause that it wants before it goes on. */
final class Retries {
    private final CoordinatorTimes times;
    private int failures;
    private int looksAgain;
    private Duration pause = Duration.ZERO;

    Retries(CoordinatorTimes times) {
        this.times = times;
    }

    /** Counts a failure, and returns whether there is another attempt. */
    boolean failed() {
        return ++failures < times.hopAttempts();
    }

    /** In a row. */
    int failures() {
        return failures;
    }

    void forgetFailures() {
        failures = 0;
    }

    /** Longer with each failure. */
    void backOff() {
        pause = times.backOff(failures);
    }

    void awaitOwner() {
        pause = times.backOffFirst();
    }

    /**
     * An owner adopts a certificate when the image with it arrives, a moment after the commit.
     *
     * @return whether that is still worth a pause and another look
     */
    boolean awaitAdoption() {
        if (looksAgain == times.gatherAttempts()) {
            return false;
        }
        looksAgain++;
        pause = times.gatherPause();
        return true;
    }

    boolean hasAwaitedAdoption() {
        return looksAgain > 0;
    }

    /** Zero if none was wanted since the last call. */
    Duration takePause() {
        Duration wanted = pause;
        pause = Duration.ZERO;
        return wanted;
    }
}
