package io.annealdb.query.select;

import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.Holding;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.SeriesBlock;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.ColumnReader;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.Question;
import io.annealdb.query.partial.PartialAggregate;
import io.annealdb.query.partial.PickedRow;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.Pushdown;
import io.annealdb.query.rows.GroupChoice;
import io.annealdb.query.rows.GroupHeads;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.RowFetch;
import io.annealdb.query.rows.SeriesGroups;
import io.annealdb.query.rows.SortedGroups;
import io.annealdb.query.rows.SourceScans;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** A SELECT of aggregates, selectors and transformations. */
final class CallSelect extends SelectRun {
    /** More groups are not read one by one: each asks all shards several times. */
    private static final int CUT_MAX = 1_000;

    private final List<MeasurementRead> reads;
    private final List<CallSpec.Aggregate> kept;
    private final OpenShards shards;
    private final ShardTotals asked;
    private final boolean within;
    private final List<String> tags; // that groups are told apart by, sorted
    private final Supplier<Optional<NumericSelect>> numeric;
    private BoundSelect bound;

    private GroupTotals totals; // null without aggregates, and where they are read in parts
    private Map<GroupKey, PartialAggregate.Result>
            percentiles; // where two passes have found them; else null
    private GroupValues stored; // where values are needed as they are stored; else null
    private GroupUnion union; // where one scan has read them beside totals; else null
    private List<MeasurementRead> fetched; // of those values, where one scan reads them; else null

    /**
     * @param shards in which the reads are, those of subqueries aside
     * @param within whether it is a subquery: then groups are in order of their tags also where
     *     time descends
     * @param release gives back the shards; run once
     */
    CallSelect(
            BoundSelect bound,
            List<MeasurementRead> reads,
            OpenShards shards,
            boolean within,
            QueryContext context,
            Runnable release) {
        super(bound, context, release);
        this.bound = bound;
        this.shards = shards;
        this.asked = new ShardTotals(shards);
        this.within = within;
        this.kept = KeptCalls.of(bound);
        this.numeric = Suppliers.memoize(() -> NumericSelect.of(bound));
        this.tags = SeriesGroups.sortedDimensions(bound);
        List<ColumnReader.Wanted> wanted = new ArrayList<>();
        for (CallSpec.Aggregate call : kept) {
            wanted.add(ColumnReader.Wanted.of(call.argument()));
        }
        for (ColumnRef column : bound.columns()) {
            if (column.field()) {
                wanted.add(ColumnReader.Wanted.of(column));
            }
        }
        this.reads = MeasurementRead.each(reads, read -> read.wanting(wanted), context);
    }

    /** Whether a statement reads its rows twice: for aggregates, and as they are stored. */
    static boolean readsTotalsAndValues(BoundSelect bound) {
        return !bound.aggregates().isEmpty()
                && Iterables.any(bound.calls(), CallSelect::readsStored);
    }

    @Override
    public void expectReads() {
        if (limitsSeries()) {
            return;
        }
        if (mayBeNarrowed() && !bound.select().lowerBound()) {
            return; // it depends on where the values begin
        }
        RowFetch fetch = new RowFetch(shards, context);
        if (Iterables.any(bound.calls(), CallSelect::readsStored)) {
            Optional<List<MeasurementRead>> scanned = GroupValues.oneScan(bound, reads);
            if (scanned.isEmpty() || !prefersOneScan()) {
                return;
            }
            fetch.expect(scanned.get(), Long.MAX_VALUE);
        }
        if (bound.aggregates().isEmpty()) {
            return;
        }
        Aggregation what = whatIsAsked(narrowed());
        GroupTotals nothing = new GroupTotals(what, Holding.UNBOUNDED);
        for (MeasurementRead read : withValues()) {
            ShardSequence sequence = ShardSequence.of(what, read, reads, nothing);
            if (isComputedThere(read, what)) {
                asked.expect(sequence, new Question.Totals(read.series(), sent(what, read)));
            } else if (read.ofSubquery()) {
                inlined(read, what).ifPresent(subquery -> subquery.expect(reads, nothing));
            } else {
                fetch.expect(List.of(read.from(sequence.sources())), Long.MAX_VALUE);
            }
        }
    }

    @Override
    protected Iterator<GroupKey> begin() {
        GroupChoice choice = choose(reads, shards);
        if (choice.listed().isPresent()) {
            return ofListed(choice.listed().get(), choice);
        }
        return Iterables.any(bound.calls(), CallSelect::readsStored)
                ? ofStoredValues(choice)
                : choice.filter(ofAggregates());
    }

    /** The groups of transformations: by one scan, unless they are few and have many values. */
    private Iterator<GroupKey> ofStoredValues(GroupChoice choice) {
        Optional<List<MeasurementRead>> scanned = GroupValues.oneScan(bound, reads);
        if (scanned.isEmpty()) {
            return ofListed(listGroups(context), choice);
        }
        if (prefersOneScan()) {
            fetched = new RowFetch(shards, context).of(scanned.get(), Long.MAX_VALUE);
            Optional<SortedGroups> all = scan(fetched, choice).read();
            if (all.isPresent()) {
                totals = bound.aggregates().isEmpty() ? null : aggregated(null);
                return ofScanned(all.get(), choice);
            }
        }
        Optional<SeriesGroups> few = SeriesGroups.ifFew(this::listGroups, bound, context);
        if (few.isPresent()) {
            return ofListed(few.get(), choice);
        }
        totals = bound.aggregates().isEmpty() ? null : aggregated(null);
        return ofScanned(scan(fetched == null ? scanned.get() : fetched, choice).readAll(), choice);
    }

    /** The groups that one scan has read, and those that have totals alone. */
    private Iterator<GroupKey> ofScanned(SortedGroups all, GroupChoice choice) {
        stored = GroupValues.of(bound, all);
        if (totals == null) {
            return all;
        }
        union = new GroupUnion(all, choice.filter(totals.keys()), groupsAscend());
        return union;
    }

    /** Whether one scan is tried before groups are listed: no subquery is run twice for it. */
    private boolean prefersOneScan() {
        return Iterables.all(reads, MeasurementRead::rereadable)
                || bound.aggregates().isEmpty()
                        && Iterables.all(reads, MeasurementRead::ofSubquery);
    }

    private GroupHeads scan(List<MeasurementRead> some, GroupChoice choice) {
        return GroupValues.scan(bound, some, choice, groupsAscend(), context);
    }

    /** Groups that are read one by one, as far as their stored values are needed. */
    private Iterator<GroupKey> ofListed(SeriesGroups all, GroupChoice choice) {
        List<GroupKey> inOrder = all.inOrder(groupsAscend());
        if (Iterables.any(bound.calls(), CallSelect::readsStored)) {
            stored = GroupValues.of(bound, all, inOrder, context);
        }
        totals = bound.aggregates().isEmpty() ? null : aggregated(all);
        return choice.filter(inOrder.iterator());
    }

    /** The groups that have rows, where no call needs stored values. */
    private Iterator<GroupKey> ofAggregates() {
        if (bound.calls().size() == 1 && PercentileSearch.fits(whatIsAsked(), reads)) {
            return ofPercentile();
        }
        BoundSelect whole = bound;
        bound = narrowed();
        if (bound == whole && reads.size() == 1 && isCut(reads.get(0))) {
            return wholeOrCut();
        }
        totals = aggregated(null);
        if (bound != whole && !totals.hasAllResults()) {
            bound = whole;
            totals.close();
            totals = aggregated(null);
        }
        return totals.keys();
    }

    private Iterator<GroupKey> ofPercentile() {
        PercentileSearch search =
                new PercentileSearch(
                        whatIsAsked(),
                        PickedRow.of(bound),
                        groupsAscend(),
                        withValues(),
                        shards,
                        context);
        totals = search.inOnePass().orElse(null);
        if (totals == null) {
            percentiles = search.inTwoPasses().orElse(null);
            if (percentiles != null) {
                return percentiles.keySet().iterator();
            }
            totals = aggregated(null);
        }
        return totals.keys();
    }

    private SeriesGroups listGroups(QueryContext held) {
        boolean once = bound.calls().size() == 1 && readsStored(bound.calls().get(0));
        // Several calls may take two passes.
        List<MeasurementRead> read =
                once && fetched != null ? fetched : MeasurementRead.together(reads);
        return once
                ? SeriesGroups.readOnce(read, bound, shards, held)
                : new SeriesGroups(read, bound, shards, held);
    }

    /** Reads all groups at once; if one of them is too large for that, each by itself. */
    private Iterator<GroupKey> wholeOrCut() {
        if (bound.dimensions().isEmpty()) {
            TimeParts parts = partsOf(reads.get(0).series(), context);
            totals = parts.whole();
            return totals == null ? parts.keys() : totals.keys();
        }
        try {
            totals = aggregated(null);
            return totals.keys();
        } catch (QueryException e) {
            if (!e.isTooCostly()) {
                throw e;
            }
            SeriesGroups all = new SeriesGroups(reads, bound, shards, context);
            if (all.keys().size() > CUT_MAX) {
                throw e;
            }
            return all.inOrder(groupsAscend()).iterator();
        }
    }

    private TimeParts partsOf(SeriesPredicate series, QueryContext held) {
        return new TimeParts(
                whatIsAsked(),
                held,
                (what, holding) ->
                        asked.of(
                                reads.get(0).sources(), series, sent(what, reads.get(0)), holding));
    }

    /** What aggregates come to in a group. */
    private Function<CallSpec.Aggregate, CallPoints> results(GroupKey group, QueryContext held) {
        Function<CallSpec.Aggregate, CallPoints> ofFields = resultsOfFields(group, held);
        return call -> call.argument().field() ? ofFields.apply(call) : CallPoints.NONE;
    }

    private Function<CallSpec.Aggregate, CallPoints> resultsOfFields(
            GroupKey group, QueryContext held) {
        if (percentiles != null) {
            return call -> CallPoints.of(percentiles.get(group), call.resultType());
        }
        if (totals != null) {
            boolean alone = bound.calls().size() == 1;
            return call ->
                    call.listsValues() || call.keepsTimes()
                            ? new CallPoints(totals.eachPoint(group, call), 0, 0)
                            : CallPoints.ofParts(totals.points(group, call, alone));
        }
        if (bound.aggregates().isEmpty()) {
            return call -> CallPoints.NONE;
        }
        List<SeriesPredicate> both = new ArrayList<>(List.of(reads.get(0).series()));
        group.tagMap().forEach((tag, value) -> both.add(new SeriesPredicate.TagIs(tag, value)));
        TimeParts parts = partsOf(new SeriesPredicate.All(both), held);
        return call -> parts.points(group, call);
    }

    /** Whether it may be read in parts of its time. */
    private boolean isCut(MeasurementRead read) {
        Aggregation what = whatIsAsked();
        return read.hasAny()
                && bound.columns().isEmpty()
                && isComputedThere(read, what)
                && TimeParts.canCut(what);
    }

    private boolean groupsAscend() {
        return within || bound.select().ascending();
    }

    private boolean mayBeNarrowed() {
        return bound.dimensions().isEmpty() && reads.size() == 1 && BucketLimit.mayNarrow(bound);
    }

    /** Without the time of buckets that LIMIT will not show, if each call has a result. */
    private BoundSelect narrowed() {
        if (!mayBeNarrowed()) {
            return bound;
        }
        MeasurementRead read = reads.get(0);
        if (!read.hasAny() || !read.everyRowCounts() || !sent(whatIsAsked(), read).isBasic()) {
            return bound;
        }
        return BucketLimit.narrowed(
                bound,
                kept,
                edges -> {
                    GroupTotals picked = new GroupTotals(edges, context.holding());
                    asked.merge(
                            ShardSequence.all(read.sources()),
                            new Question.Totals(read.series(), edges),
                            picked);
                    return picked;
                });
    }

    private Aggregation whatIsAsked() {
        return whatIsAsked(bound);
    }

    private Aggregation whatIsAsked(BoundSelect of) {
        return new Aggregation(tags, kept, of.select().times());
    }

    /** Whether shards can say what their rows come to, so that no row is looked at here. */
    private boolean isComputedThere(MeasurementRead read, Aggregation what) {
        Aggregation sent = sent(what, read);
        boolean besideSubquery = bound.missingTag() != null;
        return read.rereadable() && (besideSubquery ? sent.isBasic() : sent.canBeSent());
    }

    private Aggregation sent(Aggregation what, MeasurementRead read) {
        return what.with(bound.columns(), read.rowFilter());
    }

    /** Whether a call works on values as they are stored, one after another. */
    private static boolean readsStored(CallSpec call) {
        return call instanceof CallSpec.Transformation transformation
                && (!(transformation.input() instanceof CallSpec inner) || readsStored(inner));
    }

    /**
     * @param listed the groups of the answer; null if they are those that have rows
     */
    private GroupTotals aggregated(SeriesGroups listed) {
        Aggregation what = whatIsAsked();
        GroupTotals out =
                new GroupTotals(
                        what,
                        PickedRow.of(bound),
                        listed == null ? null : listed.keys(),
                        groupsAscend(),
                        context.holding());
        try {
            aggregate(listed, what, out);
            return out;
        } catch (RuntimeException e) {
            out.close();
            throw e;
        }
    }

    /** The reads that have any of the columns, in as few as possible. */
    private List<MeasurementRead> withValues() {
        return MeasurementRead.together(Each.filter(reads, MeasurementRead::hasAny));
    }

    private void aggregate(SeriesGroups listed, Aggregation what, GroupTotals out) {
        for (MeasurementRead read : withValues()) {
            ShardSequence sequence = ShardSequence.of(what, read, reads, out);
            if (isComputedThere(read, what)) {
                SeriesPredicate series =
                        listed == null ? read.series() : listed.among(read.series());
                asked.merge(sequence, new Question.Totals(series, sent(what, read)), out);
            } else {
                inlined(read, what)
                        .ifPresentOrElse(
                                subquery -> subquery.merge(reads, out),
                                () -> addRows(read, sequence, out));
            }
        }
    }

    private Optional<InlinedSubquery> inlined(MeasurementRead read, Aggregation what) {
        if (!read.ofSubquery() || limitsSeries() || readsTotalsAndValues(bound)) {
            return Optional.empty(); // a subquery is run anyway then, for its series or its values
        }
        boolean addsSources = what.roundsByOrder() && withValues().size() > 1;
        return addsSources || !Pushdown.fits(bound.select().condition(), Map.of())
                ? Optional.empty()
                : InlinedSubquery.of(read, sent(what, read), context);
    }

    private void addRows(MeasurementRead read, ShardSequence sequence, GroupTotals out) {
        MeasurementRead fetched =
                new RowFetch(shards, context)
                        .of(List.of(read.from(sequence.sources())), Long.MAX_VALUE)
                        .get(0);
        try (SourceScans scans = fetched.scans(fetched.sources(), Long.MAX_VALUE, context)) {
            for (SeriesSource source : sequence.sources()) {
                if (sequence.endsBefore(source)) {
                    return;
                }
                scans.next().forEachRemaining(out::add);
            }
        }
    }

    @Override
    protected Iterator<Object[]> rows(GroupKey group, QueryContext ofGroup) {
        boolean hasValues = stored != null && (union == null || union.hasValues());
        GroupValues.Rows rows = hasValues ? stored.rows(group, ofGroup) : GroupValues.Rows.NONE;
        CallMerge calls =
                new CallMerge(
                        bound, new CallResults(bound, results(group, ofGroup), rows, ofGroup));
        return numeric.get().isPresent()
                ? new ComputedRows(numeric.get().get(), group, calls)
                : new AggregateRows(bound, calls);
    }

    @Override
    public Optional<Iterator<SeriesBlock>> blocks() {
        Aggregation what = whatIsAsked();
        boolean possible =
                reads.size() == 1
                        && !begun()
                        && reads.get(0).rereadable()
                        && what.portable()
                        && TotalBlocks.canShow(bound, what);
        if (!possible) {
            return reads.size() == 1
                    ? numeric.get().map(any -> computedBlocks(reads.get(0).measurement()))
                    : Optional.empty();
        }
        Iterator<GroupKey> groups = groups();
        if (totals == null || totals.hasLongGroups()) {
            return Optional.empty();
        }
        return Optional.of(
                new TotalBlocks(
                        bound, totals, groups, blockOf(reads.get(0).measurement()), context));
    }
}
