package io.annealdb.query.select;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.primitives.Doubles;
import io.annealdb.points.Each;
import io.annealdb.points.TimeRange;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.PointBudget;
import io.annealdb.query.exec.QuantilePass;
import io.annealdb.query.exec.QuantileRanges;
import io.annealdb.query.exec.QuantileTotals;
import io.annealdb.query.exec.SampleLimits;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.exec.TailLimits;
import io.annealdb.query.partial.Quantiles;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.rows.MeasurementRead;
import java.util.List;
import java.util.function.Function;

/**
 * Exact medians and percentiles of more values than are worth sending or keeping.
 *
 * <pre>
 *   first pass ── each quantile is among all values, the picked or the tails ──▶ answer
 *     └─ ranges from samples ─▶ second pass ── each quantile is in its range ──▶ answer
 *                                 └─ one is not ─▶ all values ─────────────────▶ answer
 * </pre>
 *
 * An answer is of its last pass alone, so writes between the passes do no harm. Where distinct
 * values are counted, the first pass only picks, and all values follow if that is not exact.
 */
final class QuantilePasses {
    /** Each is sent with its place, for each bucket. */
    private static final int PICKED_MAX = 32;

    /** With fewer values in all shards, a second pass costs a bucket more than it saves. */
    private static final int SAMPLED_MIN = 2_048;

    /** A shard's sample of fewer takes about as much room as they do. */
    private static final int SAMPLED_IN_SHARD_MIN = 128;

    private QuantilePasses() {}

    /**
     * @param shown the calls of which results will be asked for
     * @param reads of shards
     * @param mayPick whether only the values of results are needed
     * @param read asks all shards
     */
    static GroupTotals totals(
            Aggregation what,
            List<Aggregate> shown,
            List<MeasurementRead> reads,
            boolean mayPick,
            PointBudget budget,
            Function<QuantilePass, GroupTotals> read) {
        List<Aggregate> calls = Each.filter(shown, Aggregation::isQuantile);
        List<ShardSource> shards =
                reads.stream()
                        .flatMap(each -> each.sources().stream())
                        .map(ShardSource.class::cast)
                        .distinct()
                        .toList();
        long counted = budget.mark();
        QuantilePass first = first(what, calls, shards, mayPick);
        GroupTotals totals = read.apply(first);
        if (areExact(totals, calls)) {
            return totals;
        }
        if (!first.picksDistinct()) {
            QuantileRanges ranges = new QuantileTotals(totals, calls).ranges();
            totals.close();
            budget.rewind(counted);
            totals = read.apply(first.second(ranges));
            if (areExact(totals, calls)) {
                return totals;
            }
        }
        totals.close();
        budget.rewind(counted);
        return read.apply(QuantilePass.WHOLE);
    }

    private static QuantilePass first(
            Aggregation what, List<Aggregate> calls, List<ShardSource> shards, boolean mayPick) {
        Quantiles all = Quantiles.of(calls);
        boolean picks = mayPick && canPick(what, all, shards);
        if (what.countsDistinctValues()) {
            return picks
                    ? QuantilePass.picking(all, shardBuckets(what, shards))
                    : QuantilePass.WHOLE;
        }
        return QuantilePass.first(
                sampled(what, calls, shards),
                mayPick ? tails(what, all, shards) : TailLimits.NONE,
                picks ? all : Quantiles.NONE,
                shardBuckets(what, shards));
    }

    /** Not unless a series has all rows of a bucket in one shard. */
    private static boolean canPick(Aggregation what, Quantiles all, List<ShardSource> shards) {
        return !what.tags().isEmpty()
                && all.size() <= PICKED_MAX
                && ExactSums.hasBucketsWithinShardGroups(shards, what.times());
    }

    private static SampleLimits sampled(
            Aggregation what, List<Aggregate> calls, List<ShardSource> shards) {
        // The shards of a shard group share the values of a bucket.
        int inShard =
                SAMPLED_MIN * ExactSums.shardGroups(shards).size() / Math.max(1, shards.size());
        double rangesAGroup = Math.max(1, what.buckets() * calls.size());
        return new SampleLimits(
                Math.max(SAMPLED_IN_SHARD_MIN, inShard),
                (int) (QuantileRanges.RANGES_MAX / rangesAGroup));
    }

    /** None where a bucket has values of many shard groups: a shard cannot know how many. */
    private static TailLimits tails(Aggregation what, Quantiles all, List<ShardSource> shards) {
        Multiset<TimeRange> groups = HashMultiset.create(Each.map(shards, ShardSource::times));
        if (all.median() || groups.elementSet().size() > 1 && shardBuckets(what, shards) < 2) {
            return TailLimits.NONE;
        }
        double lowest = all.ranks().stream().min(Double::compare).orElse(0.0);
        int widest = groups.entrySet().stream().mapToInt(Multiset.Entry::getCount).max().orElse(1);
        return new TailLimits(Doubles.constrainToRange(1 - lowest / 100, 0, 1), widest);
    }

    private static int shardBuckets(Aggregation what, List<ShardSource> shards) {
        double longest = 0;
        for (TimeRange group : ExactSums.shardGroups(shards)) {
            double end = Math.min(group.end(), what.lastTime());
            longest = Math.max(longest, end - Math.max(group.start(), what.firstTime()));
        }
        return what.times().interval() == 0
                ? 1
                : (int) Math.ceil(longest / what.times().interval());
    }

    private static boolean areExact(GroupTotals totals, List<Aggregate> calls) {
        return !totals.isThinned() || new QuantileTotals(totals, calls).areExact();
    }
}
