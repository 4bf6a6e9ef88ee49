package io.annealdb.query.exec;

import com.google.common.collect.Iterators;
import io.annealdb.points.RowPicker;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.ShardContent;
import io.annealdb.query.plan.ColumnRef;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Ends the scan of a series for {@code first()} or {@code last()} under a condition on fields. The
 * scan begins at that end of time; no row after one that meets the condition and has a value for
 * each call can be in the answer.
 */
final class EdgeFilter implements RowPicker {
    private final Aggregation what;
    private final ColumnReader reader;
    private final Optional<Predicate<SeriesSummary>> unneededBlocks;

    EdgeFilter(Aggregation what) {
        this.what = what;
        this.reader = what.reader();
        this.unneededBlocks =
                what.subquery().isEmpty()
                        ? BlockCondition.unneededBlocks(what.filter(), reader)
                        : Optional.empty();
    }

    @Override
    public SeriesColumns pick(SeriesColumns run) {
        return what.filter().counted(reader.read(run), false, run);
    }

    @Override
    public Optional<Predicate<SeriesSummary>> unneededBlocks() {
        return unneededBlocks;
    }

    @Override
    public boolean tests(String field) {
        return what.subquery().isPresent() || what.filter().tests(field);
    }

    /**
     * Present where each picked row has all that is asked, so that a group needs only its nearest.
     */
    Optional<ShardContent.Ranking> ranking() {
        boolean oneColumn =
                what.calls().size() == 1
                        && what.subquery().isEmpty()
                        && what.beside().stream().noneMatch(ColumnRef::field);
        return oneColumn
                ? Optional.of(new ShardContent.Ranking(what.tags(), Optional.empty()))
                : Optional.empty();
    }

    @Override
    public int countToLimit(SeriesColumns picked) {
        SeriesColumns read = reader.read(picked);
        for (int row = 0; row < read.size(); row++) {
            if (what.hasValueForEachCall(read, row)) {
                return 1;
            }
        }
        return 0;
    }

    /** Whether one of some picked rows has a value for each call. */
    boolean isMetByAny(Iterator<SeriesColumns> runs) {
        return Iterators.any(runs, run -> countToLimit(run) > 0);
    }

    @Override
    public byte[] encode() {
        throw new IllegalStateException("the node that reads a shard makes this filter itself");
    }
}
