package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryResult;
import io.annealdb.query.RunSink;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.ast.Source;
import io.annealdb.query.exec.Assumptions;
import io.annealdb.query.exec.FieldChoice;
import io.annealdb.query.exec.Inquiry;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.OutdatedPlanException;
import io.annealdb.query.exec.PointBudget;
import io.annealdb.query.exec.ReadBudget;
import io.annealdb.query.exec.ReadsAhead;
import io.annealdb.query.exec.ShardCatalog;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.plan.Schema;
import io.annealdb.query.plan.SelectCompiler;
import io.annealdb.query.plan.SourceTags;
import io.annealdb.query.regex.GoRegex;
import io.annealdb.query.rows.FoundMeasurement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * From a statement to a {@link SelectRun}: compiles it, plans its subqueries, opens shards, learns
 * the schema of all, binds. For one statement.
 */
public final class SelectStart {
    private final ShardCatalog catalog;
    private final Assumptions assumptions;
    private final ReadsAhead reads;
    private final QueryContext context;
    private final PointBudget budget;
    private final List<OpenShards> opened = new ArrayList<>();

    /** What the client is notified of, once the plan is known to stand. */
    private final List<String> notes = new ArrayList<>();

    /** The measurement that the statement writes into; empty without INTO, and for :MEASUREMENT. */
    private String target = "";

    /** Null before it is planned. */
    private SelectResult run;

    public SelectStart(ShardCatalog catalog, Assumptions assumptions, QueryContext context) {
        this(catalog, assumptions, new ReadBudget(context.room()), context);
    }

    /**
     * @param readBudget statements that are begun together share one
     */
    public SelectStart(
            ShardCatalog catalog,
            Assumptions assumptions,
            ReadBudget readBudget,
            QueryContext context) {
        this.reads = new ReadsAhead(assumptions, readBudget);
        this.catalog = catalog;
        this.assumptions = assumptions;
        this.context = context;
        this.budget = new PointBudget(context.limits().maxSelectPoint());
    }

    /**
     * Reads ahead if names were assumed, which are checked that way.
     *
     * @throws QueryException with InfluxDB's text
     * @throws OutdatedPlanException if what was assumed does not hold
     */
    public QueryResult begin(SelectStatement statement) {
        try {
            return confirmed(() -> readAhead(statement));
        } catch (RuntimeException e) {
            abandon();
            throw e;
        }
    }

    private QueryResult readAhead(SelectStatement statement) {
        prepareRun(statement, false);
        if (assumptions.anyUnchecked()) {
            run.readAhead();
        }
        if (assumptions.anyUnchecked()) {
            run.hasNext(); // batches and subqueries are read only for the first row
        }
        return run;
    }

    private <T> T confirmed(Supplier<T> start) {
        T started;
        try {
            started = start.get();
        } catch (QueryException e) {
            confirm(); // with other names the statement may be right
            throw e;
        }
        confirm();
        return started;
    }

    /**
     * In place of {@link #begin}: reads all that a {@link SeriesScan} gives.
     *
     * @throws OutdatedPlanException before the first run, if what was assumed does not hold
     */
    public void scan(SelectStatement statement, RunSink runs) {
        try {
            confirmed(() -> new SeriesScan(plan(statement), context)).forEach(runs);
        } finally {
            release();
        }
    }

    /**
     * In place of {@link #begin}, for a statement whose first round trip is shared with others.
     * {@link #answered} or {@link #abandon} is to follow, also if it throws.
     *
     * @param statements how many they are
     * @return what is to be asked
     * @throws QueryException that may be due to what is assumed
     */
    public List<Inquiry<?>> beginWithOthers(SelectStatement statement, int statements) {
        prepareRun(statement, true);
        return reads.firstInquiries(statements);
    }

    /**
     * Once shards have answered those inquiries.
     *
     * @throws OutdatedPlanException if what was assumed does not hold
     */
    public QueryResult answered() {
        assumptions.verify();
        confirm();
        return run;
    }

    /** Gives back all that it holds; in place of closing its result. */
    public void abandon() {
        if (run != null) {
            run.close();
        }
        release();
    }

    private void prepareRun(SelectStatement statement, boolean withOthers) {
        target = statement.into() == null ? "" : statement.into().name();
        SelectPlan plan = plan(statement);
        run = plan.run(context, this::release);
        if ((withOthers || plan.hasSeveralReads())
                && Iterables.any(opened, OpenShards::anyElsewhere)) {
            plan.expectReads(run);
        }
    }

    private void confirm() {
        context.checkCancelled();
        assumptions.confirm();
        notes.forEach(context::note);
    }

    /** What {@link #begin} would read, line by line in InfluxDB's words; reads no rows. */
    public List<String> explain(SelectStatement statement) {
        try {
            SelectPlan plan = plan(statement);
            confirm();
            return PlanText.of(plan);
        } finally {
            release();
        }
    }

    private void requireDatabases(SelectStatement statement) {
        for (Source source : statement.sources()) {
            if (source instanceof Source.Measurement measurement) {
                context.databaseOr(measurement.database());
            } else {
                requireDatabases(((Source.Subquery) source).select());
            }
        }
    }

    private void release() {
        reads.close();
        opened.forEach(OpenShards::close);
        opened.clear();
    }

    private SelectPlan plan(SelectStatement statement) {
        CompiledSelect select = SelectCompiler.compile(statement, context.now());
        requireDatabases(statement);
        SelectPlan plan = plan(statement, select, select, new NamedFields(statement));
        plan.prepareSubqueries(List.of());
        return plan;
    }

    /**
     * @param outermost the statement itself, unless it is a subquery
     */
    private SelectPlan plan(
            SelectStatement statement,
            CompiledSelect select,
            CompiledSelect outermost,
            NamedFields named) {
        List<FoundMeasurement> found = new ArrayList<>();
        List<SubquerySource> subqueries = new ArrayList<>();
        OpenShards shards = open(select);
        FieldChoice choice = named.choiceOf(statement);
        boolean noTime = select.minTime() > select.maxTime();
        SortedSet<String> tags =
                !noTime && asksTagsWithFields(statement, select, shards) ? new TreeSet<>() : null;
        Optional<ListedMeasurements> listed =
                noTime || statement.sources().size() == 1
                        ? Optional.empty()
                        : Optional.of(
                                new ListedMeasurements(
                                        statement.sources(), choice, shards, context));
        for (Source source : statement.sources()) {
            if (source instanceof Source.Measurement measurement) {
                if (listed.isPresent() && measurement.name() != null) {
                    listed.get().of(measurement).ifPresent(found::add);
                } else {
                    List<ShardSource> held = noTime ? List.of() : shards.of(measurement);
                    found.addAll(stored(measurement, choice, held, shards, tags));
                }
            } else {
                SelectStatement inner = ((Source.Subquery) source).select();
                SelectPlan plan =
                        plan(
                                inner,
                                SelectCompiler.compileWithin(
                                        inner, context.now(), select, outermost),
                                outermost,
                                named);
                SubquerySource subquery = new SubquerySource(plan, context);
                subqueries.add(subquery);
                found.addAll(subquery.found());
            }
        }
        Map<String, FieldType> fields = TypeParts.types(found);
        boolean copies = select.into() && statement.into().name().isEmpty();
        Schema schema =
                new Schema(
                        fields,
                        () ->
                                tags == null
                                        ? FoundMeasurement.tags(found, shards, copies)
                                        : new SourceTags(tags),
                        !subqueries.isEmpty(),
                        SubquerySource.columns(subqueries, found));
        return new SelectPlan(
                new TypedParts(select, schema, select != outermost, copies, budget)
                        .of(found, context, notes::add),
                subqueries,
                shards,
                copies ? SelectPlan.Target.COPIES : targetAmong(found));
    }

    private SelectPlan.Target targetAmong(List<FoundMeasurement> found) {
        return Iterables.any(found, each -> each.name().equals(target))
                ? SelectPlan.Target.ONE_THAT_IS_READ
                : SelectPlan.Target.ONE;
    }

    /**
     * Whether a statement needs the names of all tags of one measurement, for a {@code *} or a
     * regular expression, and each shard is asked for them together with its fields. Totals do not
     * say whether tags have changed.
     */
    private boolean asksTagsWithFields(
            SelectStatement statement, CompiledSelect select, OpenShards shards) {
        return !(assumptions.areAllowed() && select.aggregates())
                && statement.sources().size() == 1
                && statement.sources().get(0) instanceof Source.Measurement measurement
                && measurement.name() != null
                && (Iterables.any(select.dimensions(), SelectStart::isPattern)
                        || Iterables.any(select.fields(), field -> isPattern(field.expression())))
                && !new SingleMeasurement(shards, shards.of(measurement), measurement.name())
                        .mergesTags();
    }

    private static boolean isPattern(Expr expr) {
        return expr instanceof Expr.Wildcard || expr instanceof Expr.Regex;
    }

    /** The shards of the time that a statement reads, each opened when it is first asked for. */
    private OpenShards open(CompiledSelect select) {
        OpenShards shards =
                new OpenShards(
                        catalog,
                        reads,
                        budget,
                        context,
                        select.minTime(select.lookback()),
                        select.maxTime(select.lookback()));
        opened.add(shards);
        return shards;
    }

    /**
     * @param tags takes those of the measurement; null if they are not needed, or asked for later
     */
    private List<FoundMeasurement> stored(
            Source.Measurement source,
            FieldChoice choice,
            List<ShardSource> shards,
            OpenShards open,
            SortedSet<String> tags) {
        if (source.name() == null) {
            SeriesPredicate matching =
                    new SeriesPredicate.MeasurementMatches(GoRegex.compile(source.regex()));
            return new MatchingMeasurements(open, shards, matching, choice).find(context);
        }
        return new SingleMeasurement(open, shards, source.name())
                .find(choice, tags)
                .map(List::of)
                .orElse(List.of());
    }
}
