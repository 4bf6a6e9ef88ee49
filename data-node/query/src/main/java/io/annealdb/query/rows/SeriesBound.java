package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesSketch;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryLimits;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.ShardSource;
import java.util.ArrayList;
import java.util.List;

/**
 * Spares most statements the list of their series that {@code max-select-series} would need: each
 * node counts its own in its index, and where the sum is within the limit, so is the statement.
 */
public final class SeriesBound {
    private SeriesBound() {}

    /**
     * The context to read in: without that limit, if the reads cannot exceed it.
     *
     * @param shards in which the reads are, those of subqueries aside
     * @throws QueryException if the series of one node exceed it
     */
    public static QueryContext checked(
            List<MeasurementRead> reads, OpenShards shards, QueryContext context) {
        QueryLimits limits = context.limits();
        if (limits.maxSelectSeries() == 0 || !isWithin(reads, shards, limits.maxSelectSeries())) {
            return context;
        }
        return context.withLimits(
                new QueryLimits(limits.maxSelectPoint(), 0, limits.maxSelectBuckets()));
    }

    private static boolean isWithin(List<MeasurementRead> reads, OpenShards shards, long max) {
        if (Iterables.any(reads, MeasurementRead::ofSubquery)) {
            // A subquery has no more series than it reads, and is held to the limit itself.
            return reads.size() == 1;
        }
        List<SeriesSketch> parts = new ArrayList<>();
        for (MeasurementRead read : MeasurementRead.together(reads)) {
            shards.askMerged(
                    Each.map(read.sources(), ShardSource.class::cast),
                    new NameQuestion.SeriesCount(read.series(), true),
                    parts::add);
        }
        // One node's count is enough to refuse, without the cost that the limit is meant to spare.
        SeriesLimits.check(parts.stream().mapToLong(SeriesSketch::exact).max().orElse(0), max);
        return Iterables.all(parts, part -> part.exact() >= 0)
                && Each.sum(parts, SeriesSketch::exact) <= max;
    }
}
