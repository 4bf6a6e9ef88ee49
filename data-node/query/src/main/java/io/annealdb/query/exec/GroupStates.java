package io.annealdb.query.exec;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRun;
import io.annealdb.query.partial.PartialAggregate;
import io.annealdb.query.partial.PickedRow;
import io.annealdb.query.partial.PortablePartial;
import io.annealdb.query.partial.QuantilePartial;
import io.annealdb.query.partial.ValueRank;
import io.annealdb.query.partial.Values;
import io.annealdb.query.plan.BucketFinder;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.Times;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * All that the rows of groups have come to: a state for each aggregate, with a slot for each bucket
 * of time met in each group. Groups are numbered from 0.
 */
final class GroupStates {
    /** A bucket in {@link Buckets}, and the same in the state of a call, with room to grow. */
    private static final int BUCKET_BYTES = 30;

    private static final int SLOT_BYTES = 50;

    /** What a state that keeps values or points takes for a bucket, beside these. */
    private static final int KEEPER_BYTES = 250;

    /** Of the results of one bucket that are made at once. */
    private static final int RUN_BYTES = 2 << 10;

    private final Aggregation what;
    private final boolean hasColumnsBeside;
    private final Buckets buckets;
    private final BucketFinder finder;
    private final List<PartialAggregate> states = new ArrayList<>();
    private final int[] withValues; // calls, of the run that is added
    private Map<Aggregate, Integer> indexes; // of the calls; null until results are asked for

    /**
     * @param beside reads the columns wanted at the points that selectors pick
     */
    GroupStates(Aggregation what, PickedRow beside) {
        this.what = what;
        this.withValues = new int[what.calls().size()];
        this.hasColumnsBeside = !beside.columns().isEmpty();
        this.buckets = new Buckets(what.times().ascending());
        this.finder = new BucketFinder(what.times().buckets());
        for (Aggregate call : what.calls()) {
            states.add(
                    call.argument().field()
                            ? PartialAggregate.of(
                                    call, beside, what.times().ascending(), what.showsPointTime())
                            : null);
        }
    }

    /** What the states take, about. */
    long heapBytes() {
        return (BUCKET_BYTES + (long) SLOT_BYTES * states.size()) * buckets.size() + valueBytes();
    }

    /** What the points take that are picked in a bucket, on average. */
    long pickedBytesOfBucket() {
        long bytes = 0;
        for (PartialAggregate state : states) {
            bytes += state == null ? 0 : state.pickedBytes();
        }
        return bytes / Math.max(1, buckets.size());
    }

    private long valueBytes() {
        long bytes = 0;
        for (int call = 0; call < states.size(); call++) {
            bytes += states.get(call) == null ? 0 : states.get(call).valueBytes();
        }
        return bytes;
    }

    /** Takes in a run: its first columns are the arguments of the aggregates, in order. */
    void add(int group, SeriesColumns run) {
        ReadTimes times = what.times();
        int calls = findCallsWithValues(run);
        int from = 0;
        while (from < run.size()) {
            long start = bucket(run.times()[from]);
            int to = times.interval() == 0 ? run.size() : endOfBucket(run.times(), from, start);
            int slot = buckets.slot(group, start);
            for (int i = 0; i < calls; i++) {
                add(withValues[i], slot, run, from, to);
            }
            from = to;
        }
    }

    /** A run may have one field of hundreds, and many buckets. */
    private int findCallsWithValues(SeriesColumns run) {
        int count = 0;
        for (int call = 0; call < withValues.length; call++) {
            if (states.get(call) != null && run.columns()[call].type() != null) {
                withValues[count++] = call;
            }
        }
        return count;
    }

    /** The rows of a bucket that are in the range of the aggregate; others see further back. */
    private void add(int call, int slot, SeriesColumns run, int from, int to) {
        ReadTimes times = what.times();
        long lookback = what.calls().get(call).lookback();
        int first = from;
        if (lookback < times.lookback()) {
            long min = times.minTime(lookback);
            long max = times.maxTime(lookback);
            while (first < to && (run.times()[first] < min || run.times()[first] > max)) {
                first++;
            }
        }
        if (first < to) {
            states.get(call).add(slot, run, call, first, to);
        }
    }

    /** Takes in a run by what it comes to; false if its rows are needed. */
    boolean takes(int group, SeriesSummary run, ColumnReader reader) {
        ReadTimes times = what.times();
        long start = bucket(run.minTime());
        if (times.interval() > 0 && bucket(run.maxTime()) != start) {
            return false;
        }
        int slot = buckets.slot(group, start);
        boolean ownTime = what.showsPointTime();
        for (int call = 0; call < states.size(); call++) {
            SeriesSummary.Column column = reader.column(run, call);
            boolean taken =
                    column == null
                            || column.type() == what.calls().get(call).argument().type()
                                    && states.get(call).accepts(slot, run, column, ownTime);
            if (!taken) {
                return false;
            }
        }
        for (int call = 0; call < states.size(); call++) {
            SeriesSummary.Column column = reader.column(run, call);
            if (column != null) {
                states.get(call).add(slot, run, column);
            }
        }
        return true;
    }

    private int indexOf(Aggregate call) {
        if (indexes == null) {
            indexes = new HashMap<>();
            for (int i = 0; i < states.size(); i++) {
                indexes.putIfAbsent(what.calls().get(i), i);
            }
        }
        return indexes.get(call);
    }

    private PortablePartial portable(int call) {
        return (PortablePartial) states.get(call);
    }

    /** Whether a call, by its place, has a result in some bucket of a group. */
    boolean hasResult(int group, int call) {
        return Arrays.stream(buckets.of(group))
                .anyMatch(slot -> !states.get(call).results(slot).isEmpty());
    }

    /** For another node; only of an aggregation that can be sent. */
    void write(int group, ByteWriter out) {
        int[] slots = buckets.of(group);
        out.writeUnsigned(slots.length);
        for (int slot : slots) {
            out.writeLong(buckets.start(slot));
            for (int call = 0; call < states.size(); call++) {
                states.get(call).send(slot, out);
            }
        }
    }

    /** Adds buckets that the group does not have. */
    void read(int group, ByteReader in) {
        for (int left = in.readCount(in.remaining(), "buckets"); left > 0; left--) {
            int slot = buckets.slot(group, in.readLong());
            for (int call = 0; call < states.size(); call++) {
                states.get(call).receive(slot, in);
            }
        }
    }

    boolean hasRows(int group) {
        return buckets.any(group);
    }

    /** The slots of a group, in the order of the answer. */
    int[] inOrder(int group) {
        return buckets.inOrder(group);
    }

    /** Where the bucket of a slot begins. */
    long start(int slot) {
        return buckets.start(slot);
    }

    /**
     * Writes a bucket for {@link #load}.
     *
     * @param apartFrom so many bytes of a call's values go to the disk by themselves
     * @return what it takes once it is loaded, about
     */
    long save(int slot, ByteWriter out, Spill spill, long apartFrom) {
        long bytes = BUCKET_BYTES - out.size();
        out.writeLong(buckets.start(slot));
        for (PartialAggregate state : states) {
            if (state != null) {
                long values = state.spillable(slot);
                if (values > 0 && values >= apartFrom) {
                    state.spill(slot, spill);
                    values = 0;
                }
                state.save(slot, out);
                bytes += SLOT_BYTES + values + state.pickedBytes(slot);
                bytes += state instanceof PortablePartial ? 0 : KEEPER_BYTES;
            }
        }
        return bytes + out.size();
    }

    /** As {@link PartialAggregate#streamLongLists}. */
    void streamLongLists(Spill spill) {
        for (PartialAggregate state : states) {
            if (state != null) {
                state.streamLongLists(spill);
            }
        }
    }

    /** What the values of some buckets take that can go to the disk by themselves. */
    long spillable(int[] slots) {
        long bytes = 0;
        for (PartialAggregate state : states) {
            for (int i = 0; state != null && i < slots.length; i++) {
                bytes += state.spillable(slots[i]);
            }
        }
        return bytes;
    }

    /** Adds a bucket that the group does not have. */
    void load(int group, ByteReader in, Spill spill) {
        int slot = buckets.slot(group, in.readLong());
        for (PartialAggregate state : states) {
            if (state != null) {
                state.load(slot, in, spill);
            }
        }
    }

    private long bucket(long time) {
        return what.times().interval() == 0
                ? what.times().bucket(time)
                : finder.around(time).start(time);
    }

    private int endOfBucket(long[] times, int from, long start) {
        long end = finder.around(times[from]).end(times[from]);
        int to = from + 1;
        while (to < times.length && times[to] >= start && times[to] < end) {
            to++;
        }
        return to;
    }

    /** Takes in what a group has come to over other rows, in states of the same statement. */
    void merge(int group, GroupStates others, int otherGroup) {
        for (int slot : others.buckets.of(otherGroup)) {
            mergeBucket(group, others, slot);
        }
    }

    /** The same of one of their slots. */
    void mergeBucket(int group, GroupStates others, int slot) {
        int here = buckets.slot(group, others.buckets.start(slot));
        for (int call = 0; call < states.size(); call++) {
            if (states.get(call) != null) {
                states.get(call).merge(here, others.states.get(call), slot);
            }
        }
    }

    /**
     * The results in a group of an aggregate with at most one a bucket, in the order of the answer,
     * before filling; none for no column.
     *
     * @param alone whether the statement has no other call
     */
    CallRun points(int group, Aggregate spec, boolean alone) {
        PartialAggregate state = states.get(indexOf(spec));
        FieldType type = spec.resultType();
        if (state == null) {
            return new CallRun(type, 0);
        }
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
            for (PartialAggregate.Result result : state.results(slot)) {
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
        if (state == null) {
            return Collections.emptyIterator();
        }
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
    StoredRun results(int group, GroupKey key, StoredColumns columns, long[] shown) {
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
