package io.annealdb.query.partial;

import io.annealdb.points.FieldType;
import io.annealdb.query.plan.CallSpec.Aggregate;
import java.util.Arrays;
import java.util.List;

/**
 * Some medians and percentiles of the same values, and their results in one bucket at a time. Most
 * buckets have as many values as the one before, and so the same places. For one thread.
 */
public final class QuantileCalls {
    private final List<Aggregate> calls;
    private final boolean floats;
    private final boolean[] medians; // by call, as the next
    private final int[] offsets; // among the places; negative for a call without a result
    private final long[] keys; // beside the places
    private long[] places = {};
    private long count = -1;

    /**
     * @param calls at least one
     */
    public QuantileCalls(List<Aggregate> calls) {
        this.calls = calls;
        this.floats = calls.get(0).argument().type() == FieldType.FLOAT;
        this.medians = new boolean[calls.size()];
        this.offsets = new int[calls.size()];
        this.keys = new long[2 * calls.size()];
        for (int call = 0; call < medians.length; call++) {
            medians[call] = Quantiles.isMedian(calls.get(call));
        }
    }

    public List<Aggregate> calls() {
        return calls;
    }

    /** Goes to a bucket of so many values, and returns the places whose {@link #keys} it needs. */
    long[] placesAmong(long values) {
        if (values != count) {
            count = values;
            places = Quantiles.placesOfResults(calls, values);
            for (int call = 0; call < offsets.length; call++) {
                offsets[call] =
                        Arrays.binarySearch(places, Quantiles.place(calls.get(call), values));
            }
        }
        return places;
    }

    /** To be filled; longer than needed. */
    long[] keys() {
        return keys;
    }

    /** Whether a call, by its place, has a result in the bucket. */
    public boolean hasResult(int call) {
        return offsets[call] >= 0;
    }

    /** That result, as bits of the call's result type. */
    public long bits(int call) {
        int at = offsets[call];
        if (!medians[call]) {
            return Values.ordered(floats, keys[at]);
        }
        return Double.doubleToRawLongBits(
                count % 2 == 0 ? between(keys[at - 1], keys[at]) : number(keys[at]));
    }

    /** The median of an even number of values. */
    private double between(long lower, long upper) {
        double below = number(lower);
        long apart = upper - lower; // of integers exact, unless it overflows
        return below + (floats || apart < 0 ? number(upper) - below : (double) apart) / 2;
    }

    private double number(long key) {
        return floats ? Double.longBitsToDouble(Values.ordered(true, key)) : key;
    }
}
