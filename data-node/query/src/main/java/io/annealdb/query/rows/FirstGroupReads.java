package io.annealdb.query.rows;

import com.google.common.collect.Maps;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.QueryContext;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.ShardSource;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads of stored series that are narrowed to the first groups of each measurement, in the order in
 * which SLIMIT picks.
 *
 * @param partial the measurements that have further groups; at least one
 */
public record FirstGroupReads(List<MeasurementRead> reads, Set<String> partial) {
    /**
     * @param each one for each measurement, of one part of a plan
     * @param tags that series are grouped by, sorted
     * @return empty if there are no further groups, or the first are too many to be named
     */
    public static Optional<FirstGroupReads> of(
            List<MeasurementRead> each,
            List<String> tags,
            long groups,
            OpenShards shards,
            QueryContext context) {
        return new SlicePicker(0, groups, tags)
                .pick(each, shards, SeriesPages.pageBytes(context))
                .map(picked ->
                        new FirstGroupReads(
                                among(each, picked),
                                withSeries(among(each, negated(picked)), shards)))
                .filter(first -> !first.partial.isEmpty());
    }

    private static List<MeasurementRead> among(
            List<MeasurementRead> each, Map<String, SeriesPredicate> byMeasurement) {
        return Each.map(each, read -> read.among(byMeasurement.get(read.measurement())));
    }

    /** Measurements that share a predicate share its negation too, and so a request. */
    private static Map<String, SeriesPredicate> negated(Map<String, SeriesPredicate> picked) {
        Map<SeriesPredicate, SeriesPredicate> shared = new IdentityHashMap<>();
        return Maps.transformValues(
                picked, some -> shared.computeIfAbsent(some, SeriesPredicate.Not::new));
    }

    private static Set<String> withSeries(List<MeasurementRead> each, OpenShards shards) {
        Set<String> measurements = new HashSet<>();
        for (MeasurementRead read : MeasurementRead.together(each)) {
            shards.askMerged(
                    Each.map(read.sources(), ShardSource.class::cast),
                    new NameQuestion.Measurements(read.series()),
                    measurements::addAll);
        }
        return measurements;
    }
}
