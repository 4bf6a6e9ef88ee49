package io.annealdb.query.exec;

import com.google.common.collect.Iterables;
import io.annealdb.points.FieldRange;
import io.annealdb.points.FieldType;
import io.annealdb.points.RowSink;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.partial.PartialAggregate;
import io.annealdb.query.partial.PickedRow;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What a statement makes of the rows of its groups. A wildcard may stand for thousands of calls, so
 * their reader and the traits that all totals need are worked out once. Any thread may use it.
 */
public final class Aggregation {
    private static final Set<String> PORTABLE =
            Set.of("count", "sum", "mean", "min", "max", "first", "last", "spread", "stddev");

    /** Bound the points of a group, which are sent in one message. */
    private static final int POINTS_A_BUCKET_MAX = PartialAggregate.HELD_POINTS_MAX;

    private static final long POINTS_MAX = 100_000;

    private final List<String> tags;
    private final List<Aggregate> calls;
    private final ReadTimes times;
    private final List<ColumnRef> beside;
    private final RowFilter filter;
    private final Optional<Projection> subquery;
    private final long rowsMax;
    private final TotalsFormat format;
    private final boolean portable;
    private final boolean roundsByOrder;
    private final boolean keepsValues;
    private final boolean takesSummaries;
    private final RowSink.Edge edge;
    private volatile ColumnReader storedReader; // null until it is needed, and over a subquery

    public Aggregation(
            List<String> tags,
            List<Aggregate> calls,
            ReadTimes times,
            List<ColumnRef> beside,
            RowFilter filter,
            Optional<Projection> subquery,
            long rowsMax,
            TotalsFormat format) {
        this.tags = List.copyOf(tags);
        this.calls = List.copyOf(calls);
        this.times = times;
        this.beside = List.copyOf(beside);
        this.filter = filter;
        this.subquery = subquery;
        this.rowsMax = rowsMax;
        this.format = format;
        this.portable = hasOnly(call -> PORTABLE.contains(call.function()));
        this.roundsByOrder =
                Iterables.any(
                        calls,
                        call -> PORTABLE.contains(call.function()) && !mergesInAnyOrder(call));
        this.keepsValues = Iterables.any(calls, this::keepsValues);
        this.takesSummaries =
                subquery.isEmpty()
                        && hasOneLookback()
                        && (portable
                                || hasOnly(call ->
                                        mergesInAnyOrder(call)
                                                || keepsValues(call)
                                                || isExtremes(call)));
        this.edge = findEdge();
    }

    /** Of all rows, and with nothing beside the calls. */
    public Aggregation(List<String> tags, List<Aggregate> calls, ReadTimes times) {
        this(
                tags,
                calls,
                times,
                List.of(),
                RowFilter.NONE,
                Optional.empty(),
                0,
                TotalsFormat.COUNTERS);
    }

    /** That groups are told apart by, sorted. */
    public List<String> tags() {
        return tags;
    }

    public List<Aggregate> calls() {
        return calls;
    }

    public ReadTimes times() {
        return times;
    }

    /** The columns that are shown of the points that a selector picks. */
    public List<ColumnRef> beside() {
        return beside;
    }

    /** Which rows count. */
    public RowFilter filter() {
        return filter;
    }

    /** Whose columns the calls and the filter read; empty if they read stored fields. */
    public Optional<Projection> subquery() {
        return subquery;
    }

    /** Of the statement; unless it is 0, totals are sent with the number of their rows. */
    public long rowsMax() {
        return rowsMax;
    }

    /** In which its totals are sent. */
    public TotalsFormat format() {
        return format;
    }

    /** The same as a shard computes it, where no rows are looked at by whoever merges. */
    public Aggregation with(List<ColumnRef> columns, RowFilter rows) {
        return new Aggregation(tags, calls, times, columns, rows, subquery, rowsMax, format);
    }

    /** The same of the rows of a subquery. */
    public Aggregation over(Projection rows) {
        return new Aggregation(
                tags, calls, times, beside, filter, Optional.of(rows), rowsMax, format);
    }

    /** The same under a limit on rows. */
    Aggregation countingTo(long limit) {
        return new Aggregation(tags, calls, times, beside, filter, subquery, limit, format);
    }

    /** The same for a node that may be of an earlier release. */
    public Aggregation in(TotalsFormat read) {
        return new Aggregation(tags, calls, times, beside, filter, subquery, rowsMax, read);
    }

    /** Whether each bucket has a state of each call. */
    public boolean dense() {
        return format == TotalsFormat.DENSE;
    }

    /** Whether it takes a look at a stored row to know if it counts. */
    boolean filtersRows() {
        return filter.hasCondition() || subquery.isPresent();
    }

    /** What the stored fields of all rows that count keep to. */
    List<FieldRange> ranges() {
        return innerCalls()
                .map(SeriesCalls::filter)
                .or(() -> subquery.map(Projection::filter))
                .orElse(filter)
                .ranges();
    }

    /** Those of its subquery: its rows are their results, not stored ones. */
    public Optional<SeriesCalls> innerCalls() {
        return subquery.flatMap(Projection::calls);
    }

    /** Whether the last digits of a result depend on the order of rows. */
    public boolean roundsByOrder() {
        return roundsByOrder;
    }

    /** The same, or those of the calls of its subquery. */
    public boolean anyRoundsByOrder() {
        return roundsByOrder()
                || innerCalls()
                        .flatMap(SeriesCalls::aggregation)
                        .filter(Aggregation::roundsByOrder)
                        .isPresent();
    }

    /**
     * Whether floats are added one by one instead of by the stored sums of blocks. That gives
     * InfluxDB's last digits on every replica, wherever its blocks end; for more series than one
     * that is worth its cost only under a condition, which has many blocks decoded in any case.
     */
    boolean addsRowByRow(boolean oneSeries) {
        return (oneSeries || filtersRows()) && roundsByOrder();
    }

    /**
     * Whether it needs no more of a series than its measurement and the tags of its group and its
     * condition, and its results, but for the last digits of floats, are the same in any order of
     * series.
     */
    boolean readsOnlyNamedTags() {
        return beside.isEmpty()
                && subquery.isEmpty()
                && hasOnly(call -> isSent(call) || isExtremes(call) && call.per().isEmpty());
    }

    /** How a shard has to give the values of a series. */
    RowSink.Order order() {
        if (filtersRows() || !beside.isEmpty()) {
            return RowSink.Order.ROWS;
        }
        return hasOnly(Aggregation::mergesInAnyOrder) ? RowSink.Order.ANY : RowSink.Order.FIELDS;
    }

    /** Whether the states of all calls are of fixed size, with one result a bucket. */
    public boolean portable() {
        return portable;
    }

    /** Of stddev() the last digit depends on how many points its state has in all. */
    boolean hasIndependentSlots() {
        return portable() && !Iterables.any(calls, call -> call.function().equals("stddev"));
    }

    /**
     * Whether blocks of which all rows count may be taken by their statistics. That rounds a sum of
     * floats differently, which is not worth it beside a call that needs most rows anyway.
     */
    boolean takesSummaries() {
        return takesSummaries;
    }

    /** Whether nodes of all releases compute it. */
    public boolean isKnownToAllReleases() {
        return isBasic() && rowsMax == 0;
    }

    /** Whether it has only portable calls, of all stored rows of one range of time. */
    public boolean isBasic() {
        return beside.isEmpty() && !filtersRows() && portable() && hasOneLookback();
    }

    /** Whether all calls read the same time: one in a derivative() needs a bucket more. */
    boolean hasOneLookback() {
        return hasOnly(call -> call.lookback() >= times.boundedLookback());
    }

    /** Which of the rows that count of a series decides all calls, if it has a value for each. */
    RowSink.Edge edge() {
        return edge;
    }

    private RowSink.Edge findEdge() {
        if (times.interval() > 0 || times.lookback() > 0 || innerCalls().isPresent()) {
            return RowSink.Edge.NONE;
        }
        if (hasOnly(call -> call.function().equals("last"))) {
            return RowSink.Edge.LAST;
        }
        return hasOnly(call -> call.function().equals("first"))
                ? RowSink.Edge.FIRST
                : RowSink.Edge.NONE;
    }

    /**
     * @param rows as the {@link #reader} gives them
     */
    boolean hasValueForEachCall(SeriesColumns rows, int row) {
        for (int call = 0; call < calls.size(); call++) {
            if (!rows.columns()[call].has(row)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether a node merges the totals of its shards before it sends them: the same groups are in
     * many shards, and the result does not depend on which are merged first, as a sum of floats
     * does. Of {@code first()} or {@code last()} alone shards leave out what others have answered.
     */
    public boolean isMergedByOwners() {
        return !tags.isEmpty()
                && times.interval() == 0
                && beside.isEmpty()
                && edge() == RowSink.Edge.NONE
                && hasOnly(Aggregation::mergesInAnyOrder);
    }

    private static boolean mergesInAnyOrder(Aggregate call) {
        return switch (call.function()) {
            case "count", "min", "max", "first", "last", "spread" -> true;
            case "sum", "mean" -> call.argument().type() == FieldType.INTEGER;
            default -> false;
        };
    }

    /** Whether it can be computed where the rows lie. */
    public boolean canBeSent() {
        return filter.canBeSent()
                && subquery.map(Projection::canBeSent).orElse(true)
                && (beside.isEmpty() && hasOnly(this::isSent) || picksFewPoints());
    }

    private boolean isSent(Aggregate call) {
        return PORTABLE.contains(call.function()) || keepsValues(call);
    }

    /** Whether a state grows with the different values of its bucket, and can be sent. */
    boolean keepsValues() {
        return keepsValues;
    }

    public static boolean isQuantile(Aggregate call) {
        return (call.function().equals("median") || call.function().equals("percentile"))
                && call.argument().field();
    }

    /** The places of the calls that are medians or percentiles. */
    int[] quantileCalls() {
        return placesOf(Aggregation::isQuantile);
    }

    /** The places of the calls that keep values. */
    int[] valueCalls() {
        return placesOf(this::keepsValues);
    }

    private int[] placesOf(Predicate<Aggregate> kind) {
        int[] places = new int[calls.size()];
        int count = 0;
        for (int at = 0; at < places.length; at++) {
            if (kind.test(calls.get(at))) {
                places[count++] = at;
            }
        }
        return Arrays.copyOf(places, count);
    }

    /**
     * Whether some call counts the distinct values of a bucket for one result, and none lists them.
     */
    public boolean countsDistinctValues() {
        return Iterables.any(calls, call -> keepsValues(call) && !isQuantile(call))
                && !Iterables.any(calls, Aggregate::listsValues);
    }

    /**
     * Whether the values of quantiles may be most of its cost, so that it pays to read them twice.
     */
    public boolean mayTakeTwoPasses() {
        int quantiles = 0;
        for (Aggregate call : calls) {
            if (keepsValues(call) != isQuantile(call)) {
                return false;
            }
            quantiles += isQuantile(call) ? 1 : 0;
        }
        return quantiles > 0 && fields().size() <= 2 * quantiles;
    }

    /** Whether a state has the points of top(), bottom() or sample(). */
    boolean picksPoints() {
        return Iterables.any(calls, Aggregation::picksSeveral);
    }

    private boolean keepsValues(Aggregate call) {
        return switch (call.function()) {
            case "median", "mode", "distinct", Aggregate.COUNT_DISTINCT -> true;
            case "percentile" -> !showsPointTime();
            default -> false;
        };
    }

    /** Whether a selector's result may stand at the time of its point, not of its bucket. */
    public boolean showsPointTime() {
        return times.interval() == 0 && calls.size() == 1;
    }

    private boolean picksFewPoints() {
        if (!hasOnly(call -> PORTABLE.contains(call.function()) || sendsPoints(call))) {
            return false;
        }
        return pointsOfBucket() <= POINTS_A_BUCKET_MAX
                && pointsOfBucket() * buckets() <= POINTS_MAX;
    }

    /** How many its time has, about. */
    public double buckets() {
        return times.interval() == 0 ? 1 : ((double) lastTime() - firstTime()) / times.interval();
    }

    /**
     * What a bucket takes of the heap in which all calls have values; only if {@link #portable}.
     */
    public long bucketBytes() {
        return GroupStates.BUCKET_BYTES + (long) GroupStates.SLOT_BYTES * calls.size();
    }

    /** The results of all calls, at most, if none lists its values. */
    double pointsOfBucket() {
        double points = 0;
        for (Aggregate call : calls) {
            points += picksSeveral(call) ? Math.max(1, call.parameter()) : 1;
        }
        return points;
    }

    /**
     * Of a subquery's rows, sample() draws by keys of series that a shard does not have. Strings
     * may be long: each part of each shard would hold as many as the answer has.
     */
    private boolean sendsPoints(Aggregate call) {
        return isExtremes(call)
                || picksSeveral(call)
                        && subquery.isEmpty()
                        && !isString(call.argument())
                        && !Iterables.any(beside, Aggregation::isString);
    }

    private static boolean isString(ColumnRef column) {
        return column.field() && column.type() == FieldType.STRING;
    }

    private static boolean picksSeveral(Aggregate call) {
        return isExtremes(call) || call.function().equals("sample");
    }

    private static boolean isExtremes(Aggregate call) {
        return call.function().equals("top") || call.function().equals("bottom");
    }

    private boolean hasOnly(Predicate<Aggregate> kind) {
        for (Aggregate call : calls) {
            if (!kind.test(call) || !call.argument().field()) {
                return false;
            }
        }
        return !calls.isEmpty();
    }

    /** The first time that counts, ns, included. */
    public long firstTime() {
        long first = innerCalls().isPresent() ? Long.MIN_VALUE : times.minTime(times.lookback());
        return subquery.isEmpty() ? first : Math.max(first, subquery.get().minTime());
    }

    /** The last time that counts, ns, included. */
    public long lastTime() {
        long last = innerCalls().isPresent() ? Long.MAX_VALUE : times.maxTime(times.lookback());
        return subquery.isEmpty() ? last : Math.min(last, subquery.get().maxTime());
    }

    /** The fields to scan, each once. */
    public List<String> fields() {
        return innerCalls().map(SeriesCalls::reader).orElseGet(this::reader).scanned();
    }

    /** Those of the {@link #fields} whose values nothing reads. */
    Set<String> onlyCounted() {
        if (subquery.isPresent() || !Iterables.any(calls, Aggregation::isCount)) {
            return Set.of();
        }
        Set<String> counted = new HashSet<>();
        calls.forEach(call -> counted.add(call.argument().name()));
        for (Aggregate call : calls) {
            if (!isCount(call)) {
                counted.remove(call.argument().name());
            }
        }
        beside.forEach(column -> counted.remove(column.name()));
        filter.columns().forEach(column -> counted.remove(column.name()));
        ranges().forEach(range -> counted.remove(range.field()));
        return counted;
    }

    private static boolean isCount(Aggregate call) {
        return call.function().equals("count");
    }

    /** Gives each call's column as the call reads it, the fields beside, those of the filter. */
    ColumnReader reader() {
        if (subquery.isPresent()) {
            return subquery.get().reader(wanted());
        }
        if (storedReader == null) {
            storedReader = new ColumnReader(wanted());
        }
        return storedReader;
    }

    private List<ColumnReader.Wanted> wanted() {
        List<ColumnReader.Wanted> wanted = new ArrayList<>();
        calls.forEach(call -> wanted.add(ColumnReader.Wanted.of(call.argument())));
        for (ColumnRef column : beside) {
            if (column.field()) {
                wanted.add(ColumnReader.Wanted.of(column));
            }
        }
        wanted.addAll(filter.columns());
        return wanted;
    }

    PickedRow pickedRow() {
        if (subquery.isPresent()) {
            return new PickedRow(beside, calls.size(), "");
        }
        return beside.isEmpty() ? PickedRow.NONE : new PickedRow(beside, calls.size(), null);
    }

    public byte[] encode() {
        return AggregationCodec.encode(this);
    }

    /**
     * @throws MalformedException if these are no such bytes, or of a call that this node is missing
     */
    public static Aggregation decode(byte[] bytes) {
        return AggregationCodec.decode(bytes);
    }

    private List<Object> parts() {
        return List.of(tags, calls, times, beside, filter, subquery, rowsMax, format);
    }

    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof Aggregation that && parts().equals(that.parts());
    }

    @Override
    public int hashCode() {
        return parts().hashCode();
    }

    @Override
    public String toString() {
        return "Aggregation" + parts();
    }
}
