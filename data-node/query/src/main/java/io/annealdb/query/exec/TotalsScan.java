package io.annealdb.query.exec;

import com.google.common.primitives.Ints;
import io.annealdb.points.Each;
import io.annealdb.points.RowSink;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.ShardContent;
import io.annealdb.points.parallel.SharedWork;
import io.annealdb.query.Holding;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;

/** Computes {@link TotalsQuestion} from one copy, in parts that several threads share. */
final class TotalsScan {
    /** More parts than threads: some take longer than others. */
    private static final int PARTS_A_THREAD = 4;

    /** Where values or points are kept, each part may hold as many as all together. */
    static final int VALUE_PARTS_MAX = 4;

    /** Of all groups together, where each part may hold every group. */
    private static final int SHARED_BUCKETS_MAX = 1 << 16;

    /** So few are in several parts in any order of series. */
    private static final int FEW_GROUPS = 16;

    private final TotalsQuestion question;
    private final Aggregation what;
    private final Holding holding;

    TotalsScan(TotalsQuestion question, Holding holding) {
        this.question = question;
        this.what = question.what();
        this.holding = holding;
    }

    GroupTotals of(ShardContent copy, Question.Means means) {
        ThinningChoice.Plan thinning = ThinningChoice.of(question, copy, holding);
        int partsMax =
                what.keepsValues() || what.picksPoints()
                        ? Ints.min(means.threads(), VALUE_PARTS_MAX, thinning.partsMax())
                        : PARTS_A_THREAD * means.threads();
        List<ShardContent.Part> scanned =
                what.readsOnlyNamedTags()
                        ? copy.partsByTags(localScan(copy), grouping(), partsMax)
                        : copy.parts(localScan(copy), partsMax);
        boolean rowByRow = what.addsRowByRow(scanned.size() == 1 && scanned.get(0).isOneSeries());
        Function<ShardContent.Part, GroupTotals> total =
                part -> total(part, rowByRow, thinning.steps().get());
        // With the steps, tails stay in memory while those of the parts are merged.
        GroupTotals all = new GroupTotals(what, holding).thinnedBy(thinning.steps().get());
        if (PartBatches.areTooMany(scanned)) {
            GroupTotals first = total.apply(scanned.getFirst());
            scanned =
                    PartBatches.of(
                            scanned.subList(1, scanned.size()),
                            first,
                            holding.spill().bytesInMemory() / 2);
            all.merge(first);
        }
        addAll(Each.map(scanned, part -> () -> total.apply(part)), means, all);
        return all;
    }

    /**
     * Merges in the order of the parts, so sums of floats do not depend on who has read them; and
     * as they come, since all parts together may hold each bucket many times. Values take as much
     * heap merged or not.
     */
    private void addAll(List<Callable<GroupTotals>> parts, Question.Means means, GroupTotals all) {
        Consumer<GroupTotals> merge =
                some -> {
                    holding.accept(0);
                    all.merge(some);
                };
        SharedWork<GroupTotals> work = new SharedWork<>(parts);
        if (what.keepsValues()) {
            work.finish(means.helpers(), means.threads()).forEach(merge);
        } else {
            work.finishInOrder(means.helpers(), means.threads(), merge);
        }
    }

    private ShardContent.Grouping grouping() {
        double groups = SHARED_BUCKETS_MAX / Math.max(1, what.buckets());
        return new ShardContent.Grouping(
                what.filter().withItsTags(what.tags()), (int) Math.max(FEW_GROUPS, groups));
    }

    /** The rows that a shard of this node has to read. */
    private ShardContent.Scan localScan(ShardContent copy) {
        RowSink.Edge edge = what.edge();
        if (edge == RowSink.Edge.NONE) {
            return question.scan();
        }
        boolean earliest = edge == RowSink.Edge.FIRST;
        EdgeFilter filter = new EdgeFilter(what);
        ShardContent.Scan all =
                what.filtersRows()
                        ? question.scan(
                                earliest,
                                Optional.of(new ShardContent.Filter(filter, 1, filter.ranking())))
                        : question.scan();
        return what.tags().isEmpty() ? copy.nearEdge(all, earliest, filter::isMetByAny) : all;
    }

    private GroupTotals total(
            ShardContent.Part part, boolean rowByRow, List<QuantileThinning> thinning) {
        if (what.innerCalls().filter(calls -> !calls.filter().hasCondition()).isPresent()) {
            return ofResults(part::read);
        }
        if (!TotalsSink.serves(what)) {
            return of(part.rows(), thinning);
        }
        GroupTotals totals = new GroupTotals(what, holding).thinnedBy(thinning);
        part.read(new TotalsSink(totals, what, rowByRow, holding));
        return totals;
    }

    /** By rows alone, without the statistics of blocks. */
    GroupTotals of(Iterator<SeriesColumns> rows, List<QuantileThinning> thinning) {
        if (what.innerCalls().isPresent()) {
            return ofResults(sink -> rows.forEachRemaining(sink::take));
        }
        GroupTotals totals = new GroupTotals(what, holding).thinnedBy(thinning);
        while (rows.hasNext()) {
            holding.accept(0);
            totals.take(rows.next());
        }
        return totals;
    }

    /** Where a subquery has calls: by the stored rows that some reading gives. */
    private GroupTotals ofResults(Consumer<RowSink> reading) {
        GroupTotals totals = new GroupTotals(what, holding);
        SeriesResults results =
                new SeriesResults(what.innerCalls().orElseThrow(), holding, totals::take);
        reading.accept(results);
        results.end();
        totals.setRows(results.storedRows());
        return totals;
    }
}
