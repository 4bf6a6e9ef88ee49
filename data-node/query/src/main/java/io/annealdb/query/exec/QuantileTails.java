package io.annealdb.query.exec;

import io.annealdb.points.SeriesColumns;
import io.annealdb.query.Spill;
import io.annealdb.query.partial.QuantilePartial;
import java.util.BitSet;

/** Says for each bucket, before its first rows, how many of its greatest values are kept. */
final class QuantileTails implements QuantileThinning {
    /**
     * They stay in memory until the statement holds so many times what is written down otherwise: a
     * bucket that has gone to disk begins again without a floor.
     */
    static final int MEMORY_FACTOR = 2;

    private final TailLimits limits;
    private final int[] calls;
    private final GroupCensus census;
    private final double averageRows;
    private final Spill spill;
    private final BitSet done = new BitSet(); // by slot

    /**
     * @param averageRows of one series in one bucket
     */
    QuantileTails(
            TailLimits limits, int[] calls, GroupCensus census, double averageRows, Spill spill) {
        this.limits = limits;
        this.calls = calls;
        this.spill = spill;
        this.census = census;
        this.averageRows = averageRows;
    }

    @Override
    public void cut(HeldGroups groups, int group, SeriesColumns run) {
        RunCutter cutter = groups.cutter();
        int span = 0;
        while (span < cutter.spans() && done.get(cutter.slots()[span])) {
            span++;
        }
        if (span == cutter.spans()) {
            return;
        }
        int series = Math.max(1, census.seriesOf(groups.numbers().key(group)));
        // The average is too low where the rows fill only a part of the time.
        long expected = (long) (series * Math.max(averageRows, longestSpan(cutter)));
        double share = limits.keptShare(series);
        for (; span < cutter.spans(); span++) {
            done.set(cutter.slots()[span]);
            keepTail(groups.shared(), cutter.slots()[span], share, expected);
        }
    }

    @Override
    public void spilled() {
        done.clear();
    }

    @Override
    public boolean delaysSpill(HeldGroups groups) {
        return spill.heldBytes() / MEMORY_FACTOR < spill.bytesInMemory();
    }

    private static int longestSpan(RunCutter cutter) {
        int rows = 0;
        for (int span = 0; span < cutter.spans(); span++) {
            rows = Math.max(rows, cutter.firstRow(span + 1) - cutter.firstRow(span));
        }
        return rows;
    }

    private void keepTail(GroupStates states, int slot, double share, long expected) {
        for (int call : calls) {
            int cell = states.cells().find(slot, call);
            if (cell != Cells.NONE && states.grown(call) instanceof QuantilePartial state) {
                state.keepTail(cell, share, expected);
            }
        }
    }
}
