package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.FieldRange;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.query.OpenScan;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Exprs;
import io.annealdb.query.exec.ColumnReader;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.PointBudget;
import io.annealdb.query.exec.Prefetch;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.RowFilter;
import io.annealdb.query.exec.ScanFilter;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.plan.FieldRanges;
import io.annealdb.query.plan.SeriesFilter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * One measurement of a FROM, in the shards or the subquery that may hold it: what of it is scanned,
 * and which rows count. For one statement and one thread.
 */
public final class MeasurementRead {
    private final FoundMeasurement found;
    private final Set<String> names;
    private final Map<String, FieldType> fieldsOfStatement;
    private final Expr condition;
    private final SeriesFilter filter;
    private List<FieldRange> ranges;
    private final CompiledSelect select;
    private final PointBudget budget;
    private List<ColumnReader.Wanted> wanted = List.of();
    private RowFilter rows = RowFilter.NONE;
    private ColumnReader reader;
    private boolean everyRow;

    /** Null unless shards are given the condition on fields, or the types that count. */
    private ScanFilter picker;

    /** Null unless only some of the series that the condition picks are wanted. */
    private SeriesPredicate picked;

    private Optional<ShardContent.Ranking> ranking = Optional.empty();
    private long seriesRowsMax = Long.MAX_VALUE;

    /**
     * @param fieldsOfStatement of all that FROM names: a name among them is a field in conditions,
     *     also where this measurement has none, and of that type, whatever it is here
     */
    public MeasurementRead(
            FoundMeasurement found,
            Map<String, FieldType> fieldsOfStatement,
            CompiledSelect select,
            PointBudget budget) {
        this.found = found;
        this.names = Set.of(found.name());
        this.condition = conditionOn(found, select, fieldsOfStatement);
        this.filter = SeriesFilter.ofSelect(condition, fieldsOfStatement::containsKey);
        this.fieldsOfStatement = fieldsOfStatement;
        this.ranges = FieldRanges.of(select.condition(), fieldsOfStatement);
        this.select = select;
        this.budget = budget;
    }

    /** The same of other measurements that FROM names, or of the same one. */
    private MeasurementRead(MeasurementRead of, FoundMeasurement found, Set<String> names) {
        this.found = found;
        this.names = names;
        this.fieldsOfStatement = of.fieldsOfStatement;
        boolean sameKind = found.isSubquery() == of.found.isSubquery();
        this.condition = sameKind ? of.condition : conditionOn(found, of.select, fieldsOfStatement);
        this.filter =
                sameKind
                        ? of.filter
                        : SeriesFilter.ofSelect(condition, fieldsOfStatement::containsKey);
        this.ranges = of.ranges;
        this.select = of.select;
        this.budget = of.budget;
        this.picked = of.picked;
    }

    private static Expr conditionOn(
            FoundMeasurement found, CompiledSelect select, Map<String, FieldType> fields) {
        return found.isSubquery()
                ? SeriesFilter.equatingMissingTags(select.condition(), fields::containsKey)
                : select.condition();
    }

    /**
     * The same under another condition; no columns are wanted of them yet.
     *
     * @param reads of one part of a plan
     */
    public static List<MeasurementRead> under(List<MeasurementRead> reads, CompiledSelect select) {
        if (reads.isEmpty()) {
            return reads;
        }
        MeasurementRead first = reads.get(0);
        MeasurementRead narrowed =
                new MeasurementRead(first.found, first.fieldsOfStatement, select, first.budget);
        return Each.map(reads, read -> narrowed.ofOther(read.found));
    }

    /** Of another measurement of the same statement; no columns are wanted of it yet. */
    public MeasurementRead ofOther(FoundMeasurement other) {
        return new MeasurementRead(this, other, Set.of(other.name()));
    }

    /**
     * Says of each read what it is to give. Neighbours with the same fields share all that follows
     * from that: there may be very many.
     *
     * @param reads of one part of a plan
     * @param columns calls {@link #wanting} or {@link #showing}
     */
    public static List<MeasurementRead> each(
            List<MeasurementRead> reads,
            UnaryOperator<MeasurementRead> columns,
            QueryContext context) {
        List<MeasurementRead> out = new ArrayList<>(reads.size());
        MeasurementRead last = null;
        for (MeasurementRead read : reads) {
            context.checkCancelled();
            boolean alike =
                    last != null && last.picked == read.picked && last.found.isReadLike(read.found);
            last = alike ? last.copy(read.found, read.names) : columns.apply(read);
            out.add(last);
        }
        return out;
    }

    /** Those that have any of some fields, to give these; reads as for {@link #each}. */
    public static List<MeasurementRead> giving(
            List<MeasurementRead> reads, List<ColumnRef> fields, QueryContext context) {
        List<ColumnReader.Wanted> wanted = Each.map(fields, ColumnReader.Wanted::of);
        return Each.filter(
                each(reads, read -> read.wanting(wanted), context), MeasurementRead::hasAny);
    }

    /**
     * The same rows in fewer reads: measurements in the same shards, or the same subquery, are read
     * by one scan of each, as far as their fields have the same types. A measurement that FROM
     * names twice is read twice.
     *
     * @param reads of one statement, all to give the same columns
     */
    public static List<MeasurementRead> together(List<MeasurementRead> reads) {
        return reads.size() < 2 ? reads : JointRead.of(reads);
    }

    /** Whether another one reads the same series of the same sources, but for its measurement. */
    boolean hasSourcesOf(MeasurementRead other) {
        return picked == other.picked && sources().equals(other.sources());
    }

    FoundMeasurement found() {
        return found;
    }

    /** The same columns of more measurements, which have these fields together. */
    MeasurementRead widened(Set<String> measurements, Map<String, FieldType> fields) {
        MeasurementRead all = new MeasurementRead(this, found.withFields(fields), measurements);
        all.want(wanted);
        all.everyRow = everyRow;
        return all;
    }

    /** The same rows, out of other sources. */
    public MeasurementRead from(List<SeriesSource> sources) {
        return copy(found.withSources(sources), names);
    }

    private MeasurementRead copy(FoundMeasurement where, Set<String> measurements) {
        MeasurementRead other = new MeasurementRead(this, where, measurements);
        other.wanted = wanted;
        other.rows = rows;
        other.reader = reader;
        other.picker = picker;
        other.everyRow = everyRow;
        other.ranking = ranking;
        other.seriesRowsMax = seriesRowsMax;
        return other;
    }

    /**
     * The same for a reader who needs so many rows of each series; any of the others may come too.
     */
    public MeasurementRead firstOfEachSeries(long rowsMax) {
        MeasurementRead other = from(sources());
        other.seriesRowsMax = rowsMax;
        return other;
    }

    boolean limitsEachSeries() {
        return seriesRowsMax < Long.MAX_VALUE;
    }

    /** The same of only some series. */
    MeasurementRead among(SeriesPredicate some) {
        MeasurementRead other = from(sources());
        other.picked = some;
        return other;
    }

    /**
     * The same for a reader who needs only the rows with a number in a range; others may come too.
     *
     * @param type in which the field is read: shards compare values as they are stored
     */
    public MeasurementRead within(FieldRange range, FieldType type) {
        if (found.fields().get(range.field()) != type
                || found.mixedFields().contains(range.field())) {
            return this;
        }
        MeasurementRead other = from(sources());
        other.ranges = new ArrayList<>(ranges);
        other.ranges.add(range);
        return other;
    }

    /** The same of only some of its measurements; at least one. */
    MeasurementRead of(Set<String> measurements) {
        return copy(found, measurements);
    }

    /** The same for a statement whose limit counts the rows of each group of some tags. */
    public MeasurementRead ranked(List<String> groupTags, RowOrder order) {
        MeasurementRead other = from(sources());
        other.ranking =
                shardsCanLimit()
                        ? Optional.of(new ShardContent.Ranking(groupTags, order.tags()))
                        : Optional.empty();
        return other;
    }

    public String measurement() {
        return found.name();
    }

    /** The names of the fields that it has. */
    public Set<String> fields() {
        return found.fields().keySet();
    }

    /** More than one where reads were put {@link #together}. */
    public Set<String> measurements() {
        return names;
    }

    public List<SeriesSource> sources() {
        return found.sources();
    }

    /** Whether every row of {@link #series} in the time range counts, and none needs a look. */
    public boolean everyRowCounts() {
        return filter.exact() && !found.subquery();
    }

    /** Whether shards count just the rows that are shown, and so can stop at a limit. */
    public boolean shardsCanLimit() {
        return picker != null || everyRowCounts() && limitable();
    }

    /** Whether a scan without a filter may stop at a limit: all rows are shown that it counts. */
    private boolean limitable() {
        return filter.exact() && !leavesOutTypes();
    }

    /** Whether a field that is wanted has values of a type that it is not read in. */
    private boolean leavesOutTypes() {
        for (ColumnReader.Wanted column : wanted) {
            Set<String> leftOut = column.asStored() ? found.hiddenFields() : found.mixedFields();
            if (leftOut.contains(column.name())) {
                return true;
            }
        }
        return false;
    }

    /** Whether the rows are a subquery's answer. */
    public boolean ofSubquery() {
        return found.subquery();
    }

    /** Whether that subquery groups by tags of its own. */
    boolean ofGroupedSubquery() {
        return found.subquery() && !found.subqueryTags().isEmpty();
    }

    /** Whether rows may be read twice: a subquery would be run again. */
    public boolean rereadable() {
        return !found.subquery();
    }

    /** That of the statement, in which its scans count. */
    public PointBudget budget() {
        return budget;
    }

    /** Series of which a row may count. */
    public SeriesPredicate series() {
        return series(names);
    }

    /** The same in any measurement. */
    public SeriesPredicate seriesOfCondition() {
        return filter.series();
    }

    /** The same of a group, and perhaps of others that have tags where it has none. */
    SeriesPredicate series(GroupKey group) {
        return withTags(series(Set.of(group.measurement())), group);
    }

    /** The same of several groups. */
    SeriesPredicate series(Collection<GroupKey> groups) {
        List<SeriesPredicate> each = new ArrayList<>();
        for (GroupKey group : groups) {
            each.add(withTags(new SeriesPredicate.MeasurementIs(group.measurement()), group));
        }
        return meetingCondition(new SeriesPredicate.Any(each));
    }

    private static SeriesPredicate withTags(SeriesPredicate some, GroupKey group) {
        List<SeriesPredicate> parts = new ArrayList<>();
        parts.add(some);
        group.tagMap()
                .forEach((tag, value) -> {
                    if (!value.isEmpty()) {
                        parts.add(new SeriesPredicate.TagIs(tag, value));
                    }
                });
        return parts.size() == 1 ? parts.get(0) : new SeriesPredicate.All(parts);
    }

    private SeriesPredicate series(Set<String> measurements) {
        List<SeriesPredicate> of = Each.map(measurements, SeriesPredicate.MeasurementIs::new);
        return meetingCondition(of.size() == 1 ? of.get(0) : new SeriesPredicate.Any(of));
    }

    private SeriesPredicate meetingCondition(SeriesPredicate named) {
        return new SeriesPredicate.All(
                picked == null
                        ? List.of(named, filter.series())
                        : List.of(named, filter.series(), picked));
    }

    /** The same, to give some columns, of the rows that have a value in one of them. */
    public MeasurementRead wanting(List<ColumnReader.Wanted> columns) {
        MeasurementRead other = new MeasurementRead(this, found, names);
        other.want(columns);
        return other;
    }

    /**
     * The same, to give some columns, of all rows that may be shown beside some tags: those of a
     * subquery also where they have no value in any of the columns.
     */
    public MeasurementRead showing(List<ColumnReader.Wanted> columns, List<String> shownTags) {
        MeasurementRead other = wanting(columns);
        other.everyRow =
                found.subquery()
                        && (other.hasAny()
                                || shownTags.stream().anyMatch(found.subqueryTags()::contains));
        return other;
    }

    /** Says which columns a scan is to give, before the columns that conditions need. */
    private void want(List<ColumnReader.Wanted> columns) {
        List<ColumnReader.Wanted> all = new ArrayList<>(columns);
        if (!filter.exact()) {
            Expr residual = SeriesFilter.residual(condition, fieldsOfStatement::containsKey);
            rows = RowFilter.of(residual, fieldsOfStatement, found.mixedFields(), ranges);
            all.addAll(rows.columns());
        }
        wanted = List.copyOf(columns);
        reader = new ColumnReader(all, found::mayGive);
        boolean sent =
                (rows.hasCondition() || leavesOutTypes()) && rows.canBeSent() && rereadable();
        picker = sent ? new ScanFilter(reader, rows) : null;
    }

    /** Whether these are the columns that it gives. */
    public boolean gives(List<ColumnReader.Wanted> columns) {
        return wanted.equals(columns);
    }

    /** How many fields a scan reads. */
    int scannedFields() {
        return reader.scanned().size();
    }

    /** Which rows count, once it is known which columns are wanted. */
    public RowFilter rowFilter() {
        return rows;
    }

    /** The names that the condition takes for tags. */
    public List<String> tagsOfCondition() {
        return Each.map(
                Each.filter(
                        Exprs.references(select.condition()),
                        ref -> !SeriesFilter.isFieldOf(ref, fieldsOfStatement.keySet())),
                Expr.VarRef::name);
    }

    /** Whether the measurement has any of the columns wanted. */
    public boolean hasAny() {
        return Iterables.any(wanted, found::mayGive);
    }

    /** Whether any row may be shown: where no field is wanted, tags alone are worth none. */
    public boolean givesRows() {
        return everyRow || hasAny();
    }

    /**
     * The rows of several sources that count, one source after the other: in the time range,
     * meeting the condition, with a value in one of the columns wanted. Series by series, in the
     * statement's order of time.
     *
     * @param rowsMax rows of a series, in all sources together, after which no more are needed;
     *     more may come all the same
     */
    public SourceScans scans(List<SeriesSource> some, long rowsMax, QueryContext context) {
        return scans(some, rowsMax, Optional.empty(), context);
    }

    /** The same of all its sources, where so many rows are needed of each group of some tags. */
    SourceScans scansOfGroups(List<String> tags, long rowsMax, QueryContext context) {
        // A series that ends at a lower limit of its own does not fill its group.
        Optional<List<String>> groups =
                seriesRowsMax < rowsMax ? Optional.empty() : Optional.of(tags);
        return scans(sources(), rowsMax, groups, context);
    }

    private SourceScans scans(
            List<SeriesSource> some,
            long rowsMax,
            Optional<List<String>> groupTags,
            QueryContext context) {
        ShardContent.Scan scan = scanOf(series(), Long.MIN_VALUE, Long.MAX_VALUE, rowsMax);
        return scans(some, some.size() > 1 ? scan.limitedAcrossShards(groupTags) : scan, context);
    }

    /**
     * @param scan as {@link #scanOf} makes it
     */
    SourceScans scans(List<SeriesSource> some, ShardContent.Scan scan, QueryContext context) {
        return new SourceScans(
                some, source -> scan(source::scan, scan, context), prefetch(some, scan));
    }

    /** All that several sources give to a scan, for {@link FetchedRows}. */
    SourceScans unfiltered(List<SeriesSource> some, ShardContent.Scan scan, QueryContext context) {
        return new SourceScans(
                some, source -> endingWith(context, source.scan(scan)), prefetch(some, scan));
    }

    private Prefetch prefetch(List<SeriesSource> some, ShardContent.Scan scan) {
        return scan.minTime() > scan.maxTime() ? Prefetch.NONE : found.prefetch(some, scan);
    }

    /** Whether one of its shards is read on another node. */
    boolean isElsewhere(ShardSource shard) {
        return found.shards().isElsewhere(shard);
    }

    /** The same of one source, for one who reads other sources first. */
    Iterator<SeriesColumns> scanSoon(
            SeriesSource source, ShardContent.Scan scan, QueryContext context) {
        return scan(source::scanSoon, scan, context);
    }

    private Iterator<SeriesColumns> scan(
            Function<ShardContent.Scan, Iterator<SeriesColumns>> source,
            ShardContent.Scan scan,
            QueryContext context) {
        if (scan.minTime() > scan.maxTime()) {
            return Collections.emptyIterator();
        }
        return new PickedRuns(
                endingWith(context, source.apply(scan)),
                scanned -> {
                    context.checkCancelled();
                    SeriesColumns counted = rows.counted(reader.read(scanned), everyRow);
                    budget.add(found.subquery() ? 0 : counted.size());
                    return counted.size() == 0 ? null : counted;
                });
    }

    /** A LIMIT leaves scans unfinished; they would pile up, group after group. */
    private static Iterator<SeriesColumns> endingWith(
            QueryContext context, Iterator<SeriesColumns> scan) {
        if (scan instanceof OpenScan open) {
            context.room().onClose(open::abandon);
        }
        return scan;
    }

    /**
     * What a source is asked for.
     *
     * @param minTime included, like the last
     */
    ShardContent.Scan scanOf(SeriesPredicate series, long minTime, long maxTime, long rowsMax) {
        long limit = Math.min(rowsMax, seriesRowsMax);
        return new ShardContent.Scan(
                series,
                reader.scanned(),
                Math.max(minTime, select.minTime(select.lookback())),
                Math.min(maxTime, select.maxTime(select.lookback())),
                select.ascending(),
                limitable() ? limit : Long.MAX_VALUE,
                ranges,
                picker == null ? ranking : Optional.empty(),
                Optional.ofNullable(picker).map(by -> new ShardContent.Filter(by, limit, ranking)));
    }

    /** A question about the series that may have a point in the time that is read. */
    <A> Question<A> inTime(NameQuestion<A> question, List<ShardSource> shards) {
        long minTime = select.minTime(select.lookback());
        long maxTime = select.maxTime(select.lookback());
        return Iterables.all(shards, shard -> shard.isWithin(minTime, maxTime))
                ? question
                : new Question.InTime<>(question, minTime, maxTime, true);
    }
}
