package io.annealdb.query.exec;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRun;
import io.annealdb.query.partial.PartialAggregate;
import io.annealdb.query.partial.PortablePartial;
import io.annealdb.query.partial.QuantilePartial;
import io.annealdb.query.partial.ValueRank;
import io.annealdb.query.partial.Values;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.Times;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads the results of calls out of {@link GroupStates}, in the forms that answers take. */
final class GroupResults {
    /** Of the results of one bucket that are made at once. */
    private static final int RUN_BYTES = 2 << 10;

    private final Aggregation what;
    private final boolean hasColumnsBeside;
    private final Buckets buckets;
    private final List<PartialAggregate> states;
    private Map<Aggregate, Integer> indexes; // of the calls; null until results are asked for

    /**
     * @param states by call; null for one without a field
     */
    GroupResults(
            Aggregation what,
            boolean hasColumnsBeside,
            Buckets buckets,
            List<PartialAggregate> states) {
        this.what = what;
        this.hasColumnsBeside = hasColumnsBeside;
        this.buckets = buckets;
        this.states = states;
    }

    private PortablePartial portable(int call) {
        return (PortablePartial) states.get(call);
    }

    /** A percentile without a state of its own has that of the median. */
    private int indexOf(Aggregate call) {
        if (indexes == null) {
            indexes = new HashMap<>();
            for (int i = 0; i < states.size(); i++) {
                indexes.putIfAbsent(what.calls().get(i), i);
            }
        }
        Integer own = indexes.get(call);
        return own != null ? own : indexes.get(call.asMedian());
    }

    /** Whether a call, by its place, has a result in some bucket of a group. */
    boolean hasResult(int group, int call) {
        return Arrays.stream(buckets.of(group))
                .anyMatch(slot -> !states.get(call).results(slot).isEmpty());
    }

    /**
     * The results in a group of an aggregate with at most one a bucket, in the order of the answer,
     * before filling. Only of a call that has a field.
     *
     * @param alone whether the statement has no other call
     */
    CallRun points(int group, Aggregate spec, boolean alone) {
        PartialAggregate state = states.get(indexOf(spec));
        FieldType type = spec.resultType();

        boolean ownTime = alone && what.times().interval() == 0 && spec.selects();
        int[] slots = buckets.inOrder(group);
        CallRun out = new CallRun(type, slots.length);
        if (state instanceof PortablePartial numbers
                && type != FieldType.STRING
                && !hasColumnsBeside) {
            for (int slot : slots) {
                if (numbers.any(slot)) {
                    out.add(
                            ownTime ? numbers.time(slot) : shownStart(buckets.start(slot)),
                            numbers.bits(slot));
                }
            }
            return out;
        }
        for (int slot : slots) {
            for (PartialAggregate.Result result : state.results(slot, spec)) {
                long time = ownTime ? result.time() : shownStart(buckets.start(slot));
                out.add(time, result.value(), result.beside());
            }
        }
        return out;
    }

    /**
     * The same of a call with several results a bucket: in short runs, as there may be very many.
     */
    Iterator<CallRun> eachPoint(int group, Aggregate spec) {
        PartialAggregate state = states.get(indexOf(spec));

        return Iterators.concat(
                Iterators.transform(
                        Arrays.stream(buckets.inOrder(group)).iterator(),
                        slot -> inRuns(state.each(slot), spec, shownStart(buckets.start(slot)))));
    }

    private static Iterator<CallRun> inRuns(
            Iterator<PartialAggregate.Result> results, Aggregate spec, long bucket) {
        return new AbstractIterator<>() {
            @Override
            protected CallRun computeNext() {
                if (!results.hasNext()) {
                    return endOfData();
                }
                CallRun run = new CallRun(spec.resultType(), 1);
                for (long bytes = 0; bytes < RUN_BYTES && results.hasNext(); ) {
                    PartialAggregate.Result next = results.next();
                    run.add(spec.keepsTimes() ? next.time() : bucket, next.value(), next.beside());
                    bytes += Values.heapBytes(next.value()) + Values.heapBytes(next.beside());
                }
                return run;
            }
        };
    }

    /**
     * The results of all calls in a group side by side, as rows; null if there are none. Only of
     * portable states, and without strings.
     *
     * @param shown the buckets that have a row, in the order of the answer; null for those with a
     *     result
     */
    StoredRun rows(int group, GroupKey key, StoredColumns columns, long[] shown) {
        int[] slots = withResult(buckets.inOrder(group));
        if (slots.length == 0) {
            return null;
        }
        int width = states.size();
        long[] times = shown == null ? times(slots) : shown;
        long[] bits = new long[times.length * width];
        boolean[] present = new boolean[bits.length];
        for (int call = 0; call < width; call++) {
            PortablePartial state = portable(call);
            boolean any = false;
            for (int i = 0, row = 0; i < slots.length; i++, row++) {
                while (shown != null && shown[row] != buckets.start(slots[i])) {
                    row++;
                }
                if (state.any(slots[i])) {
                    bits[row * width + call] = state.bits(slots[i]);
                    present[row * width + call] = true;
                    any = true;
                }
            }
            if (any && shown != null && what.calls().get(call).counts()) {
                for (int at = call; at < present.length; at += width) {
                    present[at] = true; // nothing was counted there: 0
                }
            }
        }
        return new StoredRun(0, key.series(), columns, times, bits, present, null);
    }

    /** The same with a column for each call, and a row for each bucket that has a result. */
    SeriesColumns columns(int group, SeriesKey series) {
        int[] slots = withResult(buckets.inOrder(group));
        Column[] columns = new Column[states.size()];
        for (int call = 0; call < columns.length; call++) {
            PortablePartial state = portable(call);
            long[] bits = new long[slots.length];
            boolean[] present = new boolean[slots.length];
            for (int row = 0; row < slots.length; row++) {
                present[row] = state.any(slots[row]);
                bits[row] = present[row] ? state.bits(slots[row]) : 0;
            }
            columns[call] = new Column(what.calls().get(call).resultType(), bits, present, null);
        }
        return new SeriesColumns(series, times(slots), columns);
    }

    private int[] withResult(int[] slots) {
        int count = 0;
        for (int slot : slots) {
            if (anyResult(slot)) {
                slots[count++] = slot;
            }
        }
        return count == slots.length ? slots : Arrays.copyOf(slots, count);
    }

    private boolean anyResult(int slot) {
        for (int call = 0; call < states.size(); call++) {
            if (portable(call).any(slot)) {
                return true;
            }
        }
        return false;
    }

    private long[] times(int[] slots) {
        boolean ownTime = what.showsPointTime() && what.calls().get(0).selects();
        long[] times = new long[slots.length];
        for (int i = 0; i < slots.length; i++) {
            times[i] = ownTime ? portable(0).time(slots[i]) : shownStart(buckets.start(slots[i]));
        }
        return times;
    }

    /** When the one point of a group came that a call has picked over the whole range. */
    OptionalLong pickedTime(int group, Aggregate spec) {
        PartialAggregate state = states.get(indexOf(spec));
        return Arrays.stream(buckets.of(group))
                .mapToObj(state::results)
                .flatMap(List::stream)
                .mapToLong(PartialAggregate.Result::time)
                .findFirst();
    }

    /** Of a percentile over the whole range, whose point is not shown. */
    Optional<ValueRank> valueRank(int group, Aggregate spec) {
        int[] slots = buckets.of(group);
        return slots.length == 0
                ? Optional.empty()
                : ((QuantilePartial) states.get(indexOf(spec))).valueRank(slots[0]);
    }

    /** An unbounded range begins in 1970, to the eye. */
    private static long shownStart(long start) {
        return start == Times.MIN ? 0 : start;
    }
}
