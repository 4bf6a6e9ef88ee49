package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.TimeRange;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.rows.MeasurementRead;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The order in which the sources of an aggregate are read, and where that may end. A statement of
 * {@code last()} alone begins with the newest shard, and ends once each call has a point that no
 * older shard can beat; likewise {@code first()}. That takes groups that are known beforehand, one
 * a measurement. With GROUP BY all shards are asked, and leave out the groups that newer ones of
 * their node have answered.
 *
 * @param first how many sources are likely to be enough
 * @param ends whether neither a source nor one after it can change the result
 */
record ShardSequence(List<SeriesSource> sources, int first, Predicate<SeriesSource> ends) {
    /** Each source is read, in this order. */
    static ShardSequence all(List<SeriesSource> sources) {
        return new ShardSequence(sources, sources.size(), source -> false);
    }

    /**
     * InfluxDB's order of shards: what floats add up to depends on it in the last digit. Its first
     * shard is all shards of the first group here, so a series sums alike in whichever it lies.
     */
    static List<SeriesSource> firstThenLast(List<SeriesSource> sources) {
        List<SeriesSource> order = new ArrayList<>(sources);
        int first = Math.min(1, order.size());
        while (first < order.size() && areOfOneGroup(order.get(0), order.get(first))) {
            first++;
        }
        Collections.reverse(order.subList(first, order.size()));
        return order;
    }

    private static boolean areOfOneGroup(SeriesSource one, SeriesSource other) {
        return one instanceof ShardSource shard
                && other instanceof ShardSource another
                && shard.times().equals(another.times());
    }

    /**
     * @param single the reads of the statement before they were put together
     * @param picked takes what the sources come to, one after the other
     */
    static ShardSequence of(
            Aggregation what,
            MeasurementRead read,
            List<MeasurementRead> single,
            GroupTotals picked) {
        List<SeriesSource> sources = firstThenLast(read.sources());
        boolean last = isOnly("last", what);
        if (!last && !isOnly("first", what) || what.times().interval() > 0 || !read.rereadable()) {
            return all(sources);
        }
        // Times ascend in the order of the search; shards of one time keep their order.
        ToLongFunction<SeriesSource> begin =
                source -> {
                    TimeRange times = ((ShardSource) source).times();
                    return last ? ~(times.end() - 1) : times.start();
                };
        sources.sort(Comparator.comparingLong(begin));
        if (!what.tags().isEmpty()) {
            return all(sources);
        }
        List<MeasurementRead> groups =
                Each.filter(single, each -> read.measurements().contains(each.measurement()));
        List<Aggregate> calls = Each.filter(what.calls(), call -> call.argument().field());
        // Two shard groups: the newest is made ahead of its time, and may be empty.
        long firstGroup =
                sources.stream()
                        .takeWhile(each ->
                                begin.applyAsLong(each) == begin.applyAsLong(sources.get(0)))
                        .count();
        return new ShardSequence(
                sources,
                2 * (int) firstGroup,
                source -> arePickedBefore(begin.applyAsLong(source), last, calls, groups, picked));
    }

    private static boolean isOnly(String function, Aggregation what) {
        return Iterables.all(what.calls(), call -> call.function().equals(function));
    }

    private static boolean arePickedBefore(
            long begin,
            boolean last,
            List<Aggregate> calls,
            List<MeasurementRead> groups,
            GroupTotals picked) {
        for (MeasurementRead measurement : groups) {
            GroupKey group = GroupKey.of(measurement.measurement(), List.of(), List.of());
            for (Aggregate call : calls) {
                if (!measurement.fields().contains(call.argument().name())) {
                    continue; // no shard has a point for it
                }
                OptionalLong time = picked.pickedSoFar(group, call);
                if (time.isEmpty() || (last ? ~time.getAsLong() : time.getAsLong()) >= begin) {
                    return false;
                }
            }
        }
        return true;
    }

    boolean endsBefore(SeriesSource source) {
        return ends.test(source);
    }
}
