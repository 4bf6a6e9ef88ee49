package io.annealdb.query.exec;

import io.annealdb.points.FieldType;
import io.annealdb.points.MeasurementRange;
import io.annealdb.points.NameSource;
import io.annealdb.points.Page;
import io.annealdb.points.RowSink;
import io.annealdb.points.ScanCost;
import io.annealdb.points.ScanProgress;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSketch;
import io.annealdb.points.ShardContent;
import io.annealdb.points.TagValue;
import io.annealdb.query.Holding;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;

/**
 * What a shard can be asked for, beside its rows. Whatever stands between a statement and the copy
 * that answers hands a question on, or wraps it, and need not know which one it is. A new question
 * is a record here, what {@link ShardContent} computes it from, and a form for its messages between
 * nodes.
 *
 * @param <A> the answer, which speaks of visible points alone
 */
public sealed interface Question<A> {
    /**
     * What an answer may be computed with.
     *
     * @param helpers run parts of large answers, beside the thread that asks
     * @param threads how many may work on one answer
     * @param holding notified now and then, by several threads, how many more bytes of heap the
     *     answer takes, or fewer; ends the work by throwing
     */
    record Means(Executor helpers, int threads, Holding holding) {
        /** The thread that asks, and as much memory as there is. */
        public static final Means ALONE = new Means(work -> {}, 1, Holding.UNBOUNDED);

        /** The same without helpers. */
        Means alone() {
            return new Means(helpers, 1, holding);
        }
    }

    /** The answer of a copy. */
    A answer(ShardContent copy, Means means);

    /** The answer of a shard that holds nothing. */
    A ofNothing();

    /** The same of a node that can hold so much of an answer at once: more has to be asked for. */
    default Question<A> within(long bytesMax) {
        return this;
    }

    /** Its answer has the fields of a measurement, which most shards have alike. */
    sealed interface OfColumns<A> extends Question<A> {
        /** "" if no fields are wanted. */
        String measurement();

        /** Whether the answer has the measurement's tags too. */
        default boolean tags() {
            return false;
        }

        MeasurementColumns columns(A answer);

        A withColumns(A answer, MeasurementColumns columns);
    }

    /** About names; of several shards the answer is about the union of theirs. */
    sealed interface Names<A> extends Question<A> {
        A answer(NameSource names);

        @Override
        default A answer(ShardContent copy, Means means) {
            return answer(copy);
        }

        @Override
        default Names<A> within(long bytesMax) {
            return this;
        }

        /** The same of so many shards together: their pages add up. */
        default Names<A> ofShards(int shards) {
            return this;
        }
    }

    /**
     * For one who wants only the union. A node may give the union of its shards as the answer of
     * one of them, and an empty answer or none for the others.
     */
    record Merged<A>(Names<A> names) implements Question<A> {
        @Override
        public A answer(ShardContent copy, Means means) {
            return names.answer(copy);
        }

        @Override
        public A ofNothing() {
            return names.ofNothing();
        }

        @Override
        public Merged<A> within(long bytesMax) {
            return new Merged<>(names.within(bytesMax));
        }
    }

    /**
     * About the series that have a point in a range of time.
     *
     * @param minTime ns, included
     * @param maxTime ns, included
     * @param approximate whether other series may count too, so that no block has to be read
     */
    record InTime<A>(Names<A> names, long minTime, long maxTime, boolean approximate)
            implements Question<A> {
        public InTime(Names<A> names, long minTime, long maxTime) {
            this(names, minTime, maxTime, false);
        }

        @Override
        public A answer(ShardContent copy, Means means) {
            return names.answer(
                    approximate
                            ? copy.namesAround(minTime, maxTime)
                            : copy.namesBetween(minTime, maxTime));
        }

        @Override
        public A ofNothing() {
            return names.ofNothing();
        }

        @Override
        public InTime<A> within(long bytesMax) {
            return new InTime<>(names.within(bytesMax), minTime, maxTime, approximate);
        }
    }

    /**
     * Measurements with a series that matches.
     *
     * @param range those that are needed; others may come too
     */
    record Measurements(SeriesPredicate where, MeasurementRange range)
            implements Names<SortedSet<String>> {
        public Measurements(SeriesPredicate where) {
            this(where, MeasurementRange.ALL);
        }

        @Override
        public SortedSet<String> answer(NameSource names) {
            return names.measurements(where, range);
        }

        @Override
        public SortedSet<String> ofNothing() {
            return Collections.emptySortedSet();
        }
    }

    /**
     * By measurement: the tags of series that match.
     *
     * @param range as that of {@link Measurements}
     */
    record TagKeys(SeriesPredicate where, MeasurementRange range)
            implements Names<SortedMap<String, SortedSet<String>>> {
        public TagKeys(SeriesPredicate where) {
            this(where, MeasurementRange.ALL);
        }

        @Override
        public SortedMap<String, SortedSet<String>> answer(NameSource names) {
            return names.tagKeys(where, range);
        }

        @Override
        public SortedMap<String, SortedSet<String>> ofNothing() {
            return Collections.emptySortedMap();
        }
    }

    /**
     * The values that series which match have.
     *
     * @param keys the tags asked for
     * @param valuesMax as that of {@link NameSource#firstTagValues}
     */
    record TagValues(
            SeriesPredicate where, Set<String> keys, Page.Wanted<TagValue> wanted, long valuesMax)
            implements Names<Page<TagValue>> {
        public TagValues(SeriesPredicate where, Set<String> keys, Page.Wanted<TagValue> wanted) {
            this(where, keys, wanted, Long.MAX_VALUE);
        }

        @Override
        public Page<TagValue> answer(NameSource names) {
            return names.firstTagValues(where, keys, wanted, valuesMax);
        }

        @Override
        public Page<TagValue> ofNothing() {
            return Page.empty();
        }

        @Override
        public TagValues within(long bytesMax) {
            return new TagValues(where, keys, wanted.within(bytesMax), valuesMax);
        }

        @Override
        public TagValues ofShards(int shards) {
            return new TagValues(where, keys, wanted.times(shards), valuesMax);
        }
    }

    /**
     * Series that match.
     *
     * @param groups present if only the series that stand for these are needed; others may come too
     */
    record Series(
            SeriesPredicate where, Page.Wanted<SeriesKey> wanted, Optional<FirstGroups.Spec> groups)
            implements Names<Page<SeriesKey>> {
        public Series(SeriesPredicate where, Page.Wanted<SeriesKey> wanted) {
            this(where, wanted, Optional.empty());
        }

        @Override
        public Page<SeriesKey> answer(NameSource names) {
            return groups.isPresent()
                    ? FirstGroups.page(groups.get(), names, where, wanted)
                    : names.series(where, wanted);
        }

        @Override
        public Page<SeriesKey> ofNothing() {
            return Page.empty();
        }

        @Override
        public Series within(long bytesMax) {
            return new Series(where, wanted.within(bytesMax), groups);
        }

        @Override
        public Series ofShards(int shards) {
            return new Series(where, wanted.times(shards), groups);
        }
    }

    /**
     * By measurement: how many series match.
     *
     * @param range as that of {@link Measurements}
     */
    record SeriesCounts(SeriesPredicate where, MeasurementRange range)
            implements Names<SortedMap<String, Long>> {
        /** In place of a count, as from a node of an earlier release. */
        public static final long UNKNOWN = -1;

        @Override
        public SortedMap<String, Long> answer(NameSource names) {
            return names.seriesCounts(where, range);
        }

        @Override
        public SortedMap<String, Long> ofNothing() {
            return Collections.emptySortedMap();
        }
    }

    /**
     * How many series match.
     *
     * @param alone whether no other answer is counted with this one
     */
    record SeriesCount(SeriesPredicate where, boolean alone) implements Names<SeriesSketch> {
        @Override
        public SeriesSketch answer(NameSource names) {
            return names.count(where, alone);
        }

        @Override
        public SeriesSketch ofNothing() {
            return new SeriesSketch();
        }
    }

    /** The fields of a measurement, each with all types that the shard holds of it. */
    record Fields(String measurement) implements OfColumns<Map<String, Set<FieldType>>> {
        @Override
        public MeasurementColumns columns(Map<String, Set<FieldType>> answer) {
            return MeasurementColumns.of(answer);
        }

        @Override
        public Map<String, Set<FieldType>> withColumns(
                Map<String, Set<FieldType>> answer, MeasurementColumns columns) {
            return columns.fields();
        }

        @Override
        public Map<String, Set<FieldType>> answer(ShardContent copy, Means means) {
            return copy.fields(measurement);
        }

        @Override
        public Map<String, Set<FieldType>> ofNothing() {
            return Map.of();
        }
    }

    /** The fields and the tags of a measurement, for a statement that names all columns. */
    record Columns(SeriesPredicate.MeasurementIs series) implements OfColumns<MeasurementColumns> {
        public Columns(String measurement) {
            this(new SeriesPredicate.MeasurementIs(measurement));
        }

        @Override
        public String measurement() {
            return series.name();
        }

        @Override
        public boolean tags() {
            return true;
        }

        @Override
        public MeasurementColumns columns(MeasurementColumns answer) {
            return answer;
        }

        @Override
        public MeasurementColumns withColumns(
                MeasurementColumns answer, MeasurementColumns columns) {
            return columns;
        }

        @Override
        public MeasurementColumns answer(ShardContent copy, Means means) {
            return MeasurementColumns.of(copy.fields(measurement()), copy.tagKeys(series));
        }

        @Override
        public MeasurementColumns ofNothing() {
            return MeasurementColumns.of(Map.of());
        }
    }

    /**
     * @param fields each with all its types
     */
    record MeasurementColumns(Map<String, Set<FieldType>> fields, SortedSet<String> tags) {
        /** Without tags. */
        public static MeasurementColumns of(Map<String, Set<FieldType>> fields) {
            return new MeasurementColumns(fields, Collections.emptySortedSet());
        }

        /**
         * @param tags by measurement: of this one alone
         */
        public static MeasurementColumns of(
                Map<String, Set<FieldType>> fields, SortedMap<String, SortedSet<String>> tags) {
            SortedSet<String> all = new TreeSet<>();
            tags.values().forEach(all::addAll);
            return new MeasurementColumns(fields, all);
        }
    }

    /**
     * By measurement: the fields of those that have a series which matches.
     *
     * @param range as that of {@link Measurements}
     */
    record FieldsByMeasurement(SeriesPredicate where, MeasurementRange range)
            implements Names<SortedMap<String, Map<String, Set<FieldType>>>> {
        public FieldsByMeasurement(SeriesPredicate where) {
            this(where, MeasurementRange.ALL);
        }

        @Override
        public SortedMap<String, Map<String, Set<FieldType>>> answer(NameSource names) {
            return names.fieldsByMeasurement(where, range);
        }

        @Override
        public SortedMap<String, Map<String, Set<FieldType>>> ofNothing() {
            return Collections.emptySortedMap();
        }
    }

    /** What a scan of so much time would read; reads nothing. */
    record Cost(SeriesPredicate series, long minTime, long maxTime) implements Question<ScanCost> {
        @Override
        public ScanCost answer(ShardContent copy, Means means) {
            return copy.cost(series, minTime, maxTime);
        }

        @Override
        public ScanCost ofNothing() {
            return ScanCost.NONE;
        }
    }

    /**
     * What the rows of some series come to, computed where they lie.
     *
     * @param heldMax heap above which the answer is a {@link TooManyValuesException}
     * @param progress as that of a scan
     */
    record Totals(
            SeriesPredicate series,
            Aggregation what,
            long heldMax,
            Optional<ScanProgress> progress,
            QuantilePass pass)
            implements Question<GroupTotals> {
        /** Of totals that keep values and are sent: a group goes in one message. */
        private static final long SENT_BYTES_MAX = 32 << 20;

        public Totals(SeriesPredicate series, Aggregation what) {
            this(series, what, Long.MAX_VALUE, Optional.empty(), QuantilePass.WHOLE);
        }

        public Totals in(QuantilePass other) {
            return other == pass ? this : new Totals(series, what, heldMax, progress, other);
        }

        /** The same for a caller who merges the totals of all shards that are asked. */
        public Totals acrossShards() {
            RowSink.Edge edge = what.edge();
            return edge == RowSink.Edge.NONE
                    ? this
                    : new Totals(
                            series,
                            what,
                            heldMax,
                            Optional.of(
                                    new ScanProgress(
                                            edge == RowSink.Edge.FIRST, Optional.of(what.tags()))),
                            pass);
        }

        @Override
        public GroupTotals answer(ShardContent copy, Means means) {
            if (heldMax == Long.MAX_VALUE) {
                return new TotalsScan(this, means.holding).of(copy, means);
            }
            BoundedHolding bounded = new BoundedHolding(means.holding, heldMax);
            GroupTotals totals = new TotalsScan(this, bounded).of(copy, means);
            bounded.lift();
            return totals;
        }

        @Override
        public Totals within(long bytesMax) {
            return what.keepsValues()
                    ? new Totals(series, what, Math.min(bytesMax, SENT_BYTES_MAX), progress, pass)
                    : this;
        }

        /** The rows that count. */
        public ShardContent.Scan scan() {
            return scan(what.times().ascending(), Optional.empty());
        }

        ShardContent.Scan scan(boolean ascending, Optional<ShardContent.Filter> filter) {
            return new ShardContent.Scan(
                    series,
                    what.fields(),
                    what.firstTime(),
                    what.lastTime(),
                    ascending,
                    Long.MAX_VALUE,
                    what.ranges(),
                    Optional.empty(),
                    filter,
                    progress,
                    what.onlyCounted());
        }

        /** The answer by the rows of {@link #scan}, without the statistics of blocks. */
        public GroupTotals of(Iterator<SeriesColumns> rows, Holding holding) {
            return new TotalsScan(this, holding).of(rows, ThinningChoice.ofSentRows(this));
        }

        @Override
        public GroupTotals ofNothing() {
            return new GroupTotals(what, Holding.UNBOUNDED);
        }
    }

    /** The rows of a scan, if they are few; they need no stream then. */
    record FewRows(ShardContent.Scan scan) implements Question<Optional<List<SeriesColumns>>> {
        @Override
        public Optional<List<SeriesColumns>> answer(ShardContent copy, Means means) {
            return ShortReads.rows(copy, scan, Allowance.ofLittle(), means);
        }

        @Override
        public Optional<List<SeriesColumns>> ofNothing() {
            return Optional.of(List.of());
        }
    }

    /**
     * The fields of a measurement, and, where little is to be read, what its rows come to: one
     * exchange for a statement that was planned with the fields of a while ago.
     *
     * @param measurement "" if no fields are wanted
     * @param scan that of the totals, made once for all shards
     */
    record Planned(String measurement, Totals totals, ShardContent.Scan scan, Allowance allowance)
            implements OfColumns<PlannedTotals> {
        public Planned(String measurement, Totals totals, Allowance allowance) {
            this(measurement, totals, totals.scan(), allowance);
        }

        @Override
        public MeasurementColumns columns(PlannedTotals answer) {
            return MeasurementColumns.of(answer.fields());
        }

        @Override
        public PlannedTotals withColumns(PlannedTotals answer, MeasurementColumns columns) {
            return new PlannedTotals(columns.fields(), answer.totals());
        }

        @Override
        public PlannedTotals answer(ShardContent copy, Means means) {
            return new PlannedTotals(
                    measurement.isEmpty() ? Map.of() : copy.fields(measurement),
                    ShortReads.totals(copy, this, means));
        }

        @Override
        public PlannedTotals ofNothing() {
            return new PlannedTotals(Map.of(), Optional.of(totals.ofNothing()));
        }

        @Override
        public Planned within(long bytesMax) {
            return new Planned(measurement, totals.within(bytesMax), scan, allowance);
        }
    }

    /**
     * @param fields as {@link Fields} has them
     * @param totals empty if they have to be asked for alone
     */
    record PlannedTotals(Map<String, Set<FieldType>> fields, Optional<GroupTotals> totals) {}

    /**
     * As {@link Planned}, for the rows of a scan.
     *
     * @param names of the measurement whose fields are wanted; of "" for none
     * @param tags whether its tags are wanted too
     */
    record PlannedScan(Columns names, boolean tags, ShardContent.Scan scan, Allowance allowance)
            implements OfColumns<PlannedRows> {
        public PlannedScan(
                String measurement, boolean tags, ShardContent.Scan scan, Allowance allowance) {
            this(new Columns(measurement), tags, scan, allowance);
        }

        @Override
        public String measurement() {
            return names.measurement();
        }

        @Override
        public MeasurementColumns columns(PlannedRows answer) {
            return answer.columns();
        }

        @Override
        public PlannedRows withColumns(PlannedRows answer, MeasurementColumns columns) {
            return new PlannedRows(columns, answer.rows());
        }

        @Override
        public PlannedRows answer(ShardContent copy, Means means) {
            return new PlannedRows(
                    tags
                            ? names.answer(copy, means)
                            : MeasurementColumns.of(copy.fields(measurement())),
                    ShortReads.rows(copy, scan, allowance, means));
        }

        @Override
        public PlannedRows ofNothing() {
            return new PlannedRows(MeasurementColumns.of(Map.of()), Optional.of(List.of()));
        }
    }

    /**
     * @param rows empty if they need a scan of their own
     */
    record PlannedRows(MeasurementColumns columns, Optional<List<SeriesColumns>> rows) {}
}
