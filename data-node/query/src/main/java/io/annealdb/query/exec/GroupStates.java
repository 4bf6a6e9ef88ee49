package io.annealdb.query.exec;

import io.annealdb.points.Each;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesSummary;
import io.annealdb.query.Spill;
import io.annealdb.query.partial.PartialAggregate;
import io.annealdb.query.partial.PickedRow;
import io.annealdb.query.plan.ReadTimes;
import java.util.Arrays;

/**
 * All that the rows of groups have come to: a slot for each bucket of time met in each group, and a
 * state for each aggregate with {@link Cells} for these. Groups are numbered from 0.
 */
final class GroupStates {
    /** A bucket in {@link Buckets}, and the same in the state of a call, with room to grow. */
    static final int BUCKET_BYTES = 30;

    static final int SLOT_BYTES = 50;

    /** In place of that where a state counts its own arrays: the room of a result. */
    static final int RESULT_BYTES = 16;

    /** Of a state without slots. */
    private static final int OBJECT_BYTES = 300;

    private final Aggregation what;
    private final boolean maySkipCalls;
    private final GroupResults results;
    private final Buckets buckets;
    private final Cells cells;
    private final CallStates states;

    /**
     * By call: how many dense buckets there were when it last took values; and the sum of these.
     * Where rows have one field each, calls are filled one after the other.
     */
    private final int[] reached;

    private long reachedInAll;

    /**
     * @param beside reads the columns wanted at the points that selectors pick
     */
    GroupStates(Aggregation what, PickedRow beside) {
        this(what, beside, !what.dense());
    }

    private GroupStates(Aggregation what, PickedRow beside, boolean maySkipCalls) {
        this.what = what;
        this.maySkipCalls = maySkipCalls;
        this.states = new CallStates(what, beside);
        this.cells = new Cells(states.size());
        this.reached = new int[states.size()];
        this.buckets = new Buckets(what.times().ascending());
        this.results = new GroupResults(what, !beside.columns().isEmpty(), buckets, cells, states);
    }

    /** States whose buckets all stay dense. */
    static GroupStates dense(Aggregation what, PickedRow beside) {
        return new GroupStates(what, beside, false);
    }

    /** What the states take, about. */
    long heapBytes() {
        long ofDenseBucket =
                (long) SLOT_BYTES * (states.size() - states.madeWithValues())
                        + (long) RESULT_BYTES * states.madeWithValues();
        return (long) BUCKET_BYTES * buckets.size()
                + ofDenseBucket * cells.denseAmong(buckets.size())
                + (long) SLOT_BYTES * cells.sparseCells()
                + cells.heapBytes(buckets.size())
                + states.valueBytes();
    }

    /**
     * The part of an estimate that stands for cells which no call has needed yet.
     *
     * @param bytes {@link #heapBytes} or {@link #allocatedBytes}
     */
    long unfilledPartOf(long bytes) {
        long unfilled = (long) states.size() * cells.denseAmong(buckets.size()) - reachedInAll;
        if (unfilled == 0 || !cells.areAllDense()) {
            return SLOT_BYTES * unfilled;
        }
        return (bytes - states.valueBytes()) / (states.size() + 1) * unfilled / buckets.size();
    }

    /** What portable and {@link #dense} states take, by the length of their arrays. */
    long allocatedBytes() {
        return OBJECT_BYTES * (states.size() + 2L)
                + (Buckets.SLOT_BYTES + states.slotBytes()) * buckets.capacity()
                + buckets.tableBytes()
                + states.valueBytes();
    }

    /** The state of a call that is about to take values, with room for all its cells so far. */
    PartialAggregate grown(int call) {
        PartialAggregate state = states.changing(call);
        if (reached[call] < buckets.size()) {
            makeRoom(state, call);
        }
        return state;
    }

    private void makeRoom(PartialAggregate state, int call) {
        state.reserve(cells.areAllDense() ? buckets.capacity() : cells.needed(call));
        int dense = cells.denseAmong(buckets.size());
        reachedInAll += dense - reached[call];
        reached[call] = dense;
    }

    /** Before buckets come in which so many calls have values. */
    void expect(int filledCalls) {
        if (maySkipCalls && Cells.areFew(filledCalls, states.size())) {
            cells.beginSparse(buckets.size());
        }
    }

    /** Of all groups. */
    int bucketCount() {
        return buckets.size();
    }

    /** What the points take that are picked in a bucket, on average. */
    long pickedBytesOfBucket() {
        return Each.sum(states.made(), PartialAggregate::pickedBytes) / Math.max(1, buckets.size());
    }

    /** Whether few of so many calls have values in a run whose first columns are theirs. */
    static boolean isSparse(SeriesColumns run, int calls) {
        return cellsOfBucket(run, calls) < calls;
    }

    /** How many a bucket of such a run takes: one for each call, unless few have values. */
    static int cellsOfBucket(SeriesColumns run, int calls) {
        int filledCalls = 0;
        for (int call = 0; call < calls && Cells.areFew(filledCalls, calls); call++) {
            filledCalls += run.columns()[call].type() == null ? 0 : 1;
        }
        return Cells.areFew(filledCalls, calls) ? filledCalls : calls;
    }

    /** How many calls have values in a summary, at most. */
    static int filledCalls(SeriesSummary run, ColumnReader reader) {
        int count = 0;
        for (int field : run.fields()) {
            count += reader.madeOf(field).length;
        }
        return count;
    }

    /** Whether few calls have values in a bucket. */
    boolean isSparse(int slot) {
        return Cells.areFew(cells.count(slot), states.size());
    }

    /** Takes in a run: its first columns are the arguments of the aggregates, in order. */
    void add(int group, SeriesColumns run, RunCutter cutter) {
        add(group, run, cutter, () -> {});
    }

    /**
     * @param afterCut run once the cutter has the buckets, before they get any value
     */
    void add(int group, SeriesColumns run, RunCutter cutter, Runnable afterCut) {
        if (run.size() == 0) {
            return;
        }
        if (maySkipCalls && cells.areAllDense() && isSparse(run, states.size())) {
            cells.beginSparse(buckets.size());
        }
        cutter.cut(run.times(), buckets, group);
        afterCut.run();
        int[] slots = cutter.hasShortSpans() ? cutter.slotsByRow() : null;
        SeriesColumns.Column[] columns = run.columns();
        for (int call = 0; call < reached.length; call++) {
            if (columns[call].type() != null && states.hasField(call)) {
                add(call, run, cutter, slots);
            }
        }
    }

    /**
     * @param slots by row; null where spans are long
     */
    private void add(int call, SeriesColumns run, RunCutter cutter, int[] slots) {
        boolean[] present = run.columns()[call].present();
        boolean skipsRows = present != null && !cells.areAllDense();
        if (slots == null && !skipsRows || readsLess(call) && !areInRange(call, run.times())) {
            addSpans(call, cutter, run);
            return;
        }
        int[] byRow =
                skipsRows
                        ? cells.ofPresent(
                                slots == null ? cutter.slotsByRow() : slots,
                                present,
                                run.size(),
                                call)
                        : cells.of(slots, run.size(), call);
        if (byRow != null) {
            grown(call).addRows(byRow, run, call);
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
        int[] bySpan = cells.of(cutter.slots(), cutter.spans(), call);
        PartialAggregate state = grown(call);
        for (int span = 0; span < cutter.spans(); span++) {
            int first = cutter.firstRow(span);
            int to = cutter.firstRow(span + 1);
            while (readsLess && first < to && !isInRange(call, run.times()[first])) {
                first++;
            }
            if (first < to) {
                state.add(bySpan[span], run, call, first, to);
            }
        }
    }

    /** Takes in a run of one bucket by what it comes to; false if its rows are needed. */
    boolean takes(int group, long start, SeriesSummary run, ColumnReader reader) {
        if (cells.areAllDense() && Cells.areFew(run.fields().length, states.size())) {
            expect(filledCalls(run, reader));
        }
        int slot = buckets.slot(group, start);
        if (!accepts(slot, run, reader)) {
            return false;
        }
        for (int i = 0; i < run.fields().length; i++) {
            for (int call : reader.madeOf(run.fields()[i])) {
                if (call < states.size()) {
                    grown(call).add(cells.find(slot, call), run, run.columns()[i]);
                }
            }
        }
        return true;
    }

    private boolean accepts(int slot, SeriesSummary run, ColumnReader reader) {
        boolean ownTime = what.showsPointTime();
        for (int i = 0; i < run.fields().length; i++) {
            SeriesSummary.Column column = run.columns()[i];
            for (int call : reader.madeOf(run.fields()[i])) {
                if (call >= states.size()) {
                    break; // a column beside the calls
                }
                if (column.type() != what.calls().get(call).argument().type()
                        || !states.get(call).accepts(cells.of(slot, call), run, column, ownTime)) {
                    return false;
                }
            }
        }
        return true;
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

    /** The slot of the bucket of a group that starts at a time, a new one if it is new. */
    int slot(int group, long start) {
        return buckets.slot(group, start);
    }

    Cells cells() {
        return cells;
    }

    CallStates calls() {
        return states;
    }

    /** As {@link PartialAggregate#streamLongLists}. */
    void streamLongLists(Spill spill) {
        if (what.portable()) {
            return;
        }
        for (int call = 0; call < states.size(); call++) {
            if (states.hasField(call)) {
                states.changing(call).streamLongLists(spill);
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
        boolean dense = true;
        for (int i = 0; i < theirs.length; i++) {
            starts[i] = others.start(theirs[i]);
            if (!others.cells.isDense(theirs[i])) {
                dense = false;
                expect(others.cells.count(theirs[i]));
            }
        }
        int[] slots = new int[theirs.length];
        buckets.slots(group, starts, slots.length, slots);
        if (dense) {
            mergeByCall(slots, others, theirs);
            return;
        }
        for (int i = 0; i < slots.length; i++) {
            mergeBucket(slots[i], others, theirs[i]);
        }
    }

    private void mergeByCall(int[] slots, GroupStates others, int[] theirs) {
        for (int call = 0; call < states.size(); call++) {
            if (others.reached[call] > 0) {
                int[] into = cells.of(slots, slots.length, call);
                PartialAggregate state = grown(call);
                PartialAggregate other = others.states.get(call);
                for (int i = 0; i < slots.length; i++) {
                    state.merge(into[i], other, theirs[i]);
                }
            }
        }
    }

    private void mergeBucket(int slot, GroupStates others, int theirs) {
        for (int i = 0; i < others.cells.count(theirs); i++) {
            int call = others.cells.call(theirs, i);
            if (others.states.isMade(call)) {
                int cell = cells.of(slot, call);
                grown(call).merge(cell, others.states.get(call), others.cells.cell(theirs, i));
            }
        }
    }

    GroupResults results() {
        return results;
    }
}
