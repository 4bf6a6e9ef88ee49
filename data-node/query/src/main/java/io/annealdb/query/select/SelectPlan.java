package io.annealdb.query.select;

import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryResult;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.SeriesBound;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;

/**
 * A SELECT on what its FROM names, its subqueries among that. Nothing is read before it is run.
 *
 * @param parts in the order of the answer's measurements; at least one
 * @param subqueries those of its own FROM; theirs are in their plans
 * @param shards of its own FROM
 */
record SelectPlan(List<Part> parts, List<SubquerySource> subqueries, OpenShards shards) {
    /** Measurements whose fields are read in the same types. Parts differ in nothing else. */
    record Part(BoundSelect bound, List<MeasurementRead> reads) {
        Part {
            reads = List.copyOf(reads);
        }
    }

    SelectPlan {
        parts = List.copyOf(parts);
        subqueries = List.copyOf(subqueries);
    }

    /** What all parts have in common, and the types of the first. */
    BoundSelect bound() {
        return parts.get(0).bound();
    }

    /** By measurement, in their order: the types of the columns that the answer has. */
    Map<String, List<FieldType>> outputTypes() {
        Map<String, List<FieldType>> types = new LinkedHashMap<>();
        for (Part part : parts) {
            List<FieldType> own = part.bound().outputTypes();
            part.reads().forEach(read -> types.putIfAbsent(read.measurement(), own));
        }
        return types;
    }

    /** The same of some of its measurements, at least one: none depends on another. */
    SelectPlan of(Set<String> measurements) {
        List<Part> left = new ArrayList<>();
        for (Part part : parts) {
            List<MeasurementRead> reads =
                    Each.filter(part.reads(), read -> measurements.contains(read.measurement()));
            if (!reads.isEmpty()) {
                left.add(new Part(part.bound(), reads));
            }
        }
        return new SelectPlan(left, subqueries, shards);
    }

    /**
     * @param release gives back the shards; run once
     */
    QueryResult run(QueryContext context, Runnable release) {
        return run(List.of(), false, context, release);
    }

    /**
     * As a subquery.
     *
     * @param around tags that the statement around it groups by: its answer is told apart by them
     *     too
     */
    QueryResult runWithin(List<String> around, QueryContext context) {
        return run(around, true, context, () -> {});
    }

    private QueryResult run(
            List<String> around, boolean within, QueryContext context, Runnable release) {
        BoundSelect grouped = bound().groupedAlsoBy(around);
        for (SubquerySource subquery : subqueries) {
            subquery.groupAlsoBy(distinguishingTags(grouped));
        }
        if (parts.size() == 1) {
            return run(grouped, parts.get(0).reads(), within, context, release);
        }
        List<SelectRun> runs = new ArrayList<>();
        for (Part part : parts) {
            BoundSelect own = part.bound().groupedAlsoBy(around);
            runs.add(run(own, part.reads(), within, context, () -> {}));
        }
        boolean ascending = grouped.select().ascending() || within && !grouped.calls().isEmpty();
        if (!ascending) {
            Collections.reverse(runs);
        }
        return new SuccessiveRuns(runs, release);
    }

    /** The tags of its groups, and those by which top() and bottom() pick points. */
    private static List<String> distinguishingTags(BoundSelect bound) {
        Set<String> tags = new LinkedHashSet<>(bound.dimensions());
        bound.aggregates().forEach(call -> call.per().forEach(tag -> tags.add(tag.name())));
        return List.copyOf(tags);
    }

    private SelectRun run(
            BoundSelect bound,
            List<MeasurementRead> reads,
            boolean within,
            QueryContext context,
            Runnable release) {
        QueryContext checked = SeriesBound.checked(reads, shards, context);
        return bound.calls().isEmpty()
                ? new StoredSelect(bound, reads, shards, checked, release)
                : new CallSelect(bound, reads, shards, within, checked, release);
    }

    /** The answer to one SELECT whose measurements are read part after part. */
    private static final class SuccessiveRuns implements QueryResult {
        private final Deque<SelectRun> left;
        private final Runnable release;

        /**
         * @param runs in the order of the answer
         * @param release gives back the shards; run once
         */
        SuccessiveRuns(List<SelectRun> runs, Runnable release) {
            this.left = new ArrayDeque<>(runs);
            this.release = release;
        }

        /** What a run has held in memory goes with it. */
        @Override
        public boolean hasNext() {
            while (!left.isEmpty() && !left.peek().hasNext()) {
                left.remove().close();
            }
            return !left.isEmpty();
        }

        @Override
        public ResultSeries next() {
            if (!hasNext()) {
                throw new NoSuchElementException("no more series");
            }
            return left.peek().next();
        }

        @Override
        public void close() {
            release.run();
        }
    }
}
