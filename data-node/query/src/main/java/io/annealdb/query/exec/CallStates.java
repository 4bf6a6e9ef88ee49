package io.annealdb.query.exec;

import com.google.common.collect.Iterables;
import io.annealdb.query.partial.DistinctValuesPartial;
import io.annealdb.query.partial.LongLists;
import io.annealdb.query.partial.PartialAggregate;
import io.annealdb.query.partial.PickedRow;
import io.annealdb.query.partial.PortablePartial;
import io.annealdb.query.partial.QuantilePartial;
import io.annealdb.query.partial.ValuePartial;
import io.annealdb.query.plan.CallSpec.Aggregate;
import java.util.ArrayList;
import java.util.List;

/**
 * The states of the calls of an aggregation. Each is made when it is first needed, and counted
 * again only after a change: there may be thousands, of which a series fills a few.
 */
final class CallStates {
    private static final long NEVER_COUNTED = Long.MIN_VALUE;

    private final Aggregation what;
    private final PickedRow beside;
    private final PartialAggregate[] states; // by call; null until it is needed
    private final List<PartialAggregate> made = new ArrayList<>();

    /** By call: what its values took when they were counted; complemented while it is changed. */
    private final long[] valueBytes;

    private long valueBytesInAll;
    private final int[] changed; // calls
    private int changedCount;
    private int madeWithValues;
    private long slotBytes; // 0 until it is known

    /**
     * @param beside reads the columns wanted at the points that selectors pick
     */
    CallStates(Aggregation what, PickedRow beside) {
        this.what = what;
        this.beside = beside;
        this.states = new PartialAggregate[what.calls().size()];
        this.valueBytes = new long[states.length];
        this.changed = new int[states.length];
    }

    /** How many calls there are. */
    int size() {
        return states.length;
    }

    /** Whether a call has a state, or may get one: not without a field. */
    boolean hasField(int call) {
        return states[call] != null || what.calls().get(call).argument().field();
    }

    /** False if a call cannot have had a value. */
    boolean isMade(int call) {
        return states[call] != null;
    }

    /** Those that may have had a value, in any order. */
    List<PartialAggregate> made() {
        return made;
    }

    /** How many of these are a {@link ValuePartial}. */
    int madeWithValues() {
        return madeWithValues;
    }

    /** To be read; only of a call that has a field. */
    PartialAggregate get(int call) {
        PartialAggregate state = states[call];
        return state == null ? make(call) : state;
    }

    private PartialAggregate make(int call) {
        Aggregate spec = what.calls().get(call);
        PartialAggregate state =
                PartialAggregate.of(spec, beside, what.times().ascending(), what.showsPointTime());
        states[call] = state;
        made.add(state);
        madeWithValues += state instanceof ValuePartial ? 1 : 0;
        valueBytes[call] = state.mayKeepValues() ? 0 : NEVER_COUNTED;
        return state;
    }

    boolean isThinned() {
        return Iterables.any(
                made, state -> state instanceof ValuePartial values && values.isThinned());
    }

    /** As {@link DistinctValuesPartial#hasLostResults}. */
    boolean hasLostResults() {
        return Iterables.any(
                made,
                state -> state instanceof DistinctValuesPartial values && values.hasLostResults());
    }

    /** Of the values of medians and percentiles. */
    boolean hasMostValuesIn(LongLists lists) {
        long lead = 0;
        for (PartialAggregate state : made) {
            if (state instanceof QuantilePartial keys) {
                lead += 2 * keys.valuesIn(lists) - keys.values();
            }
        }
        return lead > 0;
    }

    PortablePartial portable(int call) {
        return (PortablePartial) get(call);
    }

    /** The same, to be changed before {@link #valueBytes} is called again. */
    PartialAggregate changing(int call) {
        PartialAggregate state = get(call);
        if (valueBytes[call] >= 0) {
            valueBytes[call] = ~valueBytes[call];
            changed[changedCount++] = call;
        }
        return state;
    }

    /** What all take for the values that they keep, about. */
    long valueBytes() {
        while (changedCount > 0) {
            int call = changed[--changedCount];
            long bytes = states[call].valueBytes();
            valueBytesInAll += bytes - ~valueBytes[call];
            valueBytes[call] = bytes;
        }
        return valueBytesInAll;
    }

    /** What a dense bucket takes in the arrays of all states; only if these are portable. */
    long slotBytes() {
        if (slotBytes == 0) {
            for (int call = 0; call < states.length; call++) {
                slotBytes += portable(call).slotBytes();
            }
        }
        return slotBytes;
    }
}
