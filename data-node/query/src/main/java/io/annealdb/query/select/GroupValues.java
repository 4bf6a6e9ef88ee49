package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import com.google.common.math.LongMath;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.query.QueryContext;
import io.annealdb.query.exec.ColumnReader;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CallInput;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.rows.GroupChoice;
import io.annealdb.query.rows.GroupHeads;
import io.annealdb.query.rows.GroupWindows;
import io.annealdb.query.rows.HeadForm;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.OrderedRows;
import io.annealdb.query.rows.RowOrder;
import io.annealdb.query.rows.SeriesGroups;
import io.annealdb.query.rows.SortedGroups;
import io.annealdb.query.rows.TimeBatches;
import io.annealdb.query.transform.Transformations;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The values that transformations work on as they are stored, group by group: of all groups by one
 * scan where that is possible, else by one for each group.
 */
final class GroupValues {
    private final BoundSelect bound;
    private final Map<ColumnRef, Integer> columns = new HashMap<>();
    private final GroupWindows windows; // null where one scan reads all groups
    private final SortedGroups heads; // null where each is read for itself

    private GroupValues(BoundSelect bound, GroupWindows windows, SortedGroups heads) {
        this.bound = bound;
        this.windows = windows;
        this.heads = heads;
        fields(bound).forEach(field -> columns.put(field, columns.size()));
    }

    /**
     * Of groups that are each read for itself.
     *
     * @param inOrder as they will be asked for
     */
    static GroupValues of(
            BoundSelect bound, SeriesGroups listed, List<GroupKey> inOrder, QueryContext context) {
        List<ColumnReader.Wanted> wanted = Each.map(fields(bound), ColumnReader.Wanted::of);
        GroupWindows windows =
                new GroupWindows(
                        listed,
                        inOrder,
                        read ->
                                (read.gives(wanted) ? read : read.wanting(wanted))
                                        .firstOfEachSeries(rowsNeeded(bound)),
                        Long.MAX_VALUE,
                        context);
        return new GroupValues(bound, windows, null);
    }

    /** What one scan of all groups would read; empty if there can be no such scan. */
    static Optional<List<MeasurementRead>> oneScan(BoundSelect bound, List<MeasurementRead> reads) {
        List<ColumnRef> fields = fields(bound);
        if (fields.isEmpty() || isOneStream(bound, reads)) {
            return Optional.empty();
        }
        List<ColumnReader.Wanted> wanted = Each.map(fields, ColumnReader.Wanted::of);
        List<MeasurementRead> wanting = Each.map(reads, read -> read.wanting(wanted));
        long rowsMax = rowsNeeded(bound);
        return Optional.of(
                Each.map(
                        MeasurementRead.together(Each.filter(wanting, MeasurementRead::hasAny)),
                        read -> read.firstOfEachSeries(rowsMax)));
    }

    /**
     * How many rows of each series decide the results that a LIMIT shows. Of several fields a row
     * may have only one, so all are read.
     */
    private static long rowsNeeded(BoundSelect bound) {
        if (bound.select().limit() == 0 || fields(bound).size() > 1) {
            return Long.MAX_VALUE;
        }
        long withoutResult =
                bound.calls().stream().mapToLong(GroupValues::timesWithoutResult).max().orElse(0);
        return LongMath.saturatedAdd(bound.select().rowsNeeded(), withoutResult);
    }

    private static long timesWithoutResult(CallSpec call) {
        return call instanceof CallSpec.Transformation transformation
                        && transformation.input() instanceof ColumnRef
                        && transformation.lookback() == 0
                ? Transformations.timesWithoutResult(
                        transformation.function(), transformation.parameters())
                : Long.MAX_VALUE;
    }

    /** Of groups that one scan has read. */
    static GroupValues of(BoundSelect bound, SortedGroups heads) {
        return new GroupValues(bound, null, heads);
    }

    /**
     * The scan of all groups.
     *
     * @param reads as {@link #oneScan} has them
     * @param groupsAscend the order in which groups are wanted
     */
    static GroupHeads scan(
            BoundSelect bound,
            List<MeasurementRead> reads,
            GroupChoice choice,
            boolean groupsAscend,
            QueryContext context) {
        HeadForm form =
                new HeadForm(
                        null,
                        fields(bound).stream().map(ColumnRef::type).toArray(FieldType[]::new),
                        RowOrder.byTime(bound.select().ascending()),
                        groupsAscend,
                        Long.MAX_VALUE,
                        Iterables.all(reads, MeasurementRead::ofSubquery));
        return new GroupHeads(
                reads, SeriesGroups.sortedDimensions(bound), choice.shown(), form, context);
    }

    /** Whether there is one group, in one source at most: it gains nothing from being held. */
    private static boolean isOneStream(BoundSelect bound, List<MeasurementRead> reads) {
        return bound.dimensions().isEmpty() && Each.sum(reads, read -> read.sources().size()) <= 1;
    }

    private static List<ColumnRef> fields(BoundSelect bound) {
        Set<ColumnRef> columns = new LinkedHashSet<>();
        bound.calls().forEach(call -> gather(call, columns));
        return Each.filter(List.copyOf(columns), ColumnRef::field);
    }

    private static void gather(CallInput input, Set<ColumnRef> columns) {
        if (input instanceof ColumnRef column) {
            columns.add(column);
        } else if (input instanceof CallSpec.Transformation transformation) {
            gather(transformation.input(), columns);
        }
    }

    /** Of the group that was given last. */
    Rows rows(GroupKey group, QueryContext ofGroup) {
        if (heads != null) {
            return new Rows(columns, heads::rows);
        }
        RowOrder order = RowOrder.byTime(bound.select().ascending());
        return new Rows(
                columns,
                () -> TimeBatches.of(windows.parts(group), order, Long.MAX_VALUE, ofGroup));
    }

    /**
     * The stored rows of one group.
     *
     * @param columns the index that each field has in them
     * @param open from the first on, each time it is called
     */
    record Rows(Map<ColumnRef, Integer> columns, Supplier<OrderedRows> open) {
        /** Of a group that has none. */
        static final Rows NONE = new Rows(Map.of(), null);

        boolean has(ColumnRef field) {
            return columns.containsKey(field);
        }
    }
}
