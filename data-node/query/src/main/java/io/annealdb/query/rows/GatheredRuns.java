package io.annealdb.query.rows;

import io.annealdb.points.SeriesColumns;
import io.annealdb.query.HeldBytes;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.Spill;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Runs that are held at once, and the memory that they take. For one thread. */
final class GatheredRuns {
    /**
     * What a run takes while it is merged, beside itself: mostly it is the only one of a series.
     */
    private static final int MERGED_BYTES = 250;

    /** Part of the statement's share beyond which held runs are cut down to its limit. */
    private static final int HELD_SHARE = 4;

    private final QueryMemory.Room room;
    private final HeldBytes counted;
    private final List<SeriesColumns> runs = new ArrayList<>();
    private long bytes;
    private Spill spill; // null unless the runs are held

    GatheredRuns(QueryContext context) {
        this.room = context.room();
        this.counted = new HeldBytes(context::hold);
    }

    /** What a run takes while it is merged. */
    static long heapBytes(SeriesColumns run) {
        return MERGED_BYTES + run.heapBytes();
    }

    void add(SeriesColumns run) {
        runs.add(run);
        bytes += heapBytes(run);
    }

    /** Puts others in the place of those from an index on. */
    void replace(int from, UnaryOperator<List<SeriesColumns>> by) {
        List<SeriesColumns> after = runs.subList(from, runs.size());
        List<SeriesColumns> others = by.apply(after);
        after.clear();
        bytes = 0;
        runs.addAll(others);
        runs.forEach(run -> bytes += heapBytes(run));
        counted.release();
    }

    /** Until they are cleared, they cannot be fewer by being read again later. */
    void hold() {
        spill = room.spill();
    }

    boolean isHeld() {
        return spill != null;
    }

    /**
     * Whether held runs are to go to disk; else they are counted.
     *
     * @throws io.annealdb.query.QueryException if they can do neither
     */
    boolean isToBeSpilled() {
        if (isWantedOnDisk()) {
            return true;
        }
        counted.are(bytes);
        return false;
    }

    private boolean isWantedOnDisk() {
        return spill.wants(bytes - counted.notified(), bytes);
    }

    void clear() {
        counted.release();
        runs.clear();
        bytes = 0;
        spill = null;
    }

    List<SeriesColumns> runs() {
        return runs;
    }

    boolean tooMany() {
        return isHeld()
                ? bytes > room.share() / HELD_SHARE || isWantedOnDisk()
                : bytes > room.share();
    }

    /** Whether twice as many would be no trouble. */
    boolean few() {
        return bytes < room.share() / 4;
    }

    /**
     * The part of these runs' time that is to be read at once, so that half of the room is used.
     *
     * @param read the part of all series that these are of
     */
    double share(double read) {
        return Math.min(1, read * room.share() / 2 / bytes);
    }
}
