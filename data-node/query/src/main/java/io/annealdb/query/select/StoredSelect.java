package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.QueryContext;
import io.annealdb.query.RowBlock;
import io.annealdb.query.SeriesBlock;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRun;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.exec.ColumnReader;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.RowExpr;
import io.annealdb.query.rows.GroupChoice;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.OrderedRows;
import io.annealdb.query.rows.RowFetch;
import io.annealdb.query.rows.RowOrder;
import io.annealdb.query.rows.SeriesGroups;
import io.annealdb.query.rows.TimeBatches;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A SELECT of rows as they are stored, or of what is computed from each of them. */
final class StoredSelect extends SelectRun {
    /** Of a group that is written down in one piece. */
    private static final long ROWS_AT_ONCE_MAX = 1_024;

    private static final long VALUES_AT_ONCE_MAX = 65_536;

    private final BoundSelect bound;
    private final List<MeasurementRead> reads;
    private final OpenShards shards;
    private final StoredColumns plain; // where nothing is computed; else null
    private final NumericSelect numeric; // where rows are computed in columns; else null
    private final long rowsMax;
    private final StoredGroups stored;

    /** Whether there is one group, whose LIMIT may be reached before all shards are read. */
    private final boolean inBatches;

    /**
     * @param shards in which the reads are, those of subqueries aside
     * @param within whether it is a subquery
     * @param release gives back the shards; run once
     */
    StoredSelect(
            BoundSelect bound,
            List<MeasurementRead> reads,
            OpenShards shards,
            boolean within,
            QueryContext context,
            Runnable release) {
        super(bound, context, release);
        this.bound = bound;
        this.shards = shards;
        List<ColumnRef> fields = Each.filter(bound.columns(), ColumnRef::field);
        List<ColumnReader.Wanted> wanted = Each.map(fields, ColumnReader.Wanted::of);
        List<String> tags = Each.map(Each.filter(bound.columns(), ColumnRef::tag), ColumnRef::name);
        this.rowsMax = bound.select().rowsNeeded();
        List<MeasurementRead> shown =
                Each.filter(
                        MeasurementRead.each(reads, read -> read.showing(wanted, tags), context),
                        MeasurementRead::givesRows);
        boolean oneLimitedGroup = limitsMeasurements() && shown.size() == 1;
        this.reads = oneLimitedGroup ? ranked(shown) : shown;
        this.plain = PlainColumns.of(bound);
        this.numeric = plain == null || within ? NumericSelect.of(bound).orElse(null) : null;
        this.stored = new StoredGroups(bound, this.context);
        this.inBatches = oneLimitedGroup && TimeBatches.areWorthIt(this.reads.get(0));
    }

    /** Whether a LIMIT counts the rows of each measurement as a whole. */
    private boolean limitsMeasurements() {
        return rowsMax < Long.MAX_VALUE && bound.dimensions().isEmpty() && !limitsSeries();
    }

    private List<MeasurementRead> together(GroupChoice choice) {
        List<MeasurementRead> together = MeasurementRead.together(choice.narrowed(reads));
        boolean areRanked = reads.size() < 2 && limitsMeasurements();
        return areRanked || rowsMax == Long.MAX_VALUE ? together : ranked(together);
    }

    private List<MeasurementRead> ranked(List<MeasurementRead> some) {
        List<String> groupTags = SeriesGroups.sortedDimensions(bound);
        RowOrder order = RowOrder.of(bound);
        return Each.map(some, read -> read.ranked(groupTags, order));
    }

    /** Whether several measurements are read only until each has reached the LIMIT. */
    private boolean areInBatches(List<MeasurementRead> together) {
        return reads.size() > 1
                && limitsMeasurements()
                && Iterables.any(together, TimeBatches::areWorthIt);
    }

    @Override
    public void expectReads() {
        if (limitsSeries()) {
            return;
        }
        List<MeasurementRead> first = together(GroupChoice.ALL);
        if (inBatches || areInBatches(first)) {
            first = Each.map(first, read -> TimeBatches.first(read, bound.select().ascending()));
        }
        new RowFetch(shards, context).expect(first, rowsMax);
    }

    @Override
    protected Iterator<GroupKey> begin() {
        if (inBatches) {
            SeriesKey untagged = SeriesKey.of(reads.get(0).measurement(), Map.of());
            return List.of(GroupKey.of(untagged, List.of())).iterator();
        }
        GroupChoice choice = choose(reads, shards);
        List<MeasurementRead> together;
        if (choice.listed().isPresent()) {
            together = choice.listed().get().fetched(new RowFetch(shards, context), rowsMax);
        } else {
            together = together(choice);
            if (areInBatches(together)) {
                return stored.beginInBatches(together, plain, shards);
            }
            together = new RowFetch(shards, context).of(together, rowsMax);
        }
        return stored.begin(together, choice, reads.size() > 1, plain, shards);
    }

    @Override
    protected Iterator<Object[]> rows(GroupKey group, QueryContext ofGroup) {
        OrderedRows merged =
                inBatches
                        ? TimeBatches.of(
                                reads.get(0), bound.select().ascending(), this::batch, ofGroup)
                        : stored.rows(group, ofGroup);
        RawRows rows = new RawRows(bound, merged);
        if (numeric != null) {
            return new ComputedRows(numeric, group, rows);
        }
        return plain == null ? rows : new PlainRows(group, plain, rows, merged);
    }

    private OrderedRows batch(MeasurementRead read, QueryContext ofBatch) {
        StoredGroups some = new StoredGroups(bound, ofBatch);
        List<MeasurementRead> few = new RowFetch(shards, ofBatch).of(List.of(read), rowsMax);
        Iterator<GroupKey> keys = some.begin(few, GroupChoice.ALL, false, plain, shards);
        return keys.hasNext() ? some.rows(keys.next(), ofBatch) : some.merged(List.of());
    }

    @Override
    public Optional<Iterator<SeriesBlock>> blocks() {
        if (reads.isEmpty()) {
            return Optional.empty();
        }
        if (numeric != null) {
            return Optional.of(computedBlocks());
        }
        if (begun() || plain == null || bound.select().rowOffset() > 0) {
            return Optional.empty();
        }
        groups();
        SeriesBlockBuilder block = blockBuilder();
        long atOnce = Math.min(ROWS_AT_ONCE_MAX, 1 + VALUES_AT_ONCE_MAX / bound.outputs().size());
        return stored.smallGroups(rowsMax <= atOnce ? Long.MAX_VALUE : atOnce)
                .map(groups -> new HeadBlocks(groups, this::merged, block, context));
    }

    private RowBlock merged(List<StoredRun> runs) {
        int rows = runs.stream().mapToInt(run -> run.times().length).sum();
        OrderedRows merged = stored.merged(runs);
        return PlainRows.block(plain, new RawRows(bound, merged), merged, rows, Long.MAX_VALUE);
    }

    /**
     * Finds what each column of an answer shows, if it shows tags and fields as they are stored.
     */
    private static final class PlainColumns {
        private PlainColumns() {}

        /** Null for a statement that computes something, or fills in what is missing. */
        static StoredColumns of(BoundSelect bound) {
            Fill fill = bound.select().fill();
            boolean plain =
                    bound.calls().isEmpty()
                            && !(fill instanceof Fill.Previous)
                            && !(fill instanceof Fill.Number)
                            && !Iterables.any(bound.columns(), ColumnRef::asStored)
                            && Iterables.all(bound.outputs(), RowExpr.Place.class::isInstance);
            if (!plain) {
                return null;
            }
            int[] read = new int[bound.columns().size()]; // where each column stands in a run
            int fields = 0;
            for (int i = 0; i < read.length; i++) {
                read[i] = bound.columns().get(i).field() ? fields++ : -1;
            }
            int[] shown = Each.toInts(bound.outputs(), each -> ((RowExpr.Place) each).at());
            String[] tags = new String[shown.length];
            int[] places = new int[shown.length];
            FieldType[] types = new FieldType[shown.length];
            int field = 0;
            for (int i = 0; i < shown.length; i++) {
                ColumnRef column = bound.columns().get(shown[i]);
                if (column.tag()) {
                    tags[i] = column.name();
                } else {
                    places[field] = read[shown[i]];
                    types[field++] = column.type();
                }
            }
            return new StoredColumns(
                    tags,
                    bound.missingTag(),
                    Arrays.copyOf(places, field),
                    Arrays.copyOf(types, field));
        }
    }
}
