package io.annealdb.storage.merge;

import io.annealdb.points.Delete;
import java.util.List;

/** Merges single rows of runs: for each lane the winner, without what deletes hide. */
final class RowMerge {
    private final MergedRows out;
    private final List<Run> active;
    private final SparseRun.ValueSink challenger = this::challenge;

    private List<Delete> deletes = List.of();
    private boolean ascending;
    private boolean withStamps;

    /** Of the row that competes. */
    private int rowStamp;

    /**
     * @param active the runs that are merged; one whose last row is taken is removed
     */
    RowMerge(MergedRows out, List<Run> active) {
        this.out = out;
        this.active = active;
    }

    /** Begins a series. */
    void start(List<Delete> deletes, boolean ascending, boolean withStamps) {
        this.deletes = deletes;
        this.ascending = ascending;
        this.withStamps = withStamps;
    }

    /** One row out of all that stands at a key; none if deletes hide everything there. */
    void merge(long key) {
        out.reserve(1);
        int row = out.size;
        long time = ascending ? key : ~key;
        boolean any = false;
        boolean byStamps = withStamps || mayConflict(key);
        for (int i = active.size() - 1; i >= 0; i--) {
            Run run = active.get(i);
            while (run.at < run.size && run.keys[run.at] == key) {
                any |= compete(run, time, byStamps || run.isTouchedBy(deletes));
                run.at++;
            }
            if (run.at == run.size) {
                active.remove(i);
            }
        }
        if (any) {
            out.times[row] = time;
            out.size++;
        }
    }

    /** Whether a lane may have two values at a key. */
    boolean mayConflict(long key) {
        Object source = null;
        for (int i = 0; i < active.size(); i++) {
            Run run = active.get(i);
            if (run.keys[run.at] == key) {
                if (!run.unique || source != null && source != run.source()) {
                    return true;
                }
                source = run.source();
            }
        }
        return false;
    }

    private boolean compete(Run run, long time, boolean byStamps) {
        rowStamp = 0;
        if (byStamps) {
            run.openStamps();
            int number = run.stamps[run.at];
            long hlc = run.stampTable.hlc(number);
            long rest = run.stampTable.rest(number);
            if (hidden(time, hlc, rest)) {
                return false;
            }
            rowStamp = out.stamps.add(hlc, rest);
        }
        if (run instanceof SparseRun sparse) {
            sparse.read(run.nextRow(), challenger);
            return true;
        }
        for (int place = 0; place < run.feed.size(); place++) {
            long value = run.bits[place][run.at];
            byte[][] texts = run.texts[place];
            challenge(run.feed.lane(place), value, texts == null ? null : texts[(int) value]);
        }
        return !run.feed.isEmpty();
    }

    private boolean hidden(long time, long hlc, long rest) {
        for (int i = 0; i < deletes.size(); i++) {
            Delete delete = deletes.get(i);
            if (delete.minTime() <= time
                    && time <= delete.maxTime()
                    && StampTable.compare(
                                    hlc,
                                    rest,
                                    delete.stamp().hlc(),
                                    StampTable.rest(delete.stamp()))
                            < 0) {
                return true;
            }
        }
        return false;
    }

    /** Offers a value of the row that competes to the row that is being merged. */
    private void challenge(int lane, long value, byte[] text) {
        int row = out.size;
        int holder = out.stampOf[lane][row];
        if (holder == MergedRows.ABSENT) {
            out.addValues(lane, 1);
        } else {
            int order = out.stamps.compare(rowStamp, out.stamps, holder);
            if (order < 0) {
                return;
            }
            if (order == 0 && !beats(text, value, out.bits[lane][row])) {
                return;
            }
        }
        out.stampOf[lane][row] = rowStamp;
        out.bits[lane][row] = text == null ? value : out.addText(text);
    }

    private boolean beats(byte[] text, long value, long holder) {
        return text == null
                ? Winner.bitsBeat(value, holder)
                : Winner.textBeats(text, out.text(holder));
    }
}
