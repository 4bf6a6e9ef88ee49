package io.annealdb.query.select;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import com.google.common.math.LongMath;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.QueryContext;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.rows.BufferedAnswer;
import io.annealdb.query.rows.FirstGroupReads;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.SeriesGroups;
import io.annealdb.query.rows.SeriesLimits;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The groups of a subquery that the SLIMIT around it can reach. That counts only groups with rows,
 * which no index knows. So the subquery is run on the first stored groups, and its answer shows
 * whether these were enough.
 *
 * @param tags that the statement around it groups by, sorted
 * @param groups of each measurement, with those that SOFFSET skips
 * @param counted the series of the subquery that this statement's condition leaves
 */
record SubquerySlice(List<String> tags, long groups, SeriesPredicate counted) {
    /** After so many the whole subquery is run. */
    private static final int ATTEMPTS = 2;

    /** How many times the stored groups of one attempt the next one reads. */
    private static final int GROWTH = 16;

    /**
     * A subquery on its first stored groups.
     *
     * @param partial the measurements that have further ones
     */
    record Attempt(SelectPlan plan, Set<String> partial) {}

    /**
     * Empty if the statement needs all groups, if only to count their series.
     *
     * @param outer with all tags that it is grouped by
     */
    static Optional<SubquerySlice> of(SelectPlan.Part outer, QueryContext context) {
        BoundSelect bound = outer.bound();
        SeriesLimits limits = SeriesLimits.of(bound, context);
        if (!limits.slices()
                || limits.counts()
                || bound.dimensions().isEmpty()
                || outer.reads().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new SubquerySlice(
                        SeriesGroups.sortedDimensions(bound),
                        limits.end(),
                        outer.reads().get(0).seriesOfCondition()));
    }

    /**
     * @param number from 0
     * @return empty if the whole subquery is to be run
     */
    Optional<Attempt> attempt(int number, SelectPlan plan, QueryContext context) {
        return number < ATTEMPTS
                ? narrowed(
                        plan,
                        LongMath.saturatedMultiply(groups, LongMath.pow(GROWTH, number)),
                        context)
                : Optional.empty();
    }

    /** Whether the answer of an attempt has every group that can be reached. */
    boolean isComplete(Attempt attempt, BufferedAnswer answer) {
        Multiset<String> found = HashMultiset.create();
        answer.series(counted).stream()
                .map(GroupKey.by(tags))
                .distinct()
                .forEach(group -> found.add(group.measurement()));
        return Iterables.all(attempt.partial, measurement -> found.count(measurement) >= groups);
    }

    /**
     * Of stored measurements, or of a single subquery of such. Two subqueries have different first
     * groups: one that only the first has picked would be missing the rows of the second.
     */
    private Optional<Attempt> narrowed(SelectPlan plan, long storedGroups, QueryContext context) {
        List<MeasurementRead> reads = plan.parts().get(0).reads();
        if (plan.parts().size() > 1 || reads.isEmpty() || plan.bound().select().slicesSeries()) {
            return Optional.empty();
        }
        if (plan.subqueries().isEmpty()) {
            return FirstGroupReads.of(reads, tags, storedGroups, plan.shards(), context)
                    .map(first ->
                            new Attempt(reading(plan, first.reads(), List.of()), first.partial()));
        }
        if (plan.subqueries().size() > 1 || !Iterables.all(reads, MeasurementRead::ofSubquery)) {
            return Optional.empty();
        }
        SubquerySource inner = plan.subqueries().get(0);
        return narrowed(inner.plan(), storedGroups, context)
                .map(first -> new Attempt(reading(plan, inner.with(first.plan)), first.partial));
    }

    private static SelectPlan reading(SelectPlan plan, SubquerySource source) {
        List<MeasurementRead> reads = plan.parts().get(0).reads();
        return reading(plan, Each.map(reads, read -> read.from(List.of(source))), List.of(source));
    }

    private static SelectPlan reading(
            SelectPlan plan, List<MeasurementRead> reads, List<SubquerySource> subqueries) {
        SelectPlan.Part part = plan.parts().get(0);
        return new SelectPlan(
                List.of(new SelectPlan.Part(part.bound(), part.schema(), reads)),
                subqueries,
                plan.shards(),
                plan.target());
    }
}
