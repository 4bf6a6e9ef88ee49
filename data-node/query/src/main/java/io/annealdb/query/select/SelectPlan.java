package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.query.QueryContext;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.plan.Schema;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.SeriesBound;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A SELECT on what its FROM names, its subqueries among that. Nothing is read before it is run.
 *
 * @param parts at least one, in the order of their first measurements
 * @param subqueries those of its own FROM; theirs are in their plans
 * @param shards of its own FROM
 */
record SelectPlan(
        List<Part> parts, List<SubquerySource> subqueries, OpenShards shards, Target target) {
    /** Where its rows go. */
    enum Target {
        /** Into the answer, or into one measurement that it does not read. */
        ONE,
        /** Into a measurement that it may read: a later part would see the rows of those before. */
        ONE_THAT_IS_READ,
        /** Those of each measurement into one of the same name: their order does not matter. */
        COPIES
    }

    /** Of so many parts at most the measurements alternate in the answer: they run side by side. */
    static final int INTERLEAVED_MAX = 4;

    /**
     * Measurements whose fields are read in the same types. Parts differ in nothing else.
     *
     * @param schema with which it was bound
     */
    record Part(BoundSelect bound, Schema schema, List<MeasurementRead> reads) {
        Part {
            reads = List.copyOf(reads);
        }

        /** As {@link BoundSelect#with}. */
        Part with(CompiledSelect fewerRows) {
            return new Part(bound.with(fewerRows), schema, MeasurementRead.under(reads, fewerRows));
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

    /** By measurement: the types of the columns that the answer has. */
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
                left.add(new Part(part.bound(), part.schema(), reads));
            }
        }
        return with(left);
    }

    SelectPlan with(List<Part> others) {
        return new SelectPlan(others, subqueries, shards, target);
    }

    /**
     * Fits its subqueries, and theirs, to what is needed of them; once, before it is run.
     *
     * @param around as in {@link #runWithin}
     */
    void prepareSubqueries(List<String> around) {
        for (SubquerySource subquery : subqueries) {
            Part first = parts.get(0);
            Part grouped = new Part(bound().groupedAlsoBy(around), first.schema(), first.reads());
            subquery.prepareFor(grouped, distinguishingTags(grouped.bound()));
        }
    }

    /** See {@link SubquerySource#dependsOnRange}. */
    boolean dependsOnRange() {
        CompiledSelect select = bound().select();
        return !bound().calls().isEmpty()
                || select.limit() > 0
                || select.rowOffset() > 0
                || Iterables.any(subqueries, subquery -> subquery.plan().dependsOnRange());
    }

    /** Whether it may ask shards for several things, one after the other. */
    boolean hasSeveralReads() {
        return !subqueries.isEmpty()
                || parts.size() > 1
                || parts.get(0).reads().size() > 1
                || CallSelect.readsTotalsAndValues(bound());
    }

    /**
     * Announces the reads that a run of it begins with, and those of its subqueries.
     *
     * @param run the one that was made last
     */
    void expectReads(SelectResult run) {
        run.expectReads();
        subqueries.forEach(SubquerySource::expectReads);
    }

    /**
     * @param release gives back the shards; run once
     */
    SelectResult run(QueryContext context, Runnable release) {
        return run(List.of(), false, context, release);
    }

    /**
     * As a subquery.
     *
     * @param around tags that the statement around it groups by: its answer is told apart by them
     *     too
     */
    SelectResult runWithin(List<String> around, QueryContext context) {
        return run(around, true, context, () -> {});
    }

    private SelectResult run(
            List<String> around, boolean within, QueryContext context, Runnable release) {
        BoundSelect grouped = bound().groupedAlsoBy(around);
        boolean ascending = grouped.select().ascending() || within && !grouped.calls().isEmpty();
        boolean copies = target == Target.COPIES;
        QueryContext shared =
                context.dividedBy(copies ? 1 : Math.min(parts.size(), INTERLEAVED_MAX));
        MergedRuns runs =
                copies ? MergedRuns.inTurn(release) : MergedRuns.byName(ascending, release);
        for (Part part : parts) {
            BoundSelect own = part == parts.get(0) ? grouped : part.bound().groupedAlsoBy(around);
            QueryContext checked = SeriesBound.checked(part.reads(), shards, shared);
            // Series that are still to be counted are counted over all measurements together.
            boolean together =
                    target == Target.ONE_THAT_IS_READ || checked.limits().maxSelectSeries() > 0;
            boolean hasGroups = !copies || !SeriesCopy.fits(own, part.reads(), checked);
            List<NarrowParts.Part> narrow =
                    together ? List.of() : NarrowParts.of(part, copies, hasGroups);
            GroupOutputs outputs = GroupOutputs.of(part);
            if (parts.size() == 1 && narrow.isEmpty()) {
                return run(own, part.reads(), outputs, within, checked, release);
            }
            if (narrow.isEmpty()) {
                runs.add(part.reads(), run(own, part.reads(), outputs, within, checked, () -> {}));
            }
            List<String> header = own.header();
            for (NarrowParts.Part some : narrow) {
                BoundSelect fewer = some.bound().groupedAlsoBy(around);
                SelectResult run = run(fewer, some.reads(), outputs, within, checked, () -> {});
                // A null is no field of a point: rows that are written do without.
                boolean written = own.select().into();
                runs.add(
                        some.reads(),
                        written ? run : new WidenedResult(run, header, some.outputs()));
            }
        }
        return runs;
    }

    /** The tags of its groups, and those by which top() and bottom() pick points. */
    private static List<String> distinguishingTags(BoundSelect bound) {
        Set<String> tags = new LinkedHashSet<>(bound.dimensions());
        bound.aggregates().forEach(call -> call.per().forEach(tag -> tags.add(tag.name())));
        return List.copyOf(tags);
    }

    private SelectResult run(
            BoundSelect bound,
            List<MeasurementRead> reads,
            GroupOutputs outputs,
            boolean within,
            QueryContext context,
            Runnable release) {
        boolean keptApart =
                target == Target.COPIES || parts.size() == 1 && parts.get(0).reads().size() == 1;
        if (keptApart && SeriesCopy.fits(bound, reads, context)) {
            return new SeriesCopy(bound, reads, shards, context, release);
        }
        return bound.calls().isEmpty()
                ? new StoredSelect(bound, reads, shards, within, context, release)
                : new CallSelect(bound, reads, outputs, shards, within, context, release);
    }
}
