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
    /** Lists are looked at each time the totals have grown by so much, or by a quarter. */
    private static final int STEP_BYTES = 2 << 20;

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
    private long nextBytes = STEP_BYTES;
    private long readRows;
    private long rows;
    private long runs;
    private long series;
    private SeriesKey last;
    private boolean begun;

    /**
     * @param listedMin values of a bucket
     * @param bucketRows as in {@link ThinningChoice}
     */
    QuantileSampling(int[] calls, int listedMin, double bucketRows) {
        this.calls = calls;
        this.listedMin = listedMin;
        this.bucketRows = bucketRows;
    }

    @Override
    public void read(int stored) {
        readRows += stored;
        runs++;
    }

    @Override
    public void added(HeldGroups groups, int group, SeriesColumns run) {
        rows += run.size();
        series += run.series() == last ? 0 : 1;
        last = run.series();
        if (groups.heapBytes() < nextBytes) {
            return;
        }
        CallStates states = groups.shared().calls();
        boolean few = series < (long) GROUP_SERIES_MIN * groups.size();
        LongLists lists =
                new LongLists(few ? FEW_SERIES_LISTED_MIN : listedMin, bucketRows / groups.size());
        begun = begun || isCheapToRepeat() && haveMostValues(lists, states);
        for (int at = 0; begun && at < calls.length; at++) {
            if (states.changing(calls[at]) instanceof QuantilePartial state) {
                state.sample(lists, run.series().hashCode());
            }
        }
        long bytes = groups.heapBytes();
        nextBytes = bytes + Math.max(STEP_BYTES, bytes / 4);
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
