package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSketch;
import io.annealdb.query.QueryContext;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Exprs;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.ColumnReader;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.Projection;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.plan.Formulas;
import io.annealdb.query.rows.MeasurementRead;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Aggregates of a subquery that shards compute from their stored rows, so that no row travels or is
 * merged by time. For subqueries that have {@link Formulas}, and for one thread.
 */
final class InlinedSubquery {
    /**
     * On one node. So many have points at the same times, which InfluxDB adds in an order of its
     * own, and merging them costs some tens of times their scan.
     */
    private static final int MANY_SERIES = 128;

    private final SubquerySource source;
    private final MeasurementRead outer;
    private final Aggregation what;
    private final ShardTotals shards;
    private final List<Ask> asks = new ArrayList<>();

    private record Ask(MeasurementRead stored, Question.Totals question) {}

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
        // Columns beside a selector show which of equal points the subquery gives first.
        if (!what.beside().isEmpty()) {
            return Optional.empty();
        }
        InlinedSubquery inlined = new InlinedSubquery(SubquerySource.of(read), read, what);
        return inlined.plan(context) ? Optional.of(inlined) : Optional.empty();
    }

    private boolean plan(QueryContext context) {
        if (source.plan().parts().size() > 1
                || !source.tags().containsAll(outer.tagsOfCondition())) {
            return false;
        }
        Map<String, Expr> all = Formulas.of(inner().bound(), inner().schema());
        List<String> names = what.fields();
        if (!all.keySet().containsAll(names) || names.isEmpty()) {
            return false;
        }
        List<Expr> formulas = Each.map(names, all::get);
        boolean aggregatesTag =
                Iterables.any(
                        what.calls(), call -> Formulas.isTag(all.get(call.argument().name())));
        List<ColumnReader.Wanted> inputs = aggregatesTag ? allInputs() : inputs(formulas);
        CompiledSelect select = inner().bound().select();
        SelectRun.refuseTooManyBuckets(select, context);
        for (MeasurementRead stored : storedReads(inputs, context)) {
            Projection rows =
                    new Projection(
                            names,
                            formulas,
                            inputs,
                            stored.rowFilter(),
                            select.minTime(),
                            select.maxTime());
            asks.add(
                    new Ask(
                            stored,
                            new Question.Totals(
                                    new SeriesPredicate.All(
                                            List.of(stored.series(), outer.seriesOfCondition())),
                                    what.over(rows))));
        }
        return Iterables.all(
                        asks, ask -> ask.stored.rereadable() && ask.question.what().canBeSent())
                && source.passesSeriesLimit();
    }

    private SelectPlan.Part inner() {
        return source.plan().parts().get(0);
    }

    /** Whether results are those of the rows in order of time. */
    boolean keepsLastDigits() {
        return !what.roundsByOrder()
                || asks.size() == 1
                        && source.hasExactSums(asks.get(0).stored, asks.get(0).question);
    }

    /**
     * Whether the last digits are not worth a merge of the rows by time: there are more than a
     * short read brings, of many series. If not, the rows are to be scanned next.
     */
    boolean hasTooManyRows() {
        boolean many =
                !source.fetchesAllRows(outer.series()) && Iterables.any(asks, this::hasManySeries);
        if (many) {
            source.abandonScan();
        }
        return many;
    }

    private boolean hasManySeries(Ask ask) {
        List<SeriesSketch> byNode = new ArrayList<>();
        source.plan()
                .shards()
                .askMerged(
                        Each.map(ask.stored.sources(), ShardSource.class::cast),
                        new Question.SeriesCount(ask.question.series(), true),
                        byNode::add);
        return Iterables.any(byNode, count -> count.estimate() >= MANY_SERIES);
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
        asks.forEach(
                ask ->
                        shards.expect(
                                ShardSequence.of(what, ask.stored, single, nothing), ask.question));
    }

    /**
     * @param single the reads of the outer statement before they were put together
     */
    void merge(List<MeasurementRead> single, GroupTotals out) {
        asks.forEach(
                ask ->
                        shards.merge(
                                ShardSequence.of(what, ask.stored, single, out),
                                ask.question,
                                out));
    }
}
