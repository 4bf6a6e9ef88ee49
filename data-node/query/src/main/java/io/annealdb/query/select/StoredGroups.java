package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import io.annealdb.points.FieldType;
import io.annealdb.query.QueryContext;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRun;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.rows.CursorMerge;
import io.annealdb.query.rows.GroupHeads;
import io.annealdb.query.rows.GroupWindows;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.OrderedRows;
import io.annealdb.query.rows.RowFetch;
import io.annealdb.query.rows.RowOrder;
import io.annealdb.query.rows.Runs;
import io.annealdb.query.rows.SeriesGroups;
import io.annealdb.query.rows.TimeBatches;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The groups of a {@link StoredSelect} in some sources, and the rows of each: out of one scan where
 * groups have few rows, else read group by group. For one thread.
 */
final class StoredGroups {
    private final BoundSelect bound;
    private final RowOrder order;
    private final FieldType[] fieldTypes;
    private final long rowsMax;
    private final QueryContext context;
    private GroupWindows members; // where groups are read one by one; else null
    private GroupHeads heads; // where few rows of each group are needed; else null

    StoredGroups(BoundSelect bound, QueryContext context) {
        this.bound = bound;
        this.order = RowOrder.of(bound);
        this.fieldTypes =
                bound.columns().stream()
                        .filter(ColumnRef::field)
                        .map(ColumnRef::type)
                        .toArray(FieldType[]::new);
        this.rowsMax = RawRows.lookedAt(bound.select());
        this.context = context;
    }

    /**
     * Reads what must be known before the first row; once.
     *
     * @param listed the groups, where series are counted or sliced; else null
     * @param several whether FROM names several measurements
     * @param plain what the answer shows of the rows; null where it computes something
     * @return the groups in the order of the answer
     */
    Iterator<GroupKey> begin(
            List<MeasurementRead> reads,
            SeriesGroups listed,
            boolean several,
            StoredColumns plain,
            OpenShards shards) {
        Set<GroupKey> wanted = listed == null ? null : listed.keys();
        heads = headsOf(reads, wanted, several, plain).filter(GroupHeads::read).orElse(null);
        return headsOrElse(() -> oneByOne(reads, listed, shards));
    }

    /**
     * The same where a limit counts the rows of each of several measurements, and may be reached
     * long before the last shard.
     *
     * @param reads of which nothing is fetched yet
     */
    Iterator<GroupKey> beginInBatches(
            List<MeasurementRead> reads, StoredColumns plain, OpenShards shards) {
        Optional<GroupHeads> first = headsOf(reads, null, true, plain);
        first.ifPresent(some -> some.readInBatches(new RowFetch(shards, context)));
        heads = first.filter(GroupHeads::read).orElse(null);
        return headsOrElse(
                () -> oneByOne(new RowFetch(shards, context).of(reads, rowsMax), null, shards));
    }

    private Iterator<GroupKey> headsOrElse(Supplier<Iterator<GroupKey>> oneByOne) {
        return heads == null ? oneByOne.get() : heads.orElse(oneByOne);
    }

    /** Empty where the rows of all groups cannot come out of one scan. */
    private Optional<GroupHeads> headsOf(
            List<MeasurementRead> reads,
            Set<GroupKey> wanted,
            boolean several,
            StoredColumns plain) {
        // Rows that are read together have one type a column.
        boolean oneType = !Iterables.any(bound.columns(), ColumnRef::asStored);
        return oneType && readTogether(reads, several)
                ? Optional.of(
                        new GroupHeads(
                                reads, bound, wanted, plain, fieldTypes, order, rowsMax, context))
                : Optional.empty();
    }

    private Iterator<GroupKey> oneByOne(
            List<MeasurementRead> reads, SeriesGroups listed, OpenShards shards) {
        heads = null;
        SeriesGroups all =
                listed != null ? listed : SeriesGroups.readOnce(reads, bound, shards, context);
        List<GroupKey> inOrder = all.inOrder(bound.select().ascending());
        members = new GroupWindows(all, inOrder, read -> read, rowsMax, 1, context);
        return inOrder.iterator();
    }

    /**
     * Whether the rows of all groups may come out of one scan: not those of a single group, which
     * are merged as they come, unless few are wanted; and not if each group's scan would end early.
     */
    private boolean readTogether(List<MeasurementRead> reads, boolean several) {
        return rowsMax == Long.MAX_VALUE
                ? (!bound.dimensions().isEmpty() || several)
                        && Iterables.all(reads, MeasurementRead::rereadable)
                : Iterables.all(reads, MeasurementRead::shardsCanLimit);
    }

    /** Empty from the first group on that is read by itself. */
    Optional<GroupHeads> heads() {
        return Optional.ofNullable(heads);
    }

    /** The rows of the group that was given last. */
    OrderedRows rows(GroupKey group, QueryContext ofGroup) {
        return heads != null
                ? merged(heads.runs())
                : TimeBatches.of(members.parts(group), order, rowsMax, ofGroup);
    }

    OrderedRows merged(List<StoredRun> runs) {
        return CursorMerge.of(Runs.byColumn(runs, fieldTypes), order);
    }
}
