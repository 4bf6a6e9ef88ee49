package io.annealdb.query.rows;

import io.annealdb.points.SeriesColumns;
import io.annealdb.query.exec.HeldBytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** Runs that are held at once, and the memory that they take. For one thread. */
final class GatheredRuns {
    /**
     * What a run takes while it is merged, beside itself: mostly it is the only one of a series.
     */
    private static final int MERGED_BYTES = 250;

    private final LongSupplier bytesMax;
    private final HeldBytes held;
    private final List<SeriesColumns> runs = new ArrayList<>();
    private long bytes;

    /**
     * @param bytesMax what they are to take at most
     * @param holding notified of what they take where they cannot be fewer; ends the work by
     *     throwing
     */
    GatheredRuns(LongSupplier bytesMax, LongConsumer holding) {
        this.bytesMax = bytesMax;
        this.held = new HeldBytes(holding);
    }

    void add(SeriesColumns run) {
        runs.add(run);
        bytes += MERGED_BYTES + run.heapBytes();
    }

    /** Puts others in the place of those from an index on. */
    void replace(int from, UnaryOperator<List<SeriesColumns>> by) {
        List<SeriesColumns> behind = runs.subList(from, runs.size());
        List<SeriesColumns> others = by.apply(behind);
        behind.clear();
        bytes = 0;
        runs.addAll(others);
        runs.forEach(run -> bytes += MERGED_BYTES + run.heapBytes());
    }

    /** Notifies of what they take, however much it is. */
    void hold() {
        held.are(bytes);
    }

    void clear() {
        held.release();
        runs.clear();
        bytes = 0;
    }

    List<SeriesColumns> runs() {
        return runs;
    }

    boolean tooMany() {
        return bytes > bytesMax.getAsLong();
    }

    /** Whether twice as many would be no trouble. */
    boolean few() {
        return bytes < bytesMax.getAsLong() / 4;
    }

    /**
     * The part of these runs' time that is to be read at once, so that half of the room is used.
     *
     * @param read the part of all series that these are of
     */
    double share(double read) {
        return Math.min(1, read * bytesMax.getAsLong() / 2 / bytes);
    }
}
