package io.annealdb.query.select;

import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import com.google.common.collect.Iterators;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.PeekingIterator;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.SeriesBlock;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.query.partial.PartialAggregate;
import io.annealdb.query.partial.PickedRow;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.rows.GroupChoice;
import io.annealdb.query.rows.GroupHeads;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.RowFetch;
import io.annealdb.query.rows.SeriesGroups;
import io.annealdb.query.rows.SortedGroups;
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

    private final List<CallSpec.Aggregate> kept;
    private final OpenShards shards;
    private final ShardTotals asked;
    private final boolean within;
    private final List<String> tags; // that groups are told apart by, sorted
    private final Supplier<Optional<NumericSelect>> numeric;
    private final GroupOutputs outputs; // null where each group has all
    private GroupOutputs.Subset narrow; // those of the last group; null if it has all
    private BoundSelect bound;
    private AggregateReads aggregates;
    private List<MeasurementRead> reads; // those of the aggregates

    private GroupTotals totals; // null without aggregates, and where they are read in parts
    private Map<Long, GroupTotals> shorterTotals = Map.of(); // by lookback
    private Map<GroupKey, PartialAggregate.Result>
            percentiles; // where two passes have found them; else null
    private ListMultimap<CallSpec.Aggregate, CallSpec.Aggregate> quantiles; // by median; made once
    private GroupValues stored; // where values are needed as they are stored; else null
    private GroupUnion union; // where one scan has read them beside totals; else null
    private List<MeasurementRead> fetched; // of those values, where one scan reads them; else null

    /**
     * @param outputs null where each group has all
     * @param shards in which the reads are, those of subqueries aside
     * @param within whether it is a subquery: then groups are in order of their tags also where
     *     time descends
     * @param release gives back the shards; run once
     */
    CallSelect(
            BoundSelect bound,
            List<MeasurementRead> reads,
            GroupOutputs outputs,
            OpenShards shards,
            boolean within,
            QueryContext context,
            Runnable release) {
        super(bound, context, release);
        this.bound = bound;
        this.outputs = outputs;
        this.shards = shards;
        this.asked = new ShardTotals(shards);
        this.within = within;
        this.kept = KeptCalls.of(bound);
        this.numeric = Suppliers.memoize(() -> NumericSelect.of(bound));
        this.tags = SeriesGroups.sortedDimensions(bound);
        boolean mayInline = !limitsSeries() && !readsTotalsAndValues(bound);
        this.aggregates = new AggregateReads(bound, kept, reads, shards, mayInline, this.context);
        this.reads = aggregates.reads();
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
        if (!bound.aggregates().isEmpty()) {
            aggregates.expect(whatIsAsked(narrowed()), fetch);
        }
    }

    @Override
    protected Iterator<GroupKey> begin() {
        GroupChoice choice = choose(reads, shards);
        if (choice.listed().isPresent()) {
            return ofListed(choice.listed().get(), choice);
        }
        if (choice.picked().isPresent()) {
            aggregates = aggregates.of(choice.narrowed(reads));
            reads = aggregates.reads();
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
                readTotals(null);
                return ofScanned(all.get(), choice);
            }
        }
        Optional<SeriesGroups> few = SeriesGroups.ifFew(this::listGroups, bound, context);
        if (few.isPresent()) {
            return ofListed(few.get(), choice);
        }
        readTotals(null);
        return ofScanned(scan(fetched == null ? scanned.get() : fetched, choice).readAll(), choice);
    }

    /** The groups that one scan has read, and those that have totals alone. */
    private Iterator<GroupKey> ofScanned(SortedGroups all, GroupChoice choice) {
        stored = GroupValues.of(bound, all);
        if (totals == null) {
            return all;
        }
        union = new GroupUnion(all, choice.filter(groupsWithTotals()), groupsAscend());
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
        readTotals(all);
        return choice.filter(inOrder.iterator());
    }

    /** The groups that have rows, where no call needs stored values. */
    private Iterator<GroupKey> ofAggregates() {
        if (bound.calls().size() == 1 && PercentileSearch.fits(whatIsAsked(), reads)) {
            return ofPercentile();
        }
        BoundSelect whole = bound;
        bound = shards.budget().uncounted(this::narrowed);
        if (bound == whole && reads.size() == 1 && isCut(reads.get(0))) {
            return wholeOrCut();
        }
        long counted = shards.budget().mark();
        readTotals(null);
        if (bound != whole && !totals.hasAllResults()) {
            bound = whole;
            shards.budget().rewind(counted);
            totals.close();
            readTotals(null);
        }
        return groupsWithTotals();
    }

    private Iterator<GroupKey> ofPercentile() {
        PercentileSearch search =
                new PercentileSearch(
                        whatIsAsked(),
                        PickedRow.of(bound),
                        groupsAscend(),
                        aggregates.withValues(),
                        shards,
                        context);
        totals = search.inOnePass().orElse(null);
        if (totals == null) {
            percentiles = search.inTwoPasses().orElse(null);
            if (percentiles != null) {
                return percentiles.keySet().iterator();
            }
            readTotals(null);
        }
        return groupsWithTotals();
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
        if (bound.dimensions().isEmpty() && TimeParts.areBetterThanDisk(whatIsAsked(), context)) {
            TimeParts parts = partsOf(reads.get(0).series(), context);
            totals = parts.whole();
            return totals == null ? parts.keys() : totals.keys();
        }
        long counted = shards.budget().mark();
        try {
            readTotals(null);
            return groupsWithTotals();
        } catch (QueryException e) {
            if (!e.isTooCostly()) {
                throw e;
            }
            shards.budget().rewind(counted);
            if (bound.dimensions().isEmpty()) {
                return partsOf(reads.get(0).series(), context).keys();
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
                shards.budget(),
                (what, holding) ->
                        asked.of(
                                reads.get(0).sources(),
                                series,
                                aggregates.sent(what, reads.get(0)),
                                holding));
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
            return call -> points(group, call);
        }
        if (bound.aggregates().isEmpty()) {
            return call -> CallPoints.NONE;
        }
        List<SeriesPredicate> both = new ArrayList<>(List.of(reads.get(0).series()));
        group.tagMap().forEach((tag, value) -> both.add(new SeriesPredicate.TagIs(tag, value)));
        TimeParts parts = partsOf(new SeriesPredicate.All(both), held);
        return call -> parts.points(group, call);
    }

    private CallPoints points(GroupKey group, CallSpec.Aggregate call) {
        GroupTotals own = shorterTotals.getOrDefault(call.lookback(), totals);
        List<CallSpec.Aggregate> together = quantilesBeside(call);
        if (together.size() > 1) {
            return CallPoints.ofParts(own.quantiles(group, call, together));
        }
        return call.listsValues() || call.keepsTimes()
                ? new CallPoints(own.eachPoint(group, call), 0, 0)
                : CallPoints.ofParts(own.points(group, call, bound.calls().size() == 1));
    }

    /** The medians and percentiles of the same values, that one too; none for another call. */
    private List<CallSpec.Aggregate> quantilesBeside(CallSpec.Aggregate call) {
        if (!Aggregation.isQuantile(call)) {
            return List.of();
        }
        if (quantiles == null) {
            quantiles =
                    Multimaps.index(
                            Each.filter(bound.aggregates(), Aggregation::isQuantile),
                            CallSpec.Aggregate::asMedian);
        }
        return quantiles.get(call.asMedian());
    }

    /** Whether it may be read in parts of its time. */
    private boolean isCut(MeasurementRead read) {
        Aggregation what = whatIsAsked();
        return read.hasAny()
                && bound.columns().isEmpty()
                && aggregates.isComputedThere(read, what)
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
        if (!read.hasAny()
                || !read.everyRowCounts()
                || !aggregates.sent(whatIsAsked(), read).isBasic()) {
            return bound;
        }
        return BucketLimit.narrowed(
                bound,
                kept,
                edges -> {
                    GroupTotals picked = new GroupTotals(edges, context.holding());
                    asked.merge(
                            ShardSequence.all(read.sources()),
                            new TotalsQuestion(read.series(), edges),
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

    /** Whether a call works on values as they are stored, one after another. */
    private static boolean readsStored(CallSpec call) {
        return call instanceof CallSpec.Transformation transformation
                && (!(transformation.input() instanceof CallSpec inner) || readsStored(inner));
    }

    /**
     * @param listed the groups of the answer; null if they are those that have rows
     */
    private void readTotals(SeriesGroups listed) {
        if (!bound.aggregates().isEmpty()) {
            totals = aggregates.totals(whatIsAsked(), listed, groupsAscend());
            shorterTotals = aggregates.shorterTotals(tags, listed, groupsAscend());
        }
    }

    private Iterator<GroupKey> groupsWithTotals() {
        Iterator<GroupKey> groups = totals.keys();
        for (GroupTotals others : shorterTotals.values()) {
            groups = new GroupUnion(groups, others.keys(), groupsAscend());
        }
        return groups;
    }

    @Override
    protected Iterator<Object[]> rows(GroupKey group, QueryContext ofGroup) {
        boolean hasValues = stored != null && (union == null || union.isInFirst());
        GroupValues.Rows rows = hasValues ? stored.rows(group, ofGroup) : GroupValues.Rows.NONE;
        boolean ofTotals = stored == null && totals != null && shorterTotals.isEmpty();
        narrow = ofTotals && outputs != null ? outputs.of(group, totals) : null;
        BoundSelect shown = narrow == null ? bound : narrow.bound();
        Optional<NumericSelect> inColumns = narrow == null ? numeric.get() : narrow.numeric();
        CallMerge calls =
                new CallMerge(
                        shown, new CallResults(shown, results(group, ofGroup), rows, ofGroup));
        Iterator<Object[]> answer =
                inColumns.isPresent()
                        ? new ComputedRows(inColumns.get(), group, calls)
                        : new AggregateRows(shown, calls);
        return bound.select().into() && bound.select().reach() > 0
                ? withoutLookback(answer)
                : answer;
    }

    @Override
    protected List<String> header() {
        return narrow == null ? super.header() : narrow.header();
    }

    /**
     * A row before the range is of a part of its input. Written, it would replace what an earlier
     * run has made of all.
     */
    private Iterator<Object[]> withoutLookback(Iterator<Object[]> rows) {
        CompiledSelect select = bound.select();
        if (!select.ascending()) {
            return Iterators.filter(rows, row -> (Long) row[0] <= select.maxTime());
        }
        long first = select.lowerBound() ? select.bucket(select.minTime()) : Long.MIN_VALUE;
        return Iterators.filter(rows, row -> (Long) row[0] >= first);
    }

    @Override
    public Optional<Iterator<SeriesBlock>> blocks() {
        if (reads.isEmpty() || outputs != null) {
            return Optional.empty();
        }
        Aggregation what = whatIsAsked();
        boolean possible =
                !begun()
                        && Iterables.all(reads, MeasurementRead::rereadable)
                        && what.portable()
                        && TotalBlocks.canShow(bound, what);
        if (!possible) {
            return numeric.get().map(any -> computedBlocks());
        }
        PeekingIterator<GroupKey> groups = groups();
        if (totals == null) {
            return Optional.empty();
        }
        return Optional.of(new TotalBlocks(bound, totals, groups, blockBuilder(), context));
    }
}
