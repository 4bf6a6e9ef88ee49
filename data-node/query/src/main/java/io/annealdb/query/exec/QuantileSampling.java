package io.annealdb.query.exec;

import io.annealdb.points.ScanEstimate;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.partial.LongLists;
import io.annealdb.query.partial.QuantilePartial;
import java.util.Optional;

/**
 * Turns long lists of values into samples, once most values of a scan are in such lists and it
 * would be cheap to repeat.
 */
final class QuantileSampling implements QuantileThinning {
    /** Lists are looked at after each so many values, at least. */
    private static final int STEP_VALUES = 1 << 18;

    /** The same where it only matters what their values are like, not how many they have. */
    static final int EARLY_STEP_VALUES = 1 << 15;

    /** With fewer rows that count a run, most work is finding the runs. */
    private static final int RUN_ROWS_MIN = 64;

    /** With more stored rows for each that counts, most work is the condition. */
    private static final int READ_RATIO_MAX = 2;

    /** Buckets of fewer series are nearly complete before they are sampled or narrowed. */
    private static final int GROUP_SERIES_MIN = 4;

    /** So their lists have to be this long. */
    private static final int FEW_SERIES_LISTED_MIN = 1 << 14;

    /** Counting is faster where each number of a range comes so often. */
    static final int REPEATS_MIN = 8;

    private final int[] calls;
    private final int listedMin;
    private final double bucketRows;
    private final Optional<LongLists> early;
    private final Runnable whenBegun;
    private final long stepValues;
    private long nextValues;
    private long readRows;
    private long rows;
    private long runs;
    private long series;
    private SeriesKey last;
    private boolean begun;
    private boolean samplesAll; // also buckets that are new

    /**
     * @param listedMin values of a bucket
     * @param bucketRows of all groups together in one bucket of time, about
     * @param early present if lists would go to disk before they are long: those that count as long
     *     from their first values on
     */
    QuantileSampling(
            int[] calls,
            int listedMin,
            double bucketRows,
            Optional<LongLists> early,
            Runnable whenBegun) {
        this.calls = calls;
        this.listedMin = listedMin;
        this.bucketRows = bucketRows;
        this.early = early;
        this.stepValues = early.isPresent() ? EARLY_STEP_VALUES : STEP_VALUES;
        this.nextValues = stepValues;
        this.whenBegun = whenBegun;
    }

    /** Whether a scan has enough values, in long enough runs, for some to be left out. */
    static boolean isLarge(ScanEstimate size, int calls) {
        return size.rows() * calls >= STEP_VALUES && size.rows() >= RUN_ROWS_MIN * size.series();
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
        if (!samplesAll && rows * calls.length >= nextValues) {
            sampleLongLists(groups);
        }
        for (int at = 0; samplesAll && at < calls.length; at++) {
            if (groups.shared().grown(calls[at]) instanceof QuantilePartial state) {
                state.sampleAll(last.hashCode() + rows);
            }
        }
    }

    private void sampleLongLists(HeldGroups groups) {
        CallStates states = groups.shared().calls();
        LongLists lists = early.orElseGet(() -> longLists(groups.size()));
        if (!begun && isCheapToRepeat() && states.hasMostValuesIn(lists)) {
            begun = true;
            samplesAll = early.isPresent();
            whenBegun.run();
        }
        for (int at = 0; begun && at < calls.length; at++) {
            if (states.changing(calls[at]) instanceof QuantilePartial state) {
                state.sample(lists, last.hashCode());
            }
        }
        nextValues = rows * calls.length + untilNextLook(stepValues, groups);
    }

    /** In values: a step, or half as many as are held, since a look goes through all lists. */
    static long untilNextLook(long stepValues, HeldGroups groups) {
        return Math.max(stepValues, groups.heapBytes() / Long.BYTES / 2);
    }

    private LongLists longLists(int groups) {
        boolean few = series < (long) GROUP_SERIES_MIN * groups;
        return new LongLists(
                few ? FEW_SERIES_LISTED_MIN : listedMin, bucketRows / groups / REPEATS_MIN);
    }

    /** Between two spills no list would become long. */
    @Override
    public void spilled() {
        samplesAll = begun;
    }

    private boolean isCheapToRepeat() {
        return rows >= RUN_ROWS_MIN * runs && READ_RATIO_MAX * rows >= readRows;
    }
}
