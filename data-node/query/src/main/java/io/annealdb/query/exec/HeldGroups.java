package io.annealdb.query.exec;

import com.google.common.collect.Lists;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.query.Spill;
import io.annealdb.query.exec.BucketStore.Piece;
import io.annealdb.query.partial.PickedRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Some groups of a statement, numbered from 0, and what their rows have come to: in memory, but for
 * large ones that were read from a run.
 *
 * <p>Groups with few buckets share their states, since there may be millions. One with many dense
 * ones has its own: when parts and shards are merged most groups come from one of them, and move
 * without a copy.
 */
final class HeldGroups {
    private static final int PIECE_BYTES = 56;

    /** From so many buckets on, states of its own add little to what a group takes. */
    private static final int OWN_BUCKETS_MIN = 32;

    /** A new group gets room for at most so many times the rows of its first run. */
    private static final int RUNS_EXPECTED_MAX = 8;

    /** Some buckets of a group: those that have its number in these states. */
    record Stretch(GroupStates states, int group) {}

    private final Aggregation what;
    private final PickedRow beside;
    private final GroupNumbers numbers;
    private final GroupStates shared;
    private final boolean allowsOwn;
    private final List<GroupStates> own = new ArrayList<>(); // by group; null where it has none
    private long ownBytes;
    private int ownBuckets;
    private int groupsWithRows;
    private RunCutter cutter; // null until rows come
    private Map<Integer, List<Piece>> onDisk = Map.of();
    private BucketStore store; // of those; null while there are none
    private long pieceCount;

    HeldGroups(Aggregation what, PickedRow beside) {
        this(
                what,
                beside,
                new GroupNumbers(),
                what.times().interval() > 0
                        && !what.tags().isEmpty()
                        && !beside.ofSubquery()
                        && what.hasIndependentSlots());
    }

    private HeldGroups(
            Aggregation what, PickedRow beside, GroupNumbers numbers, boolean allowsOwn) {
        this.what = what;
        this.beside = beside;
        this.numbers = numbers;
        this.shared = new GroupStates(what, beside);
        this.allowsOwn = allowsOwn;
    }

    GroupNumbers numbers() {
        return numbers;
    }

    /** Of all groups where there is no GROUP BY time(), or a call keeps values or points. */
    GroupStates shared() {
        return shared;
    }

    /** The buckets of a group that are in memory. */
    Stretch inMemory(int group) {
        return own(group) == null ? new Stretch(shared, group) : new Stretch(own(group), 0);
    }

    private GroupStates own(int group) {
        return group < own.size() ? own.get(group) : null;
    }

    boolean hasRows(int group) {
        return own(group) == null ? shared.hasRows(group) : own(group).hasRows(0);
    }

    /** As {@link GroupStates#add}. */
    void add(int group, SeriesColumns run) {
        add(group, run, () -> {});
    }

    void add(int group, SeriesColumns run, Runnable afterCut) {
        int expected = expectedBuckets(run.size());
        boolean sparse = getsOwn(group, expected) && GroupStates.isSparse(run, what.calls().size());
        Stretch to = beginChange(group, sparse ? 0 : expected);
        to.states.add(to.group, run, cutter(), afterCut);
        endChange(group);
    }

    /** As {@link GroupStates#takes}. */
    boolean takes(int group, SeriesSummary run, ColumnReader reader) {
        long start = cutter().bucket(run.minTime());
        if (cutter().bucket(run.maxTime()) != start) {
            return false;
        }
        int expected = expectedBuckets(run.rows());
        boolean sparse =
                getsOwn(group, expected)
                        && Cells.areFew(GroupStates.filledCalls(run, reader), what.calls().size());
        Stretch to = beginChange(group, sparse ? 0 : expected);
        boolean taken = to.states.takes(to.group, start, run, reader);
        endChange(group);
        return taken;
    }

    boolean isOneBucket(long minTime, long maxTime) {
        return cutter().bucket(minTime) == cutter().bucket(maxTime);
    }

    /** It has cut the run that came last. */
    RunCutter cutter() {
        if (cutter == null) {
            cutter = new RunCutter(what.times(), !beside.ofSubquery());
        }
        return cutter;
    }

    /** Of a new group: a little more than others have, unless its first run is short. */
    private int expectedBuckets(long firstRows) {
        if (groupsWithRows == 0) {
            return 0;
        }
        int average = (shared.bucketCount() + ownBuckets) / groupsWithRows;
        return (int) Math.min(average + 2, RUNS_EXPECTED_MAX * firstRows);
    }

    /** Adds what {@link BucketCodec#send} has written. */
    void read(int group, boolean heads, ByteReader in) {
        int leastBytes = Long.BYTES + (heads ? 1 : what.calls().size());
        int count = in.readCount(in.remaining() / leastBytes, "buckets");
        Stretch to = beginChange(group, heads ? 0 : count);
        BucketCodec.receive(to.states, to.group, count, heads, in);
        endChange(group);
    }

    /** As {@link BucketCodec#load}. */
    void load(int group, int count, ByteReader in, Spill spill) {
        Stretch to = beginChange(group, count > 0 && BucketCodec.isDense(in) ? count : 0);
        BucketCodec.load(to.states, to.group, count, in, spill);
        endChange(group);
    }

    /** Takes in the buckets that a group of others has in memory; they must not use it again. */
    void take(int group, HeldGroups others, int other) {
        if (allowsOwn && others.own(other) != null && isNew(group)) {
            groupsWithRows++;
            setOwn(group, others.giveAway(other));
            endChange(group);
        } else {
            merge(group, others.inMemory(other));
        }
    }

    /** States grow after a move, and must not be held from here. */
    private GroupStates giveAway(int group) {
        count(own(group), -1);
        return own.set(group, null);
    }

    /** Takes in a copy of some buckets. */
    void merge(int group, Stretch others) {
        int[] slots = others.states.slots(others.group);
        if (slots.length > 0) {
            Stretch to = beginChange(group, others.states.isSparse(slots[0]) ? 0 : slots.length);
            to.states.merge(to.group, others.states, slots);
            endChange(group);
        }
    }

    private boolean isNew(int group) {
        return own(group) == null && !shared.hasRows(group);
    }

    private boolean getsOwn(int group, int expectedBuckets) {
        return allowsOwn && expectedBuckets >= OWN_BUCKETS_MIN && isNew(group);
    }

    /**
     * Own states are not counted until {@link #endChange}.
     *
     * @param expected how many buckets the group will have, if it is new; 0 if these are sparse
     */
    private Stretch beginChange(int group, int expected) {
        count(own(group), -1);
        if (allowsOwn && isNew(group)) {
            groupsWithRows++;
            if (expected >= OWN_BUCKETS_MIN) {
                setOwn(group, GroupStates.dense(what, beside));
                own(group).reserveMore(expected);
            }
        }
        return inMemory(group);
    }

    private void endChange(int group) {
        count(own(group), 1);
    }

    private void count(GroupStates states, int sign) {
        if (states != null) {
            ownBytes += sign * states.allocatedBytes();
            ownBuckets += sign * states.bucketCount();
        }
    }

    private void setOwn(int group, GroupStates states) {
        while (own.size() <= group) {
            own.add(null);
        }
        own.set(group, states);
    }

    int size() {
        return numbers.size();
    }

    /** What they take, about. */
    long heapBytes() {
        return numbers.heapBytes() + stateBytes() + PIECE_BYTES * pieceCount;
    }

    /** Of {@link #heapBytes}, what the states that have a group do not take yet. */
    long unfilledBytes(int group) {
        return own(group) == null
                ? shared.unfilledPartOf(shared.heapBytes())
                : own(group).unfilledPartOf(own(group).allocatedBytes());
    }

    /** What their states take, without keys. */
    long stateBytes() {
        return shared.heapBytes() + ownBytes;
    }

    /** Notes where the buckets of a group lie, of which none is in memory. */
    void leaveOnDisk(int group, List<Piece> pieces, BucketStore where) {
        if (store == null) {
            store = where;
            onDisk = new HashMap<>();
        }
        onDisk.put(group, pieces);
        pieceCount += pieces.size();
    }

    /** None if the group is in memory. */
    List<Piece> pieces(int group) {
        return store == null ? List.of() : onDisk.getOrDefault(group, List.of());
    }

    /**
     * All buckets of a group, in the order of the answer; each stretch is read when it is asked
     * for.
     */
    List<Stretch> stretches(int group) {
        List<Piece> pieces = pieces(group);
        return pieces.isEmpty()
                ? List.of(inMemory(group))
                : Lists.transform(pieces, piece -> new Stretch(store.shared(piece), 0));
    }

    /** The same groups, of which no row has come in. */
    HeldGroups withoutRows() {
        return new HeldGroups(what, beside, numbers, allowsOwn);
    }

    /** For other groups of the same statement, without another look at each call. */
    HeldGroups withoutGroups() {
        return new HeldGroups(what, beside, new GroupNumbers(), allowsOwn);
    }
}
