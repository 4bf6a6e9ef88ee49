package io.annealdb.query.rows;

import com.google.common.math.LongMath;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CompiledSelect;

/**
 * What a statement and its node allow of series.
 *
 * @param start how many groups of each measurement SOFFSET skips
 * @param end the same with those that SLIMIT picks
 * @param seriesMax {@code max-select-series}; 0 for any number
 */
public record SeriesLimits(long start, long end, long seriesMax) {
    static final SeriesLimits NONE = new SeriesLimits(0, Long.MAX_VALUE, 0);

    /**
     * An offset without a limit leaves nothing, as in InfluxDB. A limit alone leaves out nothing
     * where each measurement is one group.
     */
    public static SeriesLimits of(BoundSelect bound, QueryContext context) {
        CompiledSelect select = bound.select();
        long start = select.seriesOffset();
        boolean sliced = start > 0 || select.seriesLimit() > 0 && !bound.dimensions().isEmpty();
        return new SeriesLimits(
                start,
                sliced ? LongMath.saturatedAdd(start, select.seriesLimit()) : Long.MAX_VALUE,
                context.limits().maxSelectSeries());
    }

    /** Whether some groups may be left out. */
    public boolean slices() {
        return start > 0 || end < Long.MAX_VALUE;
    }

    /** Whether series are counted for {@code max-select-series}. */
    public boolean counts() {
        return seriesMax > 0;
    }

    /** Whether series must be listed, also those that have no rows to show. */
    public boolean any() {
        return slices() || counts();
    }

    /**
     * @throws QueryException if a statement may not read so many series
     */
    void check(long series) {
        check(series, seriesMax);
    }

    static void check(long series, long seriesMax) {
        if (seriesMax > 0 && series > seriesMax) {
            throw QueryException.overLimit(
                    "max-select-series limit exceeded: (" + series + "/" + seriesMax + ")");
        }
    }
}
