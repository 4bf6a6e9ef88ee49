package io.annealdb.query.select;

import io.annealdb.query.ast.Fill;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import io.annealdb.query.plan.Times;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * What a LIMIT on buckets of time leaves to read. An answer begins with the first bucket that has a
 * value, or with the range, and counts empty buckets too: so where the values of a group begin and
 * end says which buckets it will show.
 */
final class BucketLimit {
    /** More buckets than this are not worth a look beforehand. */
    private static final long BUCKETS_MAX = 10_000;

    private final CompiledSelect select;
    private final TimeBuckets buckets;
    private final long wanted;

    private BucketLimit(CompiledSelect select) {
        this.select = select;
        this.buckets = select.buckets();
        this.wanted = select.rowsNeeded();
    }

    /** Whether a statement has a LIMIT that may leave out some of its time. */
    static boolean mayNarrow(BoundSelect bound) {
        CompiledSelect select = bound.select();
        // A bucket may be filled with what comes after the last one that is shown.
        boolean looksAhead =
                select.fill() instanceof Fill.Linear
                        || select.fill() instanceof Fill.Previous && !select.ascending();
        boolean countsBuckets =
                select.interval() > 0 && !(select.fill() instanceof Fill.None) && !looksAhead;
        return countsBuckets
                && select.rowsNeeded() <= BUCKETS_MAX
                && select.lookback() <= 0
                && select.earliest() == Times.MIN // no subquery of a statement that bounds time
                && select.latest() == Times.MAX
                && bound.calls().equals(bound.aggregates());
    }

    /**
     * The same statement over less time. Its answer is the same if each call has a result there;
     * else the whole must be read after all.
     *
     * @param kept its {@link KeptCalls}
     * @param totals what the single group comes to
     */
    static BoundSelect narrowed(
            BoundSelect bound, List<Aggregate> kept, Function<Aggregation, GroupTotals> totals) {
        if (!mayNarrow(bound)) {
            return bound;
        }
        CompiledSelect select = bound.select();
        BucketLimit limit = new BucketLimit(select);
        if (select.lowerBound()) {
            return limit.narrowed(bound, select.minTime());
        }
        OptionalLong first = latestFirst(kept, totals);
        return first.isEmpty() || first.getAsLong() > select.maxTime()
                ? bound
                : limit.narrowed(bound, first.getAsLong());
    }

    /**
     * The latest of the columns' first times; empty if a column has no value. Times behind the
     * range are looked at too: so no block is cut, and its statistics tell all.
     */
    private static OptionalLong latestFirst(
            List<Aggregate> calls, Function<Aggregation, GroupTotals> totals) {
        List<Aggregate> firsts =
                calls.stream()
                        .map(call -> new Aggregate("first", call.argument(), 0, List.of(), 0))
                        .distinct()
                        .toList();
        ReadTimes ever = new ReadTimes(Times.MIN, Times.MAX, TimeBuckets.NONE, true, 0);
        GroupTotals picked = totals.apply(new Aggregation(List.of(), firsts, ever));
        long latest = Long.MIN_VALUE;
        for (Aggregate first : firsts) {
            OptionalLong time = picked.pickedTime(first);
            if (time.isEmpty()) {
                return time;
            }
            latest = Math.max(latest, time.getAsLong());
        }
        return OptionalLong.of(latest);
    }

    /**
     * @param from where the answer begins, or by when each column has begun
     */
    private BoundSelect narrowed(BoundSelect bound, long from) {
        if (select.ascending()) {
            long end = buckets.start(from);
            for (long bucket = 0; bucket < wanted && end < select.maxTime(); bucket++) {
                end = buckets.next(end, true);
            }
            return end < select.maxTime()
                    ? bound.within(select.minTime(), end - 1, select.lowerBound())
                    : bound;
        }
        long start = buckets.start(select.maxTime());
        for (long bucket = 1; bucket < wanted && start > select.minTime(); bucket++) {
            start = buckets.next(start, false);
        }
        return start > from ? bound.within(start, select.maxTime(), true) : bound;
    }
}
