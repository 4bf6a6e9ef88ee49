package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.QueryContext;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Exprs;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.ColumnReader;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.Projection;
import io.annealdb.query.exec.ReadsAhead;
import io.annealdb.query.exec.SeriesCalls;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.plan.Formulas;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.SingleSeriesGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Aggregates of a subquery that shards compute from their stored rows, so that neither its rows nor
 * its groups travel. For subqueries that have {@link Formulas}, and for one thread.
 */
final class InlinedSubquery {
    private final SubquerySource source;
    private final MeasurementRead outer;
    private final Aggregation what;
    private final ShardTotals shards;
    private final List<Ask> asks = new ArrayList<>();

    private record Ask(MeasurementRead stored, TotalsQuestion question) {
        List<ShardSource> shards() {
            return Each.map(stored.sources(), ShardSource.class::cast);
        }
    }

    private InlinedSubquery(SubquerySource source, MeasurementRead outer, Aggregation what) {
        this.source = source;
        this.outer = outer;
        this.what = what;
        this.shards = new ShardTotals(source.plan().shards());
    }

    /**
     * Empty if shards cannot compute that.
     *
     * @param read of a subquery
     * @param what with the filter of that read
     */
    static Optional<InlinedSubquery> of(
            MeasurementRead read, Aggregation what, QueryContext context) {
        // Other columns show which of equal points the subquery gives first.
        if (!Iterables.all(what.beside(), column -> tellsPointsApart(column, what))) {
            return Optional.empty();
        }
        InlinedSubquery inlined = new InlinedSubquery(SubquerySource.of(read), read, what);
        return inlined.plan(context) ? Optional.of(inlined) : Optional.empty();
    }

    private static boolean tellsPointsApart(ColumnRef column, Aggregation what) {
        return column.tag() && !column.field() && what.calls().get(0).per().contains(column);
    }

    private boolean plan(QueryContext context) {
        if (source.plan().parts().size() > 1
                || !source.tags().containsAll(outer.tagsOfCondition())) {
            return false;
        }
        Map<String, Expr> all =
                hasCalls()
                        ? Formulas.ofCalls(inner().bound(), inner().schema())
                        : Formulas.of(inner().bound(), inner().schema());
        List<String> names = what.fields();
        if (!all.keySet().containsAll(names) || names.isEmpty()) {
            return false;
        }
        List<Expr> formulas = Each.map(names, all::get);
        SelectRun.refuseTooManyBuckets(inner().bound().select(), context);
        if (hasCalls()) {
            planCalls(names, formulas, context);
        } else {
            boolean aggregatesTag =
                    Iterables.any(
                            what.calls(), call -> Formulas.isTag(all.get(call.argument().name())));
            planRows(names, formulas, aggregatesTag ? allInputs() : inputs(formulas), context);
        }
        return Iterables.all(
                        asks, ask -> ask.stored.rereadable() && ask.question.what().canBeSent())
                && (!hasCalls() || asks.size() == 1 && hasResultsWithinShards(asks.get(0)))
                && source.passesSeriesLimit();
    }

    private void planRows(
            List<String> names,
            List<Expr> formulas,
            List<ColumnReader.Wanted> inputs,
            QueryContext context) {
        CompiledSelect select = inner().bound().select();
        for (MeasurementRead stored : storedReads(inputs, context)) {
            ask(
                    stored,
                    new Projection(
                            names,
                            formulas,
                            inputs,
                            stored.rowFilter(),
                            select.minTime(),
                            select.maxTime(),
                            Optional.empty()));
        }
    }

    private void planCalls(List<String> names, List<Expr> formulas, QueryContext context) {
        BoundSelect bound = inner().bound();
        List<ColumnReader.Wanted> inputs =
                Each.map(bound.calls(), call -> ColumnReader.Wanted.of(call.column()));
        for (MeasurementRead stored : storedReads(inputs, context)) {
            SeriesCalls calls =
                    new SeriesCalls(bound.calls(), bound.select().times(), stored.rowFilter());
            ask(stored, Projection.over(calls, names, formulas));
        }
    }

    private void ask(MeasurementRead stored, Projection rows) {
        SeriesPredicate series =
                new SeriesPredicate.All(List.of(stored.series(), outer.seriesOfCondition()));
        asks.add(new Ask(stored, new TotalsQuestion(series, what.over(rows))));
    }

    /** A series is in one shard of each shard group. */
    private static boolean hasResultsWithinShards(Ask ask) {
        SeriesCalls calls = ask.question.what().innerCalls().orElseThrow();
        return calls.hasRates()
                ? ExactSums.shardGroups(ask.shards()).size() == 1
                : ExactSums.hasBucketsWithinShardGroups(ask.shards(), calls.times());
    }

    private SelectPlan.Part inner() {
        return source.plan().parts().get(0);
    }

    /** Whether shards are to be asked however few the rows are: the answer is the same. */
    boolean isAlwaysBetter() {
        return !hasCalls()
                && (!what.roundsByOrder()
                        || asks.size() == 1
                                && source.hasExactSums(asks.get(0).stored, asks.get(0).question));
    }

    private boolean hasCalls() {
        return !inner().bound().calls().isEmpty();
    }

    /**
     * Whether shards are to be asked since there is more than short reads bring; if not, these
     * serve the scan that follows. The last digits of a sum of floats are given up for many series
     * alone.
     */
    boolean isBetterForItsSize(QueryContext context) {
        if (source.hasRun()) {
            return false;
        }
        ReadsAhead.Probe probe = source.probe(outer.series());
        boolean better =
                !probe.complete()
                        && Iterables.any(asks, this::mayGiveUpDigits)
                        && (!hasCalls() || groupsEachSeries(asks.get(0), context));
        if (better) {
            probe.discard().run();
        }
        return better;
    }

    private boolean groupsEachSeries(Ask ask, QueryContext context) {
        if (Iterables.any(inner().bound().select().dimensions(), Expr.Wildcard.class::isInstance)) {
            return true;
        }
        SingleSeriesGroups groups =
                new SingleSeriesGroups(ask.stored, source.tags(), source.plan().shards());
        return groups.haveAllTags()
                || ExactSums.shardGroups(ask.shards()).size() == 1 && groups.areListed(context);
    }

    private boolean mayGiveUpDigits(Ask ask) {
        return !ask.question.what().anyRoundsByOrder()
                || ExactSums.hasManySeries(
                        source.plan().shards(), ask.shards(), ask.question.series());
    }

    /** A tag is shown in each row that has any of these. */
    private List<ColumnReader.Wanted> allInputs() {
        return Each.map(
                Each.filter(inner().bound().columns(), ColumnRef::field), ColumnReader.Wanted::of);
    }

    private static List<ColumnReader.Wanted> inputs(List<Expr> formulas) {
        return formulas.stream()
                .filter(formula -> !Formulas.isTag(formula))
                .flatMap(formula -> Exprs.references(formula).stream())
                .map(Projection::input)
                .distinct()
                .toList();
    }

    private List<MeasurementRead> storedReads(
            List<ColumnReader.Wanted> inputs, QueryContext context) {
        List<MeasurementRead> named =
                Each.filter(
                        inner().reads(), read -> outer.measurements().contains(read.measurement()));
        return MeasurementRead.together(
                Each.filter(
                        MeasurementRead.each(named, read -> read.wanting(inputs), context),
                        MeasurementRead::hasAny));
    }

    /** Announces a call of {@link #merge}. */
    void expect(List<MeasurementRead> single, GroupTotals nothing) {
        source.markInlined();
        asks.forEach(ask ->
                shards.expect(ShardSequence.of(what, ask.stored, single, nothing), ask.question));
    }

    /**
     * @param single the reads of the outer statement before they were put together
     */
    void merge(List<MeasurementRead> single, GroupTotals out) {
        for (Ask ask : asks) {
            // The result of a call may stand at a time before its shard's.
            ShardSequence sequence =
                    hasCalls()
                            ? ShardSequence.all(ask.stored.sources())
                            : ShardSequence.of(what, ask.stored, single, out);
            shards.merge(sequence, ask.question, out);
        }
    }
}
