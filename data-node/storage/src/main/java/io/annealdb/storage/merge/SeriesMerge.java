package io.annealdb.storage.merge;

import com.google.common.collect.Iterables;
import io.annealdb.points.Delete;
import io.annealdb.points.FieldType;
import io.annealdb.points.Shape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Merges the runs of one series: rows in order of time, for each lane the winner, without what
 * deletes hide. Runs are loaded when the merge comes to them, and their stamps when these must
 * decide. Rows that are alone in their time are copied column by column.
 */
public final class SeriesMerge {
    /** Looks at runs of which no row meets another, before they are loaded. */
    @FunctionalInterface
    public interface Shortcut {
        /** Nobody needs a look: every run is loaded. */
        Shortcut NONE = run -> false;

        /** Whether the run is dealt with, so that its rows are left out. */
        boolean takes(Run run);
    }

    /**
     * Shorter runs are gathered with those that follow: a piece of its own would cost more than
     * copying its rows.
     */
    private static final int ALONE_ROWS_MIN = 128;

    /** Shorter stretches between the rows of other runs are merged with those. */
    private static final int COPIED_ROWS_MIN = 32;

    /** Where runs keep beginning, ending or competing after fewer rows, row by row is faster. */
    private static final int INTERLEAVED_ROWS_MIN = 8;

    private static final int PAUSE_STEPS = 32;

    private final MergedRows out;
    private final List<Run> pending = new ArrayList<>();
    private int nextPending;
    private final OpenRuns open = new OpenRuns();
    private final List<Run> active = open.active();
    private final RowMerge rowMerge;

    private InterleavedRuns interleaved; // null until runs overlap
    private int pause; // steps until that is tried again

    private boolean needsStamps;
    private List<Delete> deletes = List.of();
    private boolean ascending;
    private boolean withStamps;

    private Shortcut shortcut = Shortcut.NONE;
    private FieldType[] skipped;
    private long from;
    private long to;

    public SeriesMerge(MergedRows out) {
        this.out = out;
        this.rowMerge = new RowMerge(out, active);
    }

    /**
     * From here on some lanes are filled with zeros or empty strings instead of being decoded, for
     * a reader who only needs to know which rows have a value in them.
     *
     * @param types by lane, null for those that are decoded; null if all are
     */
    public void skipValues(FieldType[] types) {
        skipped = types;
    }

    /** Begins a series of which every run is loaded. */
    public void start(
            Shape.Column[] lanes,
            List<? extends Run> runs,
            List<Delete> deletes,
            boolean ascending,
            boolean withStamps,
            long from,
            long to) {
        start(lanes, runs, deletes, ascending, withStamps, from, to, Shortcut.NONE);
    }

    /**
     * Begins a series.
     *
     * @param runs feeds of the lanes, in any order; those outside {@code [from, to]} left out
     * @param deletes those that match the series
     * @param withStamps whether the stamps of winners are asked for
     * @param shortcut offered each run that lies in the range and that nothing overlaps or hides
     */
    public void start(
            Shape.Column[] lanes,
            List<? extends Run> runs,
            List<Delete> deletes,
            boolean ascending,
            boolean withStamps,
            long from,
            long to,
            Shortcut shortcut) {
        this.shortcut = shortcut;
        this.ascending = ascending;
        this.withStamps = withStamps;
        this.from = from;
        this.to = to;
        this.deletes = deletes;
        pending.clear();
        for (int i = 0; i < runs.size(); i++) {
            if (!isHidden(runs.get(i))) {
                pending.add(runs.get(i));
            }
        }
        order();
        nextPending = 0;
        open.clear();
        rowMerge.start(deletes, ascending, withStamps);
        out.start(lanes);
    }

    /** A series has few runs, which mostly come in order: there is nothing to sort then. */
    private void order() {
        for (int i = 1; i < pending.size(); i++) {
            if (pending.get(i).firstKey(ascending) < pending.get(i - 1).firstKey(ascending)) {
                pending.sort(Comparator.comparingLong(run -> run.firstKey(ascending)));
                return;
            }
        }
    }

    /** Whether one delete hides all that a run has in the range. */
    private boolean isHidden(Run run) {
        for (int i = 0; i < deletes.size(); i++) {
            Delete delete = deletes.get(i);
            if (delete.minTime() <= Math.max(from, run.minTime())
                    && Math.min(to, run.maxTime()) <= delete.maxTime()
                    && run.hasOnlyStampsBelow(delete.stamp())) {
                return true;
            }
        }
        return false;
    }

    /** Fills the next piece; false if nothing is left. */
    public boolean next() {
        return next(MergedRows.ROWS_MAX);
    }

    /**
     * The same.
     *
     * @param rowsMax after which no more are needed: no run is loaded for their sake
     */
    public boolean next(long rowsMax) {
        out.clear();
        long enough = Math.min(out.rowsMax, rowsMax);
        while (out.size < enough
                && out.textBytes < MergedRows.TEXT_BYTES_MAX
                && (!open.isEmpty() || activateNext())) {
            long key = activateBefore(open.leastKey());
            if (open.areWaiting()) {
                advanceByHeap(key);
            } else if (!active.isEmpty()) {
                advance(key, (int) enough - out.size);
            }
        }
        out.finish();
        open.arrangeAfter(out);
        return out.size > 0;
    }

    /**
     * Opens the runs that begin at or before the next row.
     *
     * @param key the smallest of the open runs
     * @return that of the next row
     */
    private long activateBefore(long key) {
        long smallest = key;
        while (nextPending < pending.size()
                && pending.get(nextPending).firstKey(ascending) <= smallest) {
            activateNext();
            smallest = open.leastKeyAfterAdd(smallest);
        }
        return smallest;
    }

    /** As {@link #advance}, with a look at those runs alone that have a row at the key. */
    private void advanceByHeap(long key) {
        long bound = open.activateLeast();
        if (nextPending < pending.size()) {
            bound = Math.min(bound, pending.get(nextPending).firstKey(ascending));
        }
        Run first = active.getFirst();
        boolean alone =
                active.size() == 1 && first.at + 1 < first.size && first.keys[first.at + 1] < bound;
        if (alone && first.unique && !first.isTouchedBy(deletes)) {
            copy(first, first.lowerBound(first.at, bound));
        } else {
            rowMerge.merge(key);
        }
        open.shelve();
    }

    /**
     * Takes the row of the smallest key, and with it those that follow in its run before any
     * other's.
     */
    private void advance(long key, int rowsMax) {
        Run first = null;
        boolean bounded = nextPending < pending.size();
        long bound = bounded ? pending.get(nextPending).firstKey(ascending) : Long.MAX_VALUE;
        for (int i = 0; i < active.size(); i++) {
            Run run = active.get(i);
            if (first == null && run.keys[run.at] == key) {
                first = run;
            } else {
                bounded = true;
                bound = Math.min(bound, run.keys[run.at]);
            }
        }
        int ahead = first.at + COPIED_ROWS_MIN;
        if (active.size() > 1
                && (ahead >= first.size || first.keys[ahead] >= bound)
                && interleave(key, rowsMax)) {
            return;
        }
        boolean alone =
                active.size() == 1 || first.at + 1 < first.size && first.keys[first.at + 1] < bound;
        if (alone && first.unique && !first.isTouchedBy(deletes)) {
            copy(first, bounded ? first.lowerBound(first.at, bound) : first.size);
        } else {
            rowMerge.merge(key);
        }
    }

    /** False, and nothing is taken, where stamps may have to decide or it does not pay. */
    private boolean interleave(long key, int rowsMax) {
        if (pause > 0) {
            pause--;
            return false;
        }
        if (open.takeChange()) {
            needsStamps =
                    Iterables.any(
                            active,
                            run -> !run.unique || run.feed.isEmpty() || run.isTouchedBy(deletes));
            interleaved = interleaved == null ? new InterleavedRuns(out, active) : interleaved;
            interleaved.examine();
        }
        pause = PAUSE_STEPS;
        if (needsStamps || interleaved.mayCompete() && rowMerge.mayConflict(key)) {
            return false;
        }
        long lastKey =
                nextPending < pending.size()
                        ? pending.get(nextPending).firstKey(ascending) - 1
                        : Long.MAX_VALUE;
        int rows = interleaved.merge(lastKey, rowsMax, ascending, withStamps);
        pause = rows < INTERLEAVED_ROWS_MIN ? PAUSE_STEPS : 0;
        return rows > 0;
    }

    /**
     * The run that comes next, if no other has a row of its times and no delete speaks of them: its
     * rows are what a merge would give. Its times are loaded and cut to the range, and it is passed
     * over here.
     *
     * @param withTexts whether its strings are wanted
     * @return null if {@link #next} is to be asked: rows must be merged, or nothing is left
     */
    public Run nextAlone(boolean withTexts) {
        if (withStamps || !open.isEmpty()) {
            return null;
        }
        while (nextPending < pending.size()) {
            Run run = pending.get(nextPending);
            boolean gathered = run.rows() < ALONE_ROWS_MIN && nextPending + 1 < pending.size();
            boolean large = run.rows() > MergedRows.ROWS_MAX || withTexts && !run.hasFewTexts();
            if (gathered || large || !meetsNone(run)) {
                return null;
            }
            boolean taken = shortcut != Shortcut.NONE && nextIsAlone() && shortcut.takes(run);
            pending.set(nextPending++, null);
            if (!taken) {
                run.skipped = skipped;
                run.openTimes(ascending, from, to);
                if (run.at < run.size) {
                    return run;
                }
            }
        }
        return null;
    }

    private boolean activateNext() {
        while (shortcut != Shortcut.NONE
                && nextIsAlone()
                && shortcut.takes(pending.get(nextPending))) {
            pending.set(nextPending++, null);
        }
        if (nextPending == pending.size()) {
            return false;
        }
        Run run = pending.get(nextPending);
        pending.set(nextPending++, null);
        run.skipped = skipped;
        run.open(ascending, from, to);
        if (run.at < run.size) {
            open.add(run);
        }
        return true;
    }

    /** Whether the next run is whole as it is. */
    private boolean nextIsAlone() {
        if (nextPending == pending.size()) {
            return false;
        }
        Run run = pending.get(nextPending);
        return run.isWhole(from, to, deletes)
                && endsBeforeNext(run)
                && (open.isEmpty() || run.lastKey(ascending) < open.leastKey());
    }

    /** Whether the next run shares its times with no other, and no delete speaks of them. */
    private boolean meetsNone(Run run) {
        return run.unique && endsBeforeNext(run) && !run.isTouchedBy(deletes);
    }

    /** Of the next run: whether the one after it begins later than it ends. */
    private boolean endsBeforeNext(Run run) {
        return nextPending + 1 == pending.size()
                || pending.get(nextPending + 1).firstKey(ascending) > run.lastKey(ascending);
    }

    private void copy(Run run, int until) {
        int count = fitting(run, Math.min(until - run.at, out.rowsMax - out.size));
        out.reserve(count);
        copyKeys(run.keys, run.at, out.times, out.size, count, ascending);
        int[] stampNumbers = null;
        if (withStamps) {
            stampNumbers = new int[count];
            run.enterStamps(count, out.stamps, stampNumbers);
        }
        for (int place = 0; place < run.feed.size(); place++) {
            copyLane(run, place, count, stampNumbers);
        }
        out.size += count;
        run.at += count;
        if (run.at == run.size) {
            active.remove(run);
        }
    }

    /** How many of the run's next rows the piece takes before it has its share of strings. */
    private int fitting(Run run, int rows) {
        if (!run.hasTexts()) {
            return rows;
        }
        long bytes = out.textBytes;
        int count = 0;
        while (count < rows && bytes < MergedRows.TEXT_BYTES_MAX) {
            bytes += run.textBytes(run.at + count++);
        }
        return count;
    }

    private static void copyKeys(
            long[] keys, int at, long[] times, int to, int count, boolean ascending) {
        if (ascending) {
            System.arraycopy(keys, at, times, to, count);
        } else {
            for (int i = 0; i < count; i++) {
                times[to + i] = ~keys[at + i];
            }
        }
    }

    private void copyLane(Run run, int place, int count, int[] stampNumbers) {
        int lane = run.feed.lane(place);
        int[] stampOf = out.stampOf[lane];
        long[] source = run.bits[place];
        out.addValues(lane, count);
        if (stampNumbers == null) {
            Arrays.fill(stampOf, out.size, out.size + count, 0);
        } else {
            System.arraycopy(stampNumbers, 0, stampOf, out.size, count);
        }
        long[] target = out.bits[lane];
        if (run.texts[place] == null) {
            System.arraycopy(source, run.at, target, out.size, count);
        } else {
            byte[][] texts = run.texts[place];
            for (int i = 0; i < count; i++) {
                target[out.size + i] = out.addText(texts[(int) source[run.at + i]]);
            }
        }
    }
}
