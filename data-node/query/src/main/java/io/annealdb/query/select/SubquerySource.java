package io.annealdb.query.select;

import com.google.common.base.Suppliers;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesMatcher;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryResult;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.PointBudget;
import io.annealdb.query.exec.ReadsAhead;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.ColumnArithmetic;
import io.annealdb.query.plan.Pushdown;
import io.annealdb.query.plan.SubqueryColumns;
import io.annealdb.query.rows.BufferedAnswer;
import io.annealdb.query.rows.FoundMeasurement;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.PickedRuns;
import io.annealdb.query.rows.SeriesBound;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The answer to a subquery as series: its columns are their fields, the tags it is grouped by their
 * tags. One time may come several times in a series. A statement that scans it once has it computed
 * on the way; one that asks for its series first has its rows buffered.
 */
final class SubquerySource implements SeriesSource {

    private final Map<String, List<FieldType>> outputTypes;
    private final Map<SeriesPredicate, Boolean> exactSums = new HashMap<>();
    private QueryContext context;
    private SelectPlan plan;
    private List<String> around = List.of();
    private Optional<SubquerySlice> slice = Optional.empty();
    private final Supplier<Optional<SubquerySlice.Attempt>> firstAttempt =
            Suppliers.memoize(() -> attempt(0));

    /** Under a slice it may be missing the groups after that. */
    private BufferedAnswer kept;

    private boolean inlined;

    SubquerySource(SelectPlan plan, QueryContext context) {
        this.plan = plan;
        this.outputTypes = plan.outputTypes();
        this.context = context;
    }

    /** The source of a read that is {@link MeasurementRead#ofSubquery}. */
    static SubquerySource of(MeasurementRead read) {
        return (SubquerySource) read.sources().get(0);
    }

    /**
     * Whether the rows of a time depend on where the range begins, as a cut bucket, a running sum
     * or a LIMIT do.
     */
    static boolean dependsOnRange(MeasurementRead read) {
        return read.ofSubquery() && of(read).plan.dependsOnRange();
    }

    SelectPlan plan() {
        return plan;
    }

    /** Another one, prepared for the same statement. */
    SubquerySource with(SelectPlan prepared) {
        SubquerySource other = new SubquerySource(prepared, context);
        other.around = around;
        other.slice = slice;
        return other;
    }

    boolean has(String measurement) {
        return outputTypes.containsKey(measurement);
    }

    /**
     * Fits it to the statement around it, before anything is read.
     *
     * @param outer with all tags that it is grouped by
     * @param tags that this groups by, and by which its top() and bottom() tell points apart
     */
    void prepareFor(SelectPlan.Part outer, List<String> tags) {
        around = List.copyOf(tags);
        slice = SubquerySlice.of(outer, context);
        plan = plan.with(Each.map(plan.parts(), part -> narrowed(part, outer)));
        plan.prepareSubqueries(around);
    }

    private SelectPlan.Part narrowed(SelectPlan.Part part, SelectPlan.Part outer) {
        return part.with(
                Pushdown.of(
                        outer.bound().select(),
                        outer.schema().fields(),
                        part.bound().groupedAlsoBy(around),
                        part.schema()));
    }

    /** The tags that its series have. */
    List<String> tags() {
        return plan.bound().groupedAlsoBy(around).dimensions();
    }

    /**
     * Holds a subquery of one part to {@code max-select-series} without running it.
     *
     * @return false if its series have to be listed for that
     */
    boolean passesSeriesLimit() {
        context = SeriesBound.checked(plan.parts().get(0).reads(), plan.shards(), context);
        return context.limits().maxSelectSeries() == 0;
    }

    /** As {@link ExactSums#hold}; shards are asked once, however often it is run. */
    boolean hasExactSums(MeasurementRead stored, TotalsQuestion question) {
        return exactSums.computeIfAbsent(
                question.series(),
                series ->
                        ExactSums.hold(
                                plan.shards(),
                                Each.map(stored.sources(), ShardSource.class::cast),
                                question));
    }

    /** Makes the short reads that a scan of some series begins with. */
    ReadsAhead.Probe probe(SeriesPredicate series) {
        return plan.shards()
                .probe(() -> {
                    try (SelectResult run = run(series)) {
                        run.expectReads();
                    }
                });
    }

    /** Whether it has run, and its rows are buffered. */
    boolean hasRun() {
        return kept != null;
    }

    /** Shards will aggregate its rows, so no read of these is to be announced. */
    void markInlined() {
        inlined = true;
    }

    /** As {@link SelectPlan#expectReads}; not where series are counted before anything is read. */
    void expectReads() {
        if (inlined || context.limits().maxSelectSeries() > 0) {
            return;
        }
        try (SelectResult run = firstPlan().runWithin(around, context)) {
            firstPlan().expectReads(run);
        } catch (QueryException again) {
            // It fails the same way when it is read, after what comes before it.
        }
    }

    private SelectPlan firstPlan() {
        return firstAttempt.get().map(SubquerySlice.Attempt::plan).orElse(plan);
    }

    /** What the statement around it finds in it. */
    List<FoundMeasurement> found() {
        return Each.map(outputTypes.keySet(), this::found);
    }

    private FoundMeasurement found(String name) {
        return new FoundMeasurement(
                name,
                List.of(this),
                types(outputTypes.get(name)),
                Set.of(),
                Set.of(),
                ownTags(),
                null);
    }

    /**
     * @param found all that the statement around them reads
     */
    static SubqueryColumns columns(List<SubquerySource> subqueries, List<FoundMeasurement> found) {
        if (subqueries.isEmpty()) {
            return SubqueryColumns.NONE;
        }
        Set<String> shownTags = new HashSet<>();
        Set<String> empty = new HashSet<>();
        Set<String> implied = new HashSet<>();
        Set<String> named = new HashSet<>();
        for (SubquerySource subquery : subqueries) {
            BoundSelect bound = subquery.plan.bound();
            Set<String> ofTop = bound.impliedColumns();
            shownTags.addAll(bound.shownTags());
            empty.addAll(subquery.emptyColumns());
            implied.addAll(ofTop);
            bound.namesAround().stream().filter(name -> !ofTop.contains(name)).forEach(named::add);
        }
        for (FoundMeasurement measurement : found) {
            empty.removeAll(measurement.fields().keySet());
            if (measurement.shards() != null) {
                named.addAll(measurement.fields().keySet());
            }
        }
        implied.removeAll(named);
        return new SubqueryColumns(shownTags, empty, implied);
    }

    /** Its columns that no shard has a value for. */
    private Set<String> emptyColumns() {
        Set<String> names = new HashSet<>(plan.bound().namesAround());
        plan.parts().forEach(part -> names.removeAll(types(part.bound().outputTypes()).keySet()));
        return names;
    }

    private Set<String> ownTags() {
        return Set.copyOf(plan.bound().dimensions());
    }

    /** By name, of the columns that have one. */
    private Map<String, FieldType> types(List<FieldType> columns) {
        List<String> names = plan.bound().namesAround();
        Map<String, FieldType> types = new TreeMap<>();
        for (int i = 0; i < names.size(); i++) {
            if (columns.get(i) != null) {
                types.putIfAbsent(names.get(i), columns.get(i));
            }
        }
        return types;
    }

    /** In the order of the answer. */
    @Override
    public List<SeriesKey> series(SeriesPredicate predicate) {
        return series(predicate, context);
    }

    @Override
    public List<SeriesKey> series(SeriesPredicate predicate, QueryContext held) {
        if (kept == null) {
            kept = bufferedSlice(held).orElseGet(() -> buffered(plan, held));
            held.room().onClose(() -> kept = null);
        }
        return kept.series(predicate);
    }

    /** Empty unless a part of the stored series gives all groups of the slice. */
    private Optional<BufferedAnswer> bufferedSlice(QueryContext held) {
        PointBudget budget = plan.shards().budget();
        long counted = budget.mark();
        Optional<SubquerySlice.Attempt> next = firstAttempt.get();
        for (int failed = 1; next.isPresent(); next = attempt(failed++)) {
            QueryContext part = held.part();
            held.room().onClose(part.room()::close);
            BufferedAnswer answer = buffered(next.get().plan(), part);
            if (slice.orElseThrow().isComplete(next.get(), answer)) {
                return Optional.of(answer);
            }
            part.room().close();
            budget.rewind(counted);
        }
        return Optional.empty();
    }

    private Optional<SubquerySlice.Attempt> attempt(int number) {
        return slice.flatMap(some -> some.attempt(number, plan, context));
    }

    private BufferedAnswer buffered(SelectPlan some, QueryContext held) {
        try (QueryResult answer = some.runWithin(around, held.withLimits(context.limits()))) {
            return new BufferedAnswer(new AnswerColumns(answer, outputTypes::get), held);
        }
    }

    /** The range is not looked at: it went into the subquery's own when that was compiled. */
    @Override
    public Iterator<SeriesColumns> scan(ShardContent.Scan scan) {
        List<String> fields = scan.fields();
        int[] places = fields.stream().mapToInt(plan.bound().namesAround()::indexOf).toArray();
        if (kept != null) {
            return new PickedRuns(kept.runs(scan.series()), run -> columns(run, fields, places));
        }
        Predicate<SeriesKey> wanted = SeriesMatcher.of(scan.series());
        return new PickedRuns(
                new AnswerColumns(run(scan.series()), outputTypes::get),
                run -> wanted.test(run.series()) ? columns(run, fields, places) : null);
    }

    private static SeriesColumns columns(SeriesColumns run, List<String> fields, int[] places) {
        Column[] columns = new Column[places.length];
        for (int i = 0; i < places.length; i++) {
            columns[i] =
                    places[i] < 0
                            ? ColumnArithmetic.repeated(run.series().tag(fields.get(i)), run.size())
                            : run.columns()[places[i]];
        }
        return new SeriesColumns(run.series(), run.times(), columns);
    }

    private SelectResult run(SeriesPredicate series) {
        return series.onlyMeasurements().map(plan::of).orElse(plan).runWithin(around, context);
    }
}
