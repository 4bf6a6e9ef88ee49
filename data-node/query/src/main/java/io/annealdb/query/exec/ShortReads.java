package io.annealdb.query.exec;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.annealdb.points.Each;
import io.annealdb.points.Page;
import io.annealdb.points.ScanEstimate;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.ShardContent;
import io.annealdb.points.TagValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads a shard at once, so that the result needs no stream. A shard with little to read takes one
 * thread. One with more takes all, if the work and the answer fit into the {@link Allowance}.
 */
final class ShortReads {
    /** Enough to see early that a scan gives too much. */
    private static final int SCAN_PARTS_MAX = 16;

    /** An estimate of rows may be too low by this factor. */
    private static final double SLACK = 1.25;

    /** Of the values of tags that are listed to count groups: some two hundred. */
    private static final int TAG_VALUES_BYTES_MAX = 16 << 10;

    private ShortReads() {}

    /** Empty if they are many. */
    static Optional<List<SeriesColumns>> rows(
            ShardContent copy, ShardContent.Scan scan, Allowance allowance, Question.Means means) {
        Optional<ScanEstimate> estimate = estimate(copy, scan, allowance);
        if (estimate.isEmpty()) {
            return Optional.empty();
        }
        if (estimate.get().series() == 0) {
            return Optional.of(List.of());
        }
        ShortReadCost cost = ShortReadCost.ofRows(scan, estimate.get());
        boolean needsAllowance =
                !cost.little() || cost.answerBytes() > ShortReadCost.LITTLE_BYTES_MAX;
        if (needsAllowance && allowance.admit(cost.work(), SLACK * cost.answerBytes())) {
            return new BoundedScan(copy.parts(scan, SCAN_PARTS_MAX), allowance.bytesLeft())
                    .read(allowance, means);
        }
        // Tried whatever the estimate, which takes each series to have all fields.
        return cost.little()
                ? new BoundedScan(copy.parts(scan, 1), ShortReadCost.LITTLE_BYTES_MAX)
                        .read(allowance, means)
                : Optional.empty();
    }

    private static Optional<ScanEstimate> estimate(
            ShardContent copy, ShardContent.Scan scan, Allowance allowance) {
        int seriesMax = (int) Math.max(ShortReadCost.LITTLE_SERIES_MAX, allowance.workLeft());
        return allowance.isLeftFor(copy) ? copy.estimate(scan, seriesMax) : Optional.empty();
    }

    /** Empty if there is much to read. */
    static Optional<GroupTotals> totals(
            ShardContent copy, ColumnQuestion.Planned planned, Question.Means means) {
        TotalsQuestion question = planned.totals();
        ShardContent.Scan scan = planned.scan();
        Allowance allowance = planned.allowance();
        Optional<ScanEstimate> estimate = estimate(copy, scan, allowance);
        if (estimate.isEmpty()) {
            return Optional.empty();
        }
        if (estimate.get().series() == 0) {
            return Optional.of(question.ofNothing());
        }
        ShortReadCost cost = cost(copy, question, scan, estimate.get(), allowance);
        if (!cost.little() && !allowance.admit(cost.work(), cost.answerBytes())) {
            return Optional.empty();
        }
        try {
            GroupTotals totals = question.answer(copy, cost.little() ? means.alone() : means);
            allowance.take(totals.heapBytes());
            return Optional.of(totals);
        } catch (TooManyValuesException e) {
            allowance.take(question.heldMax());
            return Optional.empty();
        }
    }

    /** Groups are counted only where that decides. */
    private static ShortReadCost cost(
            ShardContent copy,
            TotalsQuestion question,
            ShardContent.Scan scan,
            ScanEstimate shard,
            Allowance allowance) {
        Aggregation what = question.what();
        int fields = scan.fields().size();
        ShortReadCost atMost = ShortReadCost.ofTotals(what, fields, shard.series(), shard);
        if (atMost.little()
                || atMost.work() > allowance.workLeft() && !ShortReadCost.hasFewBlocks(shard)
                || atMost.answerBytes() <= allowance.bytesLeft()) {
            return atMost;
        }
        long groups = (long) Math.min(shard.series(), groupsAtMost(copy, question));
        return ShortReadCost.ofTotals(what, fields, groups, shard);
    }

    /** Infinite where that is not known cheaply. */
    private static double groupsAtMost(ShardContent copy, TotalsQuestion question) {
        Optional<Set<String>> measurements = question.series().onlyMeasurements();
        if (measurements.isEmpty()) {
            return Double.POSITIVE_INFINITY;
        }
        Set<String> tags = Set.copyOf(question.what().tags());
        Page<TagValue> values =
                tags.isEmpty()
                        ? Page.empty()
                        : copy.tagValues(
                                question.series(),
                                tags,
                                new Page.Wanted<>(null, TAG_VALUES_BYTES_MAX));
        Multiset<String> byTag = HashMultiset.create(Each.map(values.names(), TagValue::key));
        double groups = measurements.get().size();
        for (String tag : tags) {
            groups *= byTag.count(tag) + 1; // series may be without it
        }
        return values.more() ? Double.POSITIVE_INFINITY : groups;
    }
}
