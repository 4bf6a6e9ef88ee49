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

    /** Of a state without slots. */
    private static final int OBJECT_BYTES = 300;

    /** Of the results of one bucket that are made at once. */
    private static final int RUN_BYTES = 2 << 10;

    private final Aggregation what;
    private final boolean hasColumnsBeside;
    private final Buckets buckets;

    private final List<PartialAggregate> states = new ArrayList<>();

    private Map<Aggregate, Integer> indexes; // of the calls; null until results are asked for

    /**
     * @param beside reads the columns wanted at the points that selectors pick
     */
    GroupStates(Aggregation what, PickedRow beside) {
        this.what = what;

        this.hasColumnsBeside = !beside.columns().isEmpty();
        this.buckets = new Buckets(what.times().ascending());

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
        return bucketBytes(what) * buckets.size() + valueBytes();
    }

    /** The same of portable states, by the length of their arrays. */
    long allocatedBytes() {
        long ofSlot = Buckets.SLOT_BYTES;
        for (int call = 0; call < states.size(); call++) {
            ofSlot += portable(call).slotBytes();
        }
        return OBJECT_BYTES * (states.size() + 2L)
                + ofSlot * buckets.capacity()
                + buckets.tableBytes()
                + valueBytes();
    }

    /** Without values that calls keep. */
    static long bucketBytes(Aggregation what) {
        return BUCKET_BYTES + (long) SLOT_BYTES * what.calls().size();
    }

    /** Of all groups. */
    int bucketCount() {
        return buckets.size();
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
    void add(int group, SeriesColumns run, RunCutter cutter) {
        if (run.size() == 0) {
            return;
        }
        cutter.cut(run.times(), buckets, group);
        int[] slots = cutter.hasShortSpans() ? cutter.slotsByRow() : null;
        for (int call = 0; call < states.size(); call++) {
            PartialAggregate state = states.get(call);
            if (state == null || run.columns()[call].type() == null) {
                continue;
            }
            state.reserve(buckets.capacity());
            if (slots != null && (!readsLess(call) || areInRange(call, run.times()))) {
                state.addRows(slots, run, call);
            } else {
                addSpans(call, cutter, run);
            }
        }
    }

    /** Whether other calls see further back than this one. */
    private boolean readsLess(int call) {
        return what.calls().get(call).lookback() < what.times().lookback();
    }

    private boolean areInRange(int call, long[] times) {
        return Arrays.stream(times).allMatch(time -> isInRange(call, time));
    }

    /** Only at the end where the answer begins: at the other, all calls read the same. */
    private boolean isInRange(int call, long time) {
        ReadTimes times = what.times();
        long lookback = what.calls().get(call).lookback();
        return times.ascending()
                ? time >= times.minTime(lookback)
                : time <= times.maxTime(lookback);
    }

    private void addSpans(int call, RunCutter cutter, SeriesColumns run) {

        boolean readsLess = readsLess(call);
        PartialAggregate state = states.get(call);
        for (int span = 0; span < cutter.spans(); span++) {
            int first = cutter.firstRow(span);
            int to = cutter.firstRow(span + 1);
            while (readsLess && first < to && !isInRange(call, run.times()[first])) {
                first++;
            }
            if (first < to) {
                state.add(cutter.slot(span), run, call, first, to);
            }
        }
    }

    /** Takes in a run of one bucket by what it comes to; false if its rows are needed. */
    boolean takes(int group, long start, SeriesSummary run, ColumnReader reader) {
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
    void read(int group, int count, ByteReader in) {
        reserveMore(count);
        for (int left = count; left > 0; left--) {
            int slot = buckets.slot(group, in.readLong());
            for (int call = 0; call < states.size(); call++) {
                states.get(call).receive(slot, in);
            }
        }
    }

    boolean hasRows(int group) {
        return buckets.any(group);
    }

    /** The slots of a group, in any order. */
    int[] slots(int group) {
        return buckets.of(group);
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
            if (state instanceof PortablePartial) {
                state.save(slot, out);
                bytes += SLOT_BYTES;
            } else if (state != null) {
                long values = state.spillable(slot);
                if (values > 0 && values >= apartFrom) {
                    state.spill(slot, spill);
                    values = 0;
                }
                state.save(slot, out);
                bytes += SLOT_BYTES + KEEPER_BYTES + values + state.pickedBytes(slot);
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
            boolean keepsValues = state != null && !(state instanceof PortablePartial);
            for (int i = 0; keepsValues && i < slots.length; i++) {
                bytes += state.spillable(slots[i]);
            }
        }
        return bytes;
    }

    /** Adds buckets that the group does not have. */
    void load(int group, int count, ByteReader in, Spill spill) {
        reserveMore(count);
        for (int left = count; left > 0; left--) {
            int slot = buckets.slot(group, in.readLong());
            for (int call = 0; call < states.size(); call++) {
                if (states.get(call) != null) {
                    states.get(call).load(slot, in, spill);
                }
            }
        }
    }

    /** Makes room for more buckets. */
    void reserveMore(int count) {
        buckets.reserve(buckets.size() + count);
        for (int call = 0; call < states.size(); call++) {
            if (states.get(call) != null) {
                states.get(call).reserve(buckets.capacity());
            }
        }
    }

    /** Takes in some slots of other states of the same statement. */
    void merge(int group, GroupStates others, int[] theirs) {
        long[] starts = new long[theirs.length];
        for (int i = 0; i < theirs.length; i++) {
            starts[i] = others.start(theirs[i]);
        }
        int[] slots = new int[theirs.length];
        buckets.slots(group, starts, slots.length, slots);
        for (int call = 0; call < states.size(); call++) {
            PartialAggregate state = states.get(call);
            PartialAggregate other = others.states.get(call);
            if (state != null) {
                state.reserve(buckets.capacity());
                for (int i = 0; i < slots.length; i++) {
                    state.merge(slots[i], other, theirs[i]);
                }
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
