package io.annealdb.query.rows;

import io.annealdb.points.Each;
import io.annealdb.query.QueryContext;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.rows.SeriesGroups.Part;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/**
 * Cuts the shard groups of a merge of very many series into batches. The rows of a few groups are
 * merged in memory, where those of all would be sorted on disk. Batches grow while their rows are
 * few. Once one has too many, all the rest is one: {@link TimeSlices} cut it, which would otherwise
 * find their length anew for each. For one thread.
 */
final class GatheredBatches implements Iterator<Function<QueryContext, OrderedRows>> {
    /** Of the statement's share, for each series of the first batch. */
    private static final int SERIES_BYTES = 2 << 10;

    private static final int GROWTH = 3;

    private final List<Part> parts;
    private final List<List<Integer>> groups;
    private final RowOrder order;

    private double seriesMax;
    private int next;

    /**
     * @param groups the indexes of the parts, by shard group in the order of the answer
     */
    GatheredBatches(
            List<Part> parts, List<List<Integer>> groups, RowOrder order, QueryContext context) {
        this.parts = parts;
        this.groups = groups;
        this.order = order;

        this.seriesMax = firstSeriesMax(context);
    }

    static boolean areWorthIt(List<Part> parts, QueryContext context) {
        return Each.sum(parts, GatheredBatches::gathered) > firstSeriesMax(context);
    }

    private static long firstSeriesMax(QueryContext context) {
        return 1 + context.room().share() / SERIES_BYTES;
    }

    private static int gathered(Part part) {
        return !part.isFew() && part.source() instanceof ShardSource ? part.size() : 0;
    }

    @Override
    public boolean hasNext() {
        return next < groups.size();
    }

    /** To be applied before the next one is asked for. */
    @Override
    public Function<QueryContext, OrderedRows> next() {
        List<Integer> batch = new ArrayList<>();
        for (long series = 0; hasNext(); next++) {
            series += Each.sum(groups.get(next), index -> gathered(parts.get(index)));
            if (series > seriesMax && !batch.isEmpty()) {
                break;
            }
            batch.addAll(groups.get(next));
        }
        batch.sort(null);
        return held -> merge(Each.map(batch, parts::get), held);
    }

    private OrderedRows merge(List<Part> batch, QueryContext held) {
        MergedSeries rows = new MergedSeries(batch, order, Long.MAX_VALUE, held);
        if (rows.hasOverflowed()) {
            seriesMax = Double.POSITIVE_INFINITY;
        } else if (rows.holdsFew()) {
            seriesMax = GROWTH * Math.max(seriesMax, Each.sum(batch, GatheredBatches::gathered));
        }
        return rows;
    }
}
