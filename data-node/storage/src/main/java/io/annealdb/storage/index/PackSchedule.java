package io.annealdb.storage.index;

import io.annealdb.points.time.Scheduler;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** Decides when the newest series of a database go into a file. Under the index's lock. */
final class PackSchedule {
    /** Fewer series are not worth a file, however full the heap is. */
    private static final int PACKED_MIN = 1024;

    /**
     * Writers of new series wait for a file once the heap has so many times as many as it should.
     */
    private static final int WAITING_MAX = 4;

    private static final Duration DELAY = Duration.ofSeconds(30);

    private final SeriesNumbers numbers;
    private final SeriesHeap heap;
    private final int newestMax;
    private final Scheduler scheduler;
    private final Runnable startPack;
    private final AtomicBoolean delayed = new AtomicBoolean();
    private boolean planned;

    /** The weight of the newest series when the last pack failed; 0 if it did not. */
    private int failedAt;

    /**
     * @param startPack packs in the background; may be run without the lock
     */
    PackSchedule(
            SeriesNumbers numbers,
            SeriesHeap heap,
            int newestMax,
            Scheduler scheduler,
            Runnable startPack) {
        this.numbers = numbers;
        this.heap = heap;
        this.newestMax = newestMax;
        this.scheduler = scheduler;
        this.startPack = startPack;
    }

    /** A pack that a kill has cut off is done again once the start is over. */
    void opened() {
        if (numbers.newest().weight() >= newestMax) {
            packLater();
        }
    }

    void seriesAdded() {
        if (numbers.newest().weight() >= newestMax
                || heap.isLargePart(numbers.newest().heapBytes())
                || heap.isNearlyFull()) {
            packSoon();
        }
    }

    /** Whether there are enough series for a file, and enough more than were tried in vain. */
    boolean isWorthIt() {
        return numbers.newest().weight() >= failedAt + Math.min(PACKED_MIN, newestMax);
    }

    boolean writerMustWait() {
        return numbers.newest().weight() / WAITING_MAX >= newestMax || isWorthIt() && heap.isFull();
    }

    void packSoon() {
        if (!planned && isWorthIt()) {
            planned = true;
            startPack.run();
        }
    }

    /** After a failure no new series may ask for another try: with a full heap they are refused. */
    void packEnded(boolean done) {
        planned = false;
        failedAt = done ? 0 : numbers.newest().weight();
        if (!done) {
            packLater();
        }
    }

    private void packLater() {
        if (delayed.compareAndSet(false, true)) {
            scheduler.after(
                    DELAY,
                    () -> {
                        delayed.set(false);
                        startPack.run();
                    });
        }
    }
}
