package io.annealdb.query.exec;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.partial.LongLists;
import io.annealdb.query.partial.QuantilePartial;

/**
 * Turns long lists of values into samples, once most values of a scan are in such lists and it
 * would be cheap to repeat.
 */
final class QuantileSampling implements QuantileThinning {
    /** Lists are looked at after each so many values, or after half as many as there are. */
    private static final int STEP_VALUES = 1 << 18;

    /** With fewer rows that count a run, most work is finding the runs. */
    private static final int RUN_ROWS_MIN = 64;

    /** With more stored rows for each that counts, most work is the condition. */
    private static final int READ_RATIO_MAX = 2;

    /** Buckets of fewer series are nearly complete before they are sampled or narrowed. */
    private static final int GROUP_SERIES_MIN = 4;

    /** So their lists have to be this long. */
    private static final int FEW_SERIES_LISTED_MIN = 1 << 14;

    private final int[] calls;
    private final int listedMin;
    private final double bucketRows;
    private final Runnable whenBegun;
    private long nextValues = STEP_VALUES;
    private long readRows;
    private long rows;
    private long runs;
    private long series;
    private SeriesKey last;
    private boolean begun;
    private boolean hasSpilled; // since then

    /**
     * @param listedMin values of a bucket
     * @param bucketRows as in {@link ThinningChoice}
     */
    QuantileSampling(int[] calls, int listedMin, double bucketRows, Runnable whenBegun) {
        this.calls = calls;
        this.listedMin = listedMin;
        this.bucketRows = bucketRows;
        this.whenBegun = whenBegun;
    }

    @Override
    public boolean before(HeldGroups groups, SeriesColumns run) {
        readRows += run.size();
        runs++;
        return false;
    }

    @Override
    public void cut(HeldGroups groups, int group, SeriesColumns run) {
        rows += run.size();
        series += run.series() == last ? 0 : 1;
        last = run.series();
        if (hasSpilled) {
            sampleAtOnce(groups);
            return;
        }
        if (rows * calls.length < nextValues) {
            return;
        }
        CallStates states = groups.shared().calls();
        boolean few = series < (long) GROUP_SERIES_MIN * groups.size();
        LongLists lists =
                new LongLists(few ? FEW_SERIES_LISTED_MIN : listedMin, bucketRows / groups.size());
        if (!begun && isCheapToRepeat() && haveMostValues(lists, states)) {
            begun = true;
            whenBegun.run();
        }
        for (int at = 0; begun && at < calls.length; at++) {
            if (states.changing(calls[at]) instanceof QuantilePartial state) {
                state.sample(lists, run.series().hashCode());
            }
        }
        nextValues =
                rows * calls.length + Math.max(STEP_VALUES, groups.heapBytes() / Long.BYTES / 2);
    }

    @Override
    public void spilled() {
        hasSpilled = begun;
    }

    /** Between two spills no list would become long. */
    private void sampleAtOnce(HeldGroups groups) {
        GroupStates states = groups.shared();
        RunCutter cutter = groups.cutter();
        for (int call : calls) {
            if (states.grown(call) instanceof QuantilePartial state) {
                for (int span = 0; span < cutter.spans(); span++) {
                    int cell = states.cells().find(cutter.slots()[span], call);
                    if (cell != Cells.NONE) {
                        state.sample(cell, last.hashCode() + rows);
                    }
                }
            }
        }
    }

    private boolean isCheapToRepeat() {
        return rows >= RUN_ROWS_MIN * runs && READ_RATIO_MAX * rows >= readRows;
    }

    private boolean haveMostValues(LongLists lists, CallStates states) {
        long lead = 0;
        for (int call : calls) {
            if (states.get(call) instanceof QuantilePartial state) {
                lead += 2 * state.valuesIn(lists) - state.values();
            }
        }
        return lead > 0;
    }
}
