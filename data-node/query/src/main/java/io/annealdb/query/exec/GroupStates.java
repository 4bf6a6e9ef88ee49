package io.annealdb.query.exec;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import io.annealdb.query.partial.PartialAggregate;
import io.annealdb.query.partial.PickedRow;
import io.annealdb.query.partial.PortablePartial;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.ReadTimes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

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

    private final Aggregation what;
    private final GroupResults results;
    private final Buckets buckets;

    private final List<PartialAggregate> states = new ArrayList<>();

    /**
     * By call: how many buckets there were when it last took values; and the sum of these. Where
     * rows have one field each, calls are filled one after the other.
     */
    private final int[] reached;

    private long reachedInAll;

    /**
     * @param beside reads the columns wanted at the points that selectors pick
     */
    GroupStates(Aggregation what, PickedRow beside) {
        this.what = what;
        this.reached = new int[what.calls().size()];

        this.buckets = new Buckets(what.times().ascending());
        this.results = new GroupResults(what, !beside.columns().isEmpty(), buckets, states);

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

    /**
     * The part of an estimate that stands for slots which no call has needed yet.
     *
     * @param bytes {@link #heapBytes} or {@link #allocatedBytes}
     */
    long unfilledPartOf(long bytes) {
        long unfilled = (long) states.size() * buckets.size() - reachedInAll;
        return unfilled == 0
                ? 0
                : (bytes - valueBytes()) / (states.size() + 1) * unfilled / buckets.size();
    }

    /** What portable states take, by the length of their arrays. */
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

    /** The state of a call that is about to take values, with room for all buckets. */
    private PartialAggregate grown(int call) {
        PartialAggregate state = states.get(call);
        if (reached[call] < buckets.size()) {
            state.reserve(buckets.capacity());
            reachedInAll += buckets.size() - reached[call];
            reached[call] = buckets.size();
        }
        return state;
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
            if (states.get(call) == null || run.columns()[call].type() == null) {
                continue;
            }
            PartialAggregate state = grown(call);
            if (slots != null && (!readsLess(call) || areInRange(call, run.times()))) {
                state.addRows(slots, run, call);
            } else {
                addSpans(call, cutter, run);
            }
        }
    }

    /** Whether other calls see further back than this one. */
    private boolean readsLess(int call) {
        return what.times().readsLess(what.calls().get(call).lookback());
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
                grown(call).add(slot, run, column);
            }
        }
        return true;
    }

    private PortablePartial portable(int call) {
        return (PortablePartial) states.get(call);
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
                grown(call).receive(slot, in);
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
                    grown(call).load(slot, in, spill);
                }
            }
        }
    }

    /** Makes room for more buckets. */
    void reserveMore(int count) {
        buckets.reserve(buckets.size() + count);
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
            if (others.reached[call] > 0) {
                PartialAggregate state = grown(call);
                PartialAggregate other = others.states.get(call);
                for (int i = 0; i < slots.length; i++) {
                    state.merge(slots[i], other, theirs[i]);
                }
            }
        }
    }

    GroupResults results() {
        return results;
    }
}
