package io.annealdb.query.select;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterables;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.query.QueryContext;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRun;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.rows.GroupChoice;
import io.annealdb.query.rows.GroupHeads;
import io.annealdb.query.rows.GroupWindows;
import io.annealdb.query.rows.HeadForm;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.OrderedRows;
import io.annealdb.query.rows.RowFetch;
import io.annealdb.query.rows.RowOrder;
import io.annealdb.query.rows.SeriesGroups;
import io.annealdb.query.rows.SortedGroups;
import io.annealdb.query.rows.TimeBatches;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The groups of a {@link StoredSelect} in some sources, and the rows of each: out of one scan where
 * groups have few rows or come from a subquery, else read group by group. For one thread.
 */
final class StoredGroups {
    private final BoundSelect bound;
    private final RowOrder order;
    private final FieldType[] fieldTypes;
    private final long rowsMax;
    private final QueryContext context;
    private GroupWindows members; // where groups are read one by one; else null
    private HeadForm form; // once it has begun
    private SortedGroups heads; // where one scan has read all; else null
    private PeekingIterator<GroupKey> keys; // of those

    StoredGroups(BoundSelect bound, QueryContext context) {
        this.bound = bound;
        this.order = RowOrder.of(bound);
        this.fieldTypes =
                bound.columns().stream()
                        .filter(ColumnRef::field)
                        .map(ColumnRef::type)
                        .toArray(FieldType[]::new);
        this.rowsMax = bound.select().rowsNeeded();
        this.context = context;
    }

    /**
     * Reads what must be known before the first row; once.
     *
     * @param choice the groups that are shown
     * @param several whether FROM names several measurements
     * @param plain what the answer shows of the rows; null where it computes something
     * @return the groups in the order of the answer
     */
    Iterator<GroupKey> begin(
            List<MeasurementRead> reads,
            GroupChoice choice,
            boolean several,
            StoredColumns plain,
            OpenShards shards) {
        Optional<SortedGroups> all =
                headsOf(reads, choice, several, plain).flatMap(GroupHeads::read);
        if (all.isPresent()) {
            return together(all.get());
        }
        Optional<SeriesGroups> few = choice.listed();
        if (few.isEmpty()) {
            few = SeriesGroups.ifFew(held -> list(reads, shards, held), bound, context);
        }
        return few.isPresent()
                ? choice.filter(oneByOne(few.get()))
                : together(heads(reads, choice).readAll());
    }

    /**
     * The same where a limit counts the rows of each of several measurements, and may be reached
     * long before the last shard.
     *
     * @param reads of which nothing is fetched yet
     */
    Iterator<GroupKey> beginInBatches(
            List<MeasurementRead> reads, StoredColumns plain, OpenShards shards) {
        Optional<SortedGroups> all =
                headsOf(reads, GroupChoice.ALL, true, plain)
                        .flatMap(some -> some.inBatches(new RowFetch(shards, context)).read());
        if (all.isPresent()) {
            return together(all.get());
        }
        return oneByOne(list(new RowFetch(shards, context).of(reads, rowsMax), shards, context));
    }

    /** Empty where the rows of all groups cannot come out of one scan. */
    private Optional<GroupHeads> headsOf(
            List<MeasurementRead> reads, GroupChoice choice, boolean several, StoredColumns plain) {
        boolean ofSubqueries = Iterables.all(reads, MeasurementRead::ofSubquery);
        form =
                new HeadForm(
                        plain,
                        fieldTypes,
                        order,
                        bound.select().ascending(),
                        rowsMax,
                        ofSubqueries);
        boolean together =
                ofSubqueries
                        ? choice.listed().isEmpty() && (!bound.dimensions().isEmpty() || several)
                        : readTogether(reads, several);
        return together ? Optional.of(heads(reads, choice)) : Optional.empty();
    }

    private GroupHeads heads(List<MeasurementRead> reads, GroupChoice choice) {
        return new GroupHeads(
                reads, SeriesGroups.sortedDimensions(bound), choice.shown(), form, context);
    }

    private Iterator<GroupKey> together(SortedGroups all) {
        heads = all;
        keys = Iterators.peekingIterator(all);
        return keys;
    }

    private SeriesGroups list(List<MeasurementRead> reads, OpenShards shards, QueryContext held) {
        return SeriesGroups.readOnce(reads, bound, shards, held);
    }

    private Iterator<GroupKey> oneByOne(SeriesGroups all) {
        List<GroupKey> inOrder = all.inOrder(bound.select().ascending());
        members = new GroupWindows(all, inOrder, read -> read, rowsMax, context);
        return inOrder.iterator();
    }

    /**
     * Whether the stored rows of all groups may come out of one scan: not those of a single group,
     * which are merged as they come, unless few are wanted; and not if each group's scan would end
     * early.
     */
    private boolean readTogether(List<MeasurementRead> reads, boolean several) {
        return rowsMax == Long.MAX_VALUE
                ? (!bound.dimensions().isEmpty() || several)
                        && Iterables.all(reads, MeasurementRead::rereadable)
                : Iterables.all(reads, MeasurementRead::shardsCanLimit);
    }

    /**
     * The runs of each group, which it takes from those that {@link #begin} returned, up to the
     * first that has more rows than so many, or long strings. Empty unless all groups come out of
     * one scan.
     */
    Optional<Iterator<List<StoredRun>>> smallGroups(long rowsOfGroupMax) {
        if (heads == null) {
            return Optional.empty();
        }
        return Optional.of(
                new AbstractIterator<>() {
                    @Override
                    protected List<StoredRun> computeNext() {
                        if (!keys.hasNext()) {
                            return endOfData();
                        }
                        keys.peek();
                        Optional<List<StoredRun>> runs =
                                heads.runs(rowsOfGroupMax).filter(StoredGroups::haveShortTexts);
                        runs.ifPresent(taken -> keys.next());
                        return runs.orElseGet(this::endOfData);
                    }
                });
    }

    private static boolean haveShortTexts(List<StoredRun> runs) {
        return Each.sum(runs, StoredRun::textBytes) <= SeriesBlockBuilder.TEXT_BYTES_MAX;
    }

    /** The rows of the group that was given last. */
    OrderedRows rows(GroupKey group, QueryContext ofGroup) {
        return heads != null
                ? heads.rows()
                : TimeBatches.of(members.parts(group), order, rowsMax, ofGroup);
    }

    /** The rows of some runs of a group. */
    OrderedRows merged(List<StoredRun> runs) {
        return form.merge(runs);
    }
}
