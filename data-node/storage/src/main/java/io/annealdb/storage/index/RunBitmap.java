package io.annealdb.storage.index;

import org.roaringbitmap.RoaringBitmap;

/**
 * A bitmap for numbers that mostly follow one another: the current run is two integers until
 * somebody reads. Several threads may read, but none while one adds.
 */
final class RunBitmap {
    /**
     * Shorter ones are added number by number: as ranges they would make containers of many runs.
     */
    private static final int RANGE_MIN = 64;

    /** After so many runs, containers are given their smallest form. */
    private static final int OPTIMIZED_EVERY = 4_096;

    private final RoaringBitmap bitmap = new RoaringBitmap();
    private int runStart;
    private int runEnd;
    private int runs;

    void add(int number) {
        if (number != runEnd) {
            endRun();
            runStart = number;
            if (++runs % OPTIMIZED_EVERY == 0) {
                bitmap.runOptimize();
            }
        }
        runEnd = number + 1;
    }

    /** All numbers so far; shared, not to be changed. */
    synchronized RoaringBitmap get() {
        endRun();
        return bitmap;
    }

    private void endRun() {
        if (runEnd - runStart >= RANGE_MIN) {
            bitmap.add((long) runStart, runEnd);
            runStart = runEnd;
        }
        for (; runStart < runEnd; runStart++) {
            bitmap.add(runStart);
        }
    }
}
