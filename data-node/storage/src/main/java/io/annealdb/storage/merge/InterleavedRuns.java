package io.annealdb.storage.merge;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Merges open runs column by column where their times interleave but their values do not compete:
 * the blocks of a series whose rows have different fields, or of files that overlap. It unites
 * their times, then scatters each column. For one thread.
 */
final class InterleavedRuns {
    private final MergedRows out;
    private final List<Run> runs;
    private final BitSet lanes = new BitSet();
    private boolean mayCompete;

    // By run: the row after those that are taken, and its key.
    private int[] ends = {};
    private long[] heads = {};

    // By row that is taken of one run: its row in the piece, and its stamp there.
    private int[] targets = {};
    private int[] stamps = {};

    /** By row that is added: the stamp that was entered last for it. */
    private int[] rowStamps = {};

    /**
     * @param runs those that are open, as they change: each has rows left, of different times, and
     *     no delete
     */
    InterleavedRuns(MergedRows out, List<Run> runs) {
        this.out = out;
        this.runs = runs;
    }

    /** After a run has been added. */
    void examine() {
        boolean sharedLane = false;
        boolean oneSource = true;
        lanes.clear();
        for (Run run : runs) {
            oneSource &= run.source() == runs.get(0).source();
            for (int place = 0; place < run.feed.size(); place++) {
                sharedLane |= lanes.get(run.feed.lane(place));
                lanes.set(run.feed.lane(place));
            }
        }
        mayCompete = sharedLane && !oneSource;
        if (ends.length < runs.size()) {
            ends = new int[2 * runs.size()];
            heads = new long[ends.length];
        }
    }

    /** Whether two of the runs may have a value of one lane and time. */
    boolean mayCompete() {
        return mayCompete;
    }

    /**
     * Adds rows to the piece until values may compete or a run ends; such runs are removed.
     *
     * @param lastKey of those rows, at most
     * @return how many
     */
    int merge(long lastKey, int rowsMax, boolean ascending, boolean withStamps) {
        int first = out.size;
        uniteKeys(lastKey, first + rowsMax);
        if (out.size == first) {
            return 0;
        }
        if (targets.length < out.size - first) {
            targets = new int[out.times.length];
            stamps = new int[targets.length];
            rowStamps = new int[targets.length];
        }
        Arrays.fill(rowStamps, 0, out.size - first, MergedRows.ABSENT);
        for (int i = 0; i < runs.size(); i++) {
            scatter(runs.get(i), ends[i] - runs.get(i).at, first, withStamps);
        }
        for (int row = first; !ascending && row < out.size; row++) {
            out.times[row] = ~out.times[row];
        }
        runs.removeIf(run -> run.at == run.size);
        return out.size - first;
    }

    private void uniteKeys(long lastKey, int sizeMax) {
        int count = runs.size();
        boolean hasTexts = false;
        for (int i = 0; i < count; i++) {
            Run run = runs.get(i);
            ends[i] = run.at;
            heads[i] = run.keys[run.at];
            hasTexts |= run.hasTexts();
        }
        long textBytes = out.textBytes;
        boolean ended = false;
        while (!ended && out.size < sizeMax && textBytes < MergedRows.TEXT_BYTES_MAX) {
            long key = leastHead(count);
            if (key > lastKey || mayCompete && isShared(key, count)) {
                return;
            }
            out.reserve(1);
            out.times[out.size++] = key;
            for (int i = 0; i < count; i++) {
                if (heads[i] == key) {
                    Run run = runs.get(i);
                    textBytes += hasTexts ? run.textBytes(ends[i]) : 0;
                    if (++ends[i] < run.size) {
                        heads[i] = run.keys[ends[i]];
                    } else {
                        ended = true;
                    }
                }
            }
        }
    }

    private long leastHead(int count) {
        long key = heads[0];
        for (int i = 1; i < count; i++) {
            key = Math.min(key, heads[i]);
        }
        return key;
    }

    /** Whether runs of different sources have a row there. */
    private boolean isShared(long key, int count) {
        Object source = null;
        for (int i = 0; i < count; i++) {
            if (heads[i] == key) {
                if (source != null && source != runs.get(i).source()) {
                    return true;
                }
                source = runs.get(i).source();
            }
        }
        return false;
    }

    private void scatter(Run run, int count, int first, boolean withStamps) {
        if (count == 0) {
            return;
        }
        for (int i = 0, row = first; i < count; row++) {
            targets[i] = row;
            i += out.times[row] == run.keys[run.at + i] ? 1 : 0;
        }
        if (withStamps) {
            enterStamps(run, count, first);
        } else {
            Arrays.fill(stamps, 0, count, 0);
        }
        for (int place = 0; place < run.feed.size(); place++) {
            scatterColumn(run, place, count);
        }
        run.at += count;
    }

    /** The values of one write get one number, by which readers know a row that is of one piece. */
    private void enterStamps(Run run, int count, int first) {
        run.openStamps();
        for (int i = 0; i < count; i++) {
            int own = run.stamps[run.at + i];
            int row = targets[i] - first;
            if (rowStamps[row] == MergedRows.ABSENT
                    || out.stamps.compare(rowStamps[row], run.stampTable, own) != 0) {
                rowStamps[row] = out.stamps.add(run.stampTable.hlc(own), run.stampTable.rest(own));
            }
            stamps[i] = rowStamps[row];
        }
    }

    private void scatterColumn(Run run, int place, int count) {
        int lane = run.feed.lane(place);
        long[] source = run.bits[place];
        byte[][] texts = run.texts[place];
        long[] bits = out.bits[lane];
        int[] stampOf = out.stampOf[lane];
        out.addValues(lane, count);
        for (int i = 0; i < count; i++) {
            long value = source[run.at + i];
            bits[targets[i]] = texts == null ? value : out.addText(texts[(int) value]);
            stampOf[targets[i]] = stamps[i];
        }
    }
}
