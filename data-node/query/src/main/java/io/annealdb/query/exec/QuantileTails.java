package io.annealdb.query.exec;

import io.annealdb.points.SeriesColumns;
import io.annealdb.query.Spill;
import io.annealdb.query.partial.LongLists;
import io.annealdb.query.partial.QuantilePartial;
import java.util.BitSet;

/**
 * Says for each bucket how many of its greatest values are kept, once the first values have shown
 * that counting them would cost more.
 */
final class QuantileTails implements QuantileThinning {
    /**
     * They stay in memory until the statement holds so many times what is written down otherwise: a
     * bucket that has gone to disk begins again without a floor.
     */
    static final int MEMORY_FACTOR = 2;

    /**
     * What a shard knows before its scan.
     *
     * @param averageRows of one series in one bucket
     * @param uncounted the lists that are not expected to be counted
     */
    record Outlook(GroupCensus census, double averageRows, LongLists uncounted) {}

    private final TailLimits limits;
    private final int[] calls;
    private final Outlook outlook;
    private final Spill spill;
    private final BitSet done = new BitSet(); // by slot
    private long valuesToWait = QuantileSampling.EARLY_STEP_VALUES;
    private boolean begun;

    QuantileTails(TailLimits limits, int[] calls, Outlook outlook, Spill spill) {
        this.limits = limits;
        this.calls = calls;
        this.outlook = outlook;
        this.spill = spill;
    }

    @Override
    public void cut(HeldGroups groups, int group, SeriesColumns run) {
        valuesToWait -= (long) run.size() * calls.length;
        if (!begun && valuesToWait < 0) {
            begun = groups.shared().calls().hasMostValuesIn(outlook.uncounted());
            valuesToWait =
                    QuantileSampling.untilNextLook(QuantileSampling.EARLY_STEP_VALUES, groups);
        }
        if (begun) {
            beginNewBuckets(groups, group);
        }
    }

    private void beginNewBuckets(HeldGroups groups, int group) {
        RunCutter cutter = groups.cutter();
        int span = 0;
        while (span < cutter.spans() && done.get(cutter.slots()[span])) {
            span++;
        }
        if (span == cutter.spans()) {
            return;
        }
        int series = Math.max(1, outlook.census().seriesOf(groups.numbers().key(group)));
        // The average is too low where the rows fill only a part of the time.
        long expected = (long) (series * Math.max(outlook.averageRows(), longestSpan(cutter)));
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
