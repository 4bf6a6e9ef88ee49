package io.annealdb.query.select;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterables;
import com.google.common.math.LongMath;
import io.annealdb.query.Holding;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.Spill;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.CallRun;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.PointBudget;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiFunction;

/**
 * What one group of a statement comes to, where memory has no room for all its buckets of time:
 * part after part, each as long as there is room for, and read when its results are asked for.
 *
 * <pre>
 *   from ├──── too much ────────────────┤ to
 *        ├─ part ─┤─ part ─┤─ part ─┤ ...     in the order of the answer, cut between buckets
 * </pre>
 *
 * For one thread.
 */
final class TimeParts {
    /** Shares of what the statement may hold: that of all buckets, if they fit, and of a part. */
    private static final int WHOLE_SHARE = 2;

    private static final int PART_SHARE = 8;

    /** After a part that took less than this share of its room the next is twice as long. */
    private static final int SPARSE_SHARE = 4;

    /** With so many calls, parts have at least so many buckets, or the disk is faster. */
    private static final int WIDE_CALLS_MIN = 32;

    private static final int WIDE_BUCKETS_MIN = 100;

    /** Several calls go through the parts side by side, and one of them may be ahead. */
    private static final int KEPT = 2;

    /** Times in ns, both included. */
    private record Part(long min, long max) {}

    private final Aggregation what;
    private final QueryContext context;
    private final PointBudget budget;
    private final BiFunction<Aggregation, Holding, GroupTotals> read;
    private final List<Part> parts = new ArrayList<>(); // as far as they were read
    private final Map<Part, GroupTotals> kept = new LinkedHashMap<>();
    private GroupTotals edges; // the first and the last value of each call; null at first
    private Part filled; // from the first of these to the last
    private long buckets; // that the next part has at most
    private boolean sparse; // whether what was read last took little of its room

    /**
     * @param what of which {@link #canCut} is true
     * @param read has shards say what the rows of the group come to
     */
    TimeParts(
            Aggregation what,
            QueryContext context,
            PointBudget budget,
            BiFunction<Aggregation, Holding, GroupTotals> read) {
        this.what = what;
        this.context = context;
        this.budget = budget;
        this.read = read;
        this.buckets = Math.max(1, fitting(what, context));
    }

    /** How many buckets a part has room for, if each call has a value in each. */
    private static long fitting(Aggregation what, QueryContext context) {
        return context.room().share() / PART_SHARE / what.bucketBytes();
    }

    /** Not if they would be very short: each reads the blocks of all fields again. */
    static boolean areBetterThanDisk(Aggregation what, QueryContext context) {
        return what.calls().size() < WIDE_CALLS_MIN
                || fitting(what, context) >= WIDE_BUCKETS_MIN
                || !context.room().spill().hasDisk();
    }

    static boolean canCut(Aggregation what) {
        return what.times().interval() > 0
                && what.portable()
                && Iterables.all(what.calls(), call -> call.lookback() == what.times().lookback());
    }

    /** All of it at once; null if memory has no room for that. */
    GroupTotals whole() {
        try {
            return read(what, WHOLE_SHARE);
        } catch (QueryException e) {
            if (e.isTooCostly()) {
                return null;
            }
            throw e;
        }
    }

    /** Its rows have counted with the {@link #edges}. */
    private GroupTotals read(Part part) {
        TimeBuckets cut = what.times().buckets();
        return budget.uncounted(() -> read(over(part, cut, what.calls()), PART_SHARE));
    }

    /** Other calls over some time; what they look back to is part of it. */
    private Aggregation over(Part part, TimeBuckets cut, List<Aggregate> calls) {
        ReadTimes times = new ReadTimes(part.min, part.max, cut, what.times().ascending(), 0);
        List<Aggregate> plain = calls.stream().map(TimeParts::plain).distinct().toList();
        return new Aggregation(what.tags(), plain, times);
    }

    private static Aggregate plain(Aggregate call) {
        return new Aggregate(call.function(), call.argument(), call.parameter(), call.per(), 0);
    }

    private GroupTotals read(Aggregation some, int share) {
        PartRoom room = new PartRoom(context.room().share() / share);
        try {
            GroupTotals totals = read.apply(some, room);
            sparse = room.bytes < room.bytesMax / SPARSE_SHARE;
            return totals;
        } catch (RuntimeException e) {
            room.release();
            throw e;
        }
    }

    /** What one part holds; none of it is written down. */
    private final class PartRoom implements Holding {
        private final long bytesMax;
        private long bytes;

        PartRoom(long bytesMax) {
            this.bytesMax = bytesMax;
        }

        @Override
        public void accept(long more) {
            if (more > 0 && bytes + more > bytesMax) {
                throw QueryException.tooCostly(
                        "one bucket of GROUP BY time() takes more than the %d MB that a query may hold of it"
                                .formatted(bytesMax >> 20));
            }
            bytes += more; // also if there is no room: what is held by then is given back
            context.hold(more);
        }

        @Override
        public Spill spill() {
            return Spill.NONE;
        }

        void release() {
            context.hold(-bytes);
            bytes = 0;
        }
    }

    /** The group, if it has any row; for a caller who reads its results with other parts. */
    Iterator<GroupKey> keys() {
        return budget.uncounted(this::edges).keys();
    }

    private GroupTotals edges() {
        if (edges == null) {
            List<Aggregate> picked = new ArrayList<>();
            for (Aggregate call : what.calls()) {
                picked.add(edge("first", call));
                picked.add(edge("last", call));
            }
            Part all = new Part(what.firstTime(), what.lastTime());
            edges = read.apply(over(all, TimeBuckets.NONE, picked), context.holding());
            filled = span(edges);
        }
        return edges;
    }

    private Part span(GroupTotals picked) {
        long min = Long.MAX_VALUE;
        long max = Long.MIN_VALUE;
        for (Aggregate call : what.calls()) {
            OptionalLong first = picked.pickedTime(edge("first", call));
            if (first.isPresent()) {
                min = Math.min(min, first.getAsLong());
                max = Math.max(max, picked.pickedTime(edge("last", call)).orElseThrow());
            }
        }
        return new Part(min, max);
    }

    private static Aggregate edge(String function, Aggregate call) {
        return new Aggregate(function, call.argument(), 0, List.of(), 0);
    }

    /** The results of a call in the group. */
    CallPoints points(GroupKey group, Aggregate call) {
        OptionalLong first = edges().pickedTime(edge("first", call));
        if (first.isEmpty()) {
            return CallPoints.NONE;
        }
        long early = what.times().bucket(first.getAsLong());
        long late = what.times().bucket(edges.pickedTime(edge("last", call)).orElseThrow());
        boolean ascending = what.times().ascending();
        Iterator<CallRun> points =
                new AbstractIterator<>() {
                    private int next;
                    private Iterator<CallRun> ofPart = Collections.emptyIterator();

                    @Override
                    protected CallRun computeNext() {
                        while (!ofPart.hasNext() && hasPart(next)) {
                            ofPart = part(next++).points(group, plain(call), false).iterator();
                        }
                        return ofPart.hasNext() ? ofPart.next() : endOfData();
                    }
                };
        return new CallPoints(points, ascending ? early : late, ascending ? late : early);
    }

    private boolean hasPart(int number) {
        return number < parts.size() || left() != null;
    }

    /** What is left of the time in which there are values; null at the end. */
    private Part left() {
        long min = filled.min;
        long max = filled.max;
        if (!parts.isEmpty()) {
            Part last = parts.getLast();
            if (what.times().ascending()) {
                min = last.max + 1;
            } else {
                max = last.min - 1;
            }
        }
        return min <= max ? new Part(min, max) : null;
    }

    private GroupTotals part(int number) {
        if (number == parts.size()) {
            return cut(left());
        }
        Part part = parts.get(number);
        GroupTotals known = kept.get(part);
        return known == null ? keep(part, read(part)) : known;
    }

    /** Reads as much of what is left as memory has room for. */
    private GroupTotals cut(Part left) {
        while (true) {
            context.checkCancelled();
            Part part = first(left);
            try {
                GroupTotals totals = keep(part, read(part));
                parts.add(part);
                if (sparse) { // else years without values would take millions of parts
                    buckets = LongMath.saturatedMultiply(buckets, 2);
                }
                return totals;
            } catch (QueryException e) {
                if (!e.isTooCostly() || buckets == 1) {
                    throw e;
                }
                buckets /= 2;
            }
        }
    }

    /**
     * The first buckets of what is left, in the order of the answer. Never beyond it: the bounds of
     * a part take the place of the statement's.
     */
    private Part first(Part left) {
        TimeBuckets cut = what.times().buckets();
        long others = LongMath.saturatedSubtract(left.max, left.min) / cut.interval();
        buckets = Math.min(buckets - 1, others) + 1;
        long reach = (buckets - 1) * cut.interval();
        if (what.times().ascending()) {
            long last = cut.start(left.min) + reach;
            return last < left.max
                    ? new Part(left.min, Math.min(left.max, cut.end(last) - 1))
                    : left;
        }
        long first = cut.start(left.max) - reach;
        return first > left.min ? new Part(Math.max(left.min, cut.start(first)), left.max) : left;
    }

    private GroupTotals keep(Part part, GroupTotals totals) {
        if (kept.size() == KEPT) {
            Part oldest = kept.keySet().iterator().next();
            kept.remove(oldest).close();
        }
        kept.put(part, totals);
        return totals;
    }
}
