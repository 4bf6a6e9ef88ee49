package io.annealdb.query.select;

import io.annealdb.points.FieldType;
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
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.plan.RowExpr;
import io.annealdb.query.rows.GroupHeads;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.MergedSeries;
import io.annealdb.query.rows.RowFetch;
import io.annealdb.query.rows.RowOrder;
import io.annealdb.query.rows.Runs;
import io.annealdb.query.rows.SeriesGroups;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** A SELECT of rows as they are stored, or of what is computed from each of them. */
final class StoredSelect extends SelectRun {
    /** Of a group that is written down in one piece. */
    private static final long ROWS_AT_ONCE_MAX = 1_024;

    private final BoundSelect bound;
    private final List<MeasurementRead> reads;
    private final OpenShards shards;
    private final StoredColumns plain; // where nothing is computed; else null
    private final RowOrder order;
    private final FieldType[] fieldTypes;
    private List<MeasurementRead> fetched; // by isAsPlanned; else null
    private SeriesGroups members; // where groups are read one by one; else null
    private GroupHeads heads; // where few rows of each group are needed; else null

    /**
     * @param shards in which the reads are, those of subqueries aside
     * @param release gives back the shards; run once
     */
    StoredSelect(
            BoundSelect bound,
            List<MeasurementRead> reads,
            OpenShards shards,
            QueryContext context,
            Runnable release) {
        super(bound, context, release);
        this.bound = bound;
        this.shards = shards;
        List<ColumnRef> fields = bound.columns().stream().filter(ColumnRef::field).toList();
        List<ColumnReader.Wanted> wanted = fields.stream().map(ColumnReader.Wanted::of).toList();
        List<String> tags =
                bound.columns().stream().filter(ColumnRef::tag).map(ColumnRef::name).toList();
        this.reads =
                reads.stream()
                        .map(read -> read.showing(wanted, tags))
                        .filter(MeasurementRead::givesRows)
                        .toList();
        this.plain = PlainColumns.of(bound);
        this.order = RowOrder.of(bound);
        this.fieldTypes = fields.stream().map(ColumnRef::type).toArray(FieldType[]::new);
    }

    @Override
    boolean isAsPlanned() {
        if (reads.size() != 1 || limitsSeries()) {
            return false;
        }
        fetched =
                new RowFetch(shards, context)
                        .ifAsPlanned(reads.get(0), RawRows.lookedAt(bound.select()))
                        .map(List::of)
                        .orElse(null);
        return fetched != null;
    }

    @Override
    protected Iterator<GroupKey> begin() {
        CompiledSelect select = bound.select();
        boolean listed = limitsSeries();
        List<MeasurementRead> together = fetched;
        if (together == null) {
            together = MeasurementRead.together(reads);
            if (!listed) {
                together = new RowFetch(shards, context).of(together, RawRows.lookedAt(select));
            }
        }
        if (listed) {
            members = new SeriesGroups(together, bound, shards, context);
        }
        // Rows that are read together have one type a column.
        boolean oneType = bound.columns().stream().noneMatch(ColumnRef::asStored);
        if (oneType && readTogether(RawRows.lookedAt(select))) {
            GroupHeads first =
                    new GroupHeads(
                            together,
                            bound,
                            listed ? members.keys() : null,
                            plain,
                            fieldTypes,
                            order,
                            RawRows.lookedAt(select),
                            context);
            if (first.read()) {
                heads = first;
                return heads;
            }
        }
        if (!listed) {
            members = new SeriesGroups(together, bound, shards, context);
        }
        return GroupKey.ordered(members.keys().toArray(GroupKey[]::new), select.ascending())
                .iterator();
    }

    /**
     * Whether the rows of all groups may come out of one scan: not those of a single group, which
     * are merged as they come, unless few are wanted; and not if each group's scan would end early.
     */
    private boolean readTogether(long rowsMax) {
        return rowsMax == Long.MAX_VALUE
                ? (!bound.dimensions().isEmpty() || reads.size() > 1)
                        && reads.stream().allMatch(MeasurementRead::rereadable)
                : reads.stream().allMatch(read -> read.everyRowCounts() && read.limitable());
    }

    @Override
    protected Iterator<Object[]> rows(GroupKey group, QueryContext ofGroup) {
        return heads != null
                ? rows(heads.runs())
                : rows(
                        new MergedSeries(
                                members.parts(group),
                                order,
                                RawRows.lookedAt(bound.select()),
                                ofGroup));
    }

    private Iterator<Object[]> rows(List<StoredRun> runs) {
        return rows(new MergedSeries(Runs.byColumn(runs, fieldTypes), order, context));
    }

    private Iterator<Object[]> rows(MergedSeries merged) {
        RawRows rows = new RawRows(bound, merged);
        return plain == null ? rows : new PlainRows(plain, rows, merged);
    }

    @Override
    public Optional<Iterator<SeriesBlock>> blocks() {
        if (reads.size() != 1 || begun() || plain == null || bound.select().rowOffset() > 0) {
            return Optional.empty();
        }
        groups();
        if (heads == null) {
            return Optional.empty();
        }
        boolean few = isFew(RawRows.lookedAt(bound.select())) || isFew(heads.longest());
        return few
                ? Optional.of(
                        new HeadBlocks(
                                heads, this::merged, blockOf(reads.get(0).measurement()), context))
                : Optional.empty();
    }

    private static boolean isFew(long rows) {
        return rows <= ROWS_AT_ONCE_MAX;
    }

    private RowBlock merged(List<StoredRun> runs) {
        int rows = runs.stream().mapToInt(run -> run.times().length).sum();
        return ((PlainRows) rows(runs)).nextBlock(rows);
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
                            && bound.columns().stream().noneMatch(ColumnRef::asStored)
                            && bound.outputs().stream().allMatch(RowExpr.Place.class::isInstance);
            if (!plain) {
                return null;
            }
            int[] read = new int[bound.columns().size()]; // where each column stands in a run
            int fields = 0;
            for (int i = 0; i < read.length; i++) {
                read[i] = bound.columns().get(i).field() ? fields++ : -1;
            }
            int[] shown =
                    bound.outputs().stream()
                            .mapToInt(each -> ((RowExpr.Place) each).at())
                            .toArray();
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
