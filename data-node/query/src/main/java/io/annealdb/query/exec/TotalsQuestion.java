package io.annealdb.query.exec;

import io.annealdb.points.RowSink;
import io.annealdb.points.ScanProgress;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.query.Holding;
import java.util.Iterator;
import java.util.Optional;

/**
 * What the rows of some series come to, computed where they lie.
 *
 * @param heldMax heap above which the answer is a {@link TooManyValuesException}
 * @param progress as that of a scan
 */
public record TotalsQuestion(
        SeriesPredicate series,
        Aggregation what,
        long heldMax,
        Optional<ScanProgress> progress,
        QuantilePass pass)
        implements Question<GroupTotals> {
    /** Of totals that keep values and are sent: a group goes in one message. */
    private static final long SENT_BYTES_MAX = 32 << 20;

    public TotalsQuestion(SeriesPredicate series, Aggregation what) {
        this(series, what, Long.MAX_VALUE, Optional.empty(), QuantilePass.WHOLE);
    }

    public TotalsQuestion in(QuantilePass other) {
        return other == pass ? this : new TotalsQuestion(series, what, heldMax, progress, other);
    }

    /** The same for a caller who merges the totals of all shards that are asked. */
    public TotalsQuestion acrossShards() {
        RowSink.Edge edge = what.edge();
        return edge == RowSink.Edge.NONE
                ? this
                : new TotalsQuestion(
                        series,
                        what,
                        heldMax,
                        Optional.of(
                                new ScanProgress(
                                        edge == RowSink.Edge.FIRST, Optional.of(what.tags()))),
                        pass);
    }

    @Override
    public GroupTotals answer(ShardContent copy, Means means) {
        if (heldMax == Long.MAX_VALUE) {
            return new TotalsScan(this, means.holding()).of(copy, means);
        }
        BoundedHolding bounded = new BoundedHolding(means.holding(), heldMax);
        GroupTotals totals = new TotalsScan(this, bounded).of(copy, means);
        bounded.lift();
        return totals;
    }

    @Override
    public TotalsQuestion within(long bytesMax) {
        return what.keepsValues()
                ? new TotalsQuestion(
                        series, what, Math.min(bytesMax, SENT_BYTES_MAX), progress, pass)
                : this;
    }

    /** The rows that count. */
    public ShardContent.Scan scan() {
        return scan(what.times().ascending(), Optional.empty());
    }

    ShardContent.Scan scan(boolean ascending, Optional<ShardContent.Filter> filter) {
        return new ShardContent.Scan(
                series,
                what.fields(),
                what.firstTime(),
                what.lastTime(),
                ascending,
                Long.MAX_VALUE,
                what.ranges(),
                Optional.empty(),
                filter,
                progress,
                what.onlyCounted());
    }

    /** The answer by the rows of {@link #scan}, without the statistics of blocks. */
    public GroupTotals of(Iterator<SeriesColumns> rows, Holding holding) {
        return new TotalsScan(this, holding).of(rows, ThinningChoice.narrowing(this));
    }

    @Override
    public GroupTotals ofNothing() {
        return new GroupTotals(what, Holding.UNBOUNDED);
    }
}
