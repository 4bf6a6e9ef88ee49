package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.query.QueryContext;
import io.annealdb.query.StoredRun;
import io.annealdb.query.exec.ColumnReader;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CallInput;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.rows.CursorMerge;
import io.annealdb.query.rows.GroupHeads;
import io.annealdb.query.rows.GroupWindows;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.OrderedRows;
import io.annealdb.query.rows.RowOrder;
import io.annealdb.query.rows.Runs;
import io.annealdb.query.rows.SeriesGroups;
import io.annealdb.query.rows.TimeBatches;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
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
    private final Map<ColumnRef, GroupWindows> windows; // empty where one scan reads all groups
    private final GroupHeads heads; // null where each is read for itself

    private GroupValues(BoundSelect bound, Map<ColumnRef, GroupWindows> windows, GroupHeads heads) {
        this.bound = bound;
        this.windows = windows;
        this.heads = heads;
    }

    /**
     * Of groups that are each read for itself.
     *
     * @param inOrder as they will be asked for
     */
    static GroupValues of(
            BoundSelect bound, SeriesGroups listed, List<GroupKey> inOrder, QueryContext context) {
        Set<ColumnRef> columns = columns(bound);
        Map<ColumnRef, GroupWindows> windows = new HashMap<>();
        for (ColumnRef column : columns) {
            List<ColumnReader.Wanted> wanted = List.of(ColumnReader.Wanted.of(column));
            windows.put(
                    column,
                    new GroupWindows(
                            listed,
                            inOrder,
                            read -> read.gives(wanted) ? read : read.wanting(wanted),
                            Long.MAX_VALUE,
                            columns.size(),
                            context));
        }
        return new GroupValues(bound, windows, null);
    }

    /**
     * What one scan of all groups would read; empty if there can be no such scan.
     *
     * @param groupsAscend the order in which they are wanted
     */
    static Optional<List<MeasurementRead>> oneScan(
            BoundSelect bound, List<MeasurementRead> reads, boolean groupsAscend) {
        Set<ColumnRef> columns = bound.aggregates().isEmpty() ? columns(bound) : Set.of();
        boolean possible =
                columns.size() == 1
                        && !isOneStream(bound, reads)
                        && groupsAscend == bound.select().ascending()
                        && Iterables.all(reads, MeasurementRead::rereadable);
        if (!possible) {
            return Optional.empty();
        }
        List<ColumnReader.Wanted> wanted =
                List.of(ColumnReader.Wanted.of(columns.iterator().next()));
        List<MeasurementRead> wanting = Each.map(reads, read -> read.wanting(wanted));
        return Optional.of(MeasurementRead.together(Each.filter(wanting, MeasurementRead::hasAny)));
    }

    /**
     * Reads all groups by one scan; null if their values are many.
     *
     * @param reads as {@link #oneScan} has them
     */
    static GroupValues together(
            BoundSelect bound, List<MeasurementRead> reads, QueryContext context) {
        GroupHeads heads =
                new GroupHeads(
                        reads,
                        bound,
                        null,
                        null,
                        new FieldType[] {columns(bound).iterator().next().type()},
                        RowOrder.byTime(bound.select().ascending()),
                        Long.MAX_VALUE,
                        context);
        return heads.read() ? new GroupValues(bound, Map.of(), heads) : null;
    }

    /** Whether there is one group, in one source at most: it gains nothing from being held. */
    private static boolean isOneStream(BoundSelect bound, List<MeasurementRead> reads) {
        return bound.dimensions().isEmpty() && Each.sum(reads, read -> read.sources().size()) <= 1;
    }

    private static Set<ColumnRef> columns(BoundSelect bound) {
        Set<ColumnRef> columns = new HashSet<>();
        bound.calls().forEach(call -> gather(call, columns));
        return columns;
    }

    private static void gather(CallInput input, Set<ColumnRef> columns) {
        if (input instanceof ColumnRef column) {
            columns.add(column);
        } else if (input instanceof CallSpec.Transformation transformation) {
            gather(transformation.input(), columns);
        }
    }

    /**
     * Those that have values, in order; only if all are read by one scan.
     *
     * @param oneByOne as {@link GroupHeads#orElse} has it
     */
    Iterator<GroupKey> keys(Supplier<Iterator<GroupKey>> oneByOne) {
        return heads.orElse(oneByOne);
    }

    /** The rows of the group that was given last. */
    Rows rows(GroupKey group, QueryContext ofGroup) {
        RowOrder order = RowOrder.byTime(bound.select().ascending());
        if (heads != null) {
            List<StoredRun> runs = heads.runs();
            return column ->
                    CursorMerge.of(Runs.byColumn(runs, new FieldType[] {column.type()}), order);
        }
        return column ->
                TimeBatches.of(windows.get(column).parts(group), order, Long.MAX_VALUE, ofGroup);
    }

    /** The rows of one group. */
    interface Rows {
        /** In the statement's order of time, with a field as their first column. */
        OrderedRows with(ColumnRef field);
    }
}
