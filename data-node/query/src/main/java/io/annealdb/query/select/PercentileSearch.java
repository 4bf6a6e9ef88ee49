package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import com.google.common.collect.Iterators;
import io.annealdb.points.Each;
import io.annealdb.points.FieldRange;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.PointBudget;
import io.annealdb.query.exec.QuantilePass;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.query.partial.EqualPoints;
import io.annealdb.query.partial.PartialAggregate;
import io.annealdb.query.partial.PickedRow;
import io.annealdb.query.partial.ValueRank;
import io.annealdb.query.partial.Values;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.RowFetch;
import io.annealdb.query.rows.SourceScans;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * A percentile that stands at the time of its point. Few rows are read once, and held. Many would
 * all be sent to this node and written to its disk, so they are read twice:
 *
 * <pre>
 *   values, counted by their owners ─▶ {@link ValueRank} of each group ─▶ rows of that value ─▶ point
 * </pre>
 *
 * Under writes the value is that of the first pass, and the point one that has it in the second.
 * For one statement and one thread.
 */
final class PercentileSearch {
    /** So many rows are streamed before it is decided to read twice. */
    private static final int PROBED_ROWS = 65_536;

    /** With fewer rows a series, most work is finding the series, which a second pass repeats. */
    private static final int SERIES_ROWS_MIN = 16;

    /** Of a group between the passes, without its key. */
    private static final int GROUP_BYTES = 512;

    /** Groups cannot go to disk: they take at most this part of the statement's share of memory. */
    private static final int GROUPS_SHARE = 8;

    private final Aggregation what;
    private final Aggregate call;
    private final PickedRow beside;
    private final boolean groupsAscend;
    private final List<MeasurementRead> reads;
    private final OpenShards shards;
    private final QueryContext context;
    private long groupBytes;

    /**
     * @param what one that it {@link #fits}
     */
    PercentileSearch(
            Aggregation what,
            PickedRow beside,
            boolean groupsAscend,
            List<MeasurementRead> reads,
            OpenShards shards,
            QueryContext context) {
        this.what = what;
        this.call = what.calls().get(0);
        this.beside = beside;
        this.groupsAscend = groupsAscend;
        this.reads = reads;
        this.shards = shards;
        this.context = context;
    }

    static boolean fits(Aggregation what, List<MeasurementRead> reads) {
        return what.showsPointTime()
                && what.calls().get(0).function().equals("percentile")
                && Iterables.all(
                        reads,
                        read ->
                                read.rereadable()
                                        && valuesOf(what)
                                                .with(List.of(), read.rowFilter())
                                                .canBeSent());
    }

    /** Beside a second call a percentile keeps no times, and is computed by the owners. */
    private static Aggregation valuesOf(Aggregation what) {
        Aggregate call = what.calls().get(0);
        Aggregate count = new Aggregate("count", call.argument(), 0, List.of(), call.lookback());
        return new Aggregation(what.tags(), List.of(call, count), what.times());
    }

    /** Empty if the rows are worth {@link #inTwoPasses}. */
    Optional<GroupTotals> inOnePass() {
        GroupTotals totals = new GroupTotals(what, beside, null, groupsAscend, context.holding());
        Probe probe = new Probe();
        boolean complete = false;
        long counted = shards.budget().mark();
        try {
            complete =
                    scan(
                            reads,
                            (source, run) -> {
                                totals.add(run);
                                return !(source instanceof ShardSource && probe.findsMany(run));
                            });
            return complete ? Optional.of(totals) : Optional.empty();
        } finally {
            if (!complete) {
                totals.close();
                shards.budget().rewind(counted);
            }
        }
    }

    /** Looks at the first rows that are streamed; those of short reads are here anyway. */
    private static final class Probe {
        private SeriesKey last;
        private long series;
        private long rows;

        boolean findsMany(SeriesColumns run) {
            if (rows >= PROBED_ROWS) {
                return false;
            }
            series += run.series().equals(last) ? 0 : 1;
            last = run.series();
            rows += run.size();
            return rows >= PROBED_ROWS && rows >= SERIES_ROWS_MIN * series;
        }
    }

    /**
     * The point of each group that has one, in the order of the answer.
     *
     * @return empty if the groups take too much heap, or a point was deleted or overwritten between
     *     the passes
     */
    Optional<Map<GroupKey, PartialAggregate.Result>> inTwoPasses() {
        QueryContext passes = context.part();
        Optional<Map<GroupKey, PartialAggregate.Result>> found;
        PointBudget budget = shards.budget();
        long before = budget.mark();
        try {
            found = ranks(passes).flatMap(ranks -> budget.uncounted(() -> points(ranks, passes)));
        } finally {
            passes.room().close();
        }
        found.ifPresentOrElse(points -> context.hold(groupBytes), () -> budget.rewind(before));
        return found;
    }

    /** Whether groups may take so much more heap, which is counted then. */
    private boolean reserve(long bytes, QueryContext passes) {
        groupBytes += bytes;
        passes.hold(bytes);
        return groupBytes <= context.room().share() / GROUPS_SHARE;
    }

    private Optional<Map<GroupKey, ValueRank>> ranks(QueryContext passes) {
        Aggregation values = valuesOf(what);
        try (GroupTotals totals =
                QuantilePasses.totals(
                        values,
                        List.of(call),
                        reads,
                        false,
                        shards.budget(),
                        pass -> totals(values, pass, passes))) {
            Map<GroupKey, ValueRank> ranks = new LinkedHashMap<>();

            for (Iterator<GroupKey> groups = totals.keys(); groups.hasNext(); ) {
                GroupKey group = groups.next();
                if (!reserve(GROUP_BYTES + group.bytes().length, passes)) {
                    return Optional.empty();
                }
                totals.valueRank(group, call).ifPresent(rank -> ranks.put(group, rank));
            }
            return Optional.of(ranks);
        }
    }

    private GroupTotals totals(Aggregation values, QuantilePass pass, QueryContext passes) {
        GroupTotals totals =
                new GroupTotals(values, PickedRow.NONE, null, groupsAscend, passes.holding());
        for (MeasurementRead read : reads) {
            TotalsQuestion question =
                    new TotalsQuestion(read.series(), values.with(List.of(), read.rowFilter()));
            new ShardTotals(shards, pass)
                    .merge(ShardSequence.all(read.sources()), question, totals);
        }
        return totals;
    }

    private Optional<Map<GroupKey, PartialAggregate.Result>> points(
            Map<GroupKey, ValueRank> ranks, QueryContext passes) {
        if (ranks.isEmpty()) {
            return Optional.of(Map.of());
        }
        Map<GroupKey, Integer> slots = new HashMap<>();
        ranks.keySet().forEach(group -> slots.put(group, slots.size()));
        List<ValueRank> wanted = new ArrayList<>(ranks.values());
        EqualPoints equal =
                new EqualPoints(wanted, call, beside, what.times().ascending(), passes.holding());
        Function<SeriesKey, GroupKey> groupOf = GroupKey.by(what.tags());
        scan(
                narrowedTo(wanted),
                (source, run) -> {
                    Integer slot = slots.get(groupOf.apply(run.series()));
                    if (slot != null) {
                        equal.add(slot, run);
                    }
                    return true;
                });
        Map<GroupKey, PartialAggregate.Result> points = new LinkedHashMap<>();
        for (GroupKey group : ranks.keySet()) {
            PartialAggregate.Result point = equal.result(slots.get(group)).orElse(null);
            if (point == null || !reserve(Values.heapBytes(point.beside()), passes)) {
                return Optional.empty();
            }
            points.put(group, point);
        }
        return Optional.of(points);
    }

    /** Shards leave out the rows that are below or above all of these values. */
    private List<MeasurementRead> narrowedTo(List<ValueRank> wanted) {
        FieldType type = call.argument().type();
        DoubleSummaryStatistics numbers = new DoubleSummaryStatistics();
        for (ValueRank rank : wanted) {
            numbers.accept(((Number) Values.of(type, rank.bits(), null)).doubleValue());
        }
        FieldRange range =
                new FieldRange(call.argument().name(), numbers.getMin(), numbers.getMax());
        return Each.map(reads, read -> read.within(range, type));
    }

    /**
     * In the order in which all aggregates take rows: of equal points it decides which is shown.
     *
     * @param each says whether to go on
     * @return whether all rows were read
     */
    private boolean scan(
            List<MeasurementRead> some, BiPredicate<SeriesSource, SeriesColumns> each) {
        QueryContext open = context.part();
        try {
            return Iterables.all(some, read -> scan(read, each, open));
        } finally {
            open.room().close();
        }
    }

    private boolean scan(
            MeasurementRead read,
            BiPredicate<SeriesSource, SeriesColumns> each,
            QueryContext open) {
        MeasurementRead inOrder = read.from(ShardSequence.firstThenLast(read.sources()));
        MeasurementRead fetched =
                new RowFetch(shards, open).of(List.of(inOrder), Long.MAX_VALUE).get(0);
        try (SourceScans scans = fetched.scans(fetched.sources(), Long.MAX_VALUE, open)) {
            return Iterables.all(
                    fetched.sources(),
                    source -> Iterators.all(scans.next(), run -> each.test(source, run)));
        }
    }
}
