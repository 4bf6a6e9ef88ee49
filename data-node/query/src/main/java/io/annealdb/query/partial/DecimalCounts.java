package io.annealdb.query.partial;

import io.annealdb.points.codec.Decimals;
import java.util.Arrays;
import java.util.Optional;

/**
 * How often each of some numbers has come that have few decimals and lie close together, as most
 * gauges do: an array with a place for each number of a range. Keys are those of {@link
 * Values#ordered}. For one thread.
 */
final class DecimalCounts {
    /** Beyond it the array is larger than a processor's cache, and counting gains little. */
    private static final int WIDTH_MAX = 1 << 17;

    /** So many places take as much room as a value in a list. */
    private static final int PLACES_A_VALUE = Long.BYTES / Integer.BYTES;

    private static final double[] SCALES = {1, 1e1, 1e2, 1e3, 1e4};

    /** Whole numbers up to it are exact as doubles, and their differences do not overflow. */
    private static final long UNITS_MAX = 1L << 53;

    /** The units of a key that is no such number; outside of every range. */
    private static final long NONE = Long.MIN_VALUE;

    private final boolean floats;

    /** A number times this is whole: its units. */
    private final double scale;

    private long least;
    private int[] counts;
    private long total;

    private DecimalCounts(boolean floats, double scale) {
        this.floats = floats;
        this.scale = scale;
    }

    /** Counts keys, if all of them are such numbers and that takes no more room. */
    static Optional<DecimalCounts> of(boolean floats, KeyList keys) {
        for (int decimals = 0; decimals < (floats ? SCALES.length : 1); decimals++) {
            DecimalCounts counted = new DecimalCounts(floats, SCALES[decimals]);
            if (counted.begin(keys)) {
                return Optional.of(counted);
            }
        }
        return Optional.empty();
    }

    /** Whether all keys are such numbers, in a range of no more places than so many. */
    static boolean fit(boolean floats, KeyList keys, double places) {
        long width = (long) Math.min(places, WIDTH_MAX);
        return Arrays.stream(SCALES, 0, floats ? SCALES.length : 1)
                .anyMatch(scale -> new DecimalCounts(floats, scale).range(keys, width).isPresent());
    }

    private boolean begin(KeyList keys) {
        int length = keys.size();
        long[] range = range(keys, widthMax(length)).orElse(null);
        if (range == null) {
            return false;
        }
        least = range[0];
        counts = new int[(int) (range[1] - least + 1)];
        for (int at = 0; at < length; at++) {
            add(keys.get(at), 1);
        }
        return true;
    }

    /** The least and the greatest units; empty if a key has none, or they are too far apart. */
    private Optional<long[]> range(KeyList keys, long widthMax) {
        int length = keys.size();
        long min = UNITS_MAX;
        long max = -UNITS_MAX;
        for (int at = 0; at < length; at++) {
            long units = units(Values.ordered(floats, keys.get(at)));
            min = Math.min(min, units);
            max = Math.max(max, units);
            if (units == NONE || max - min >= widthMax) {
                return Optional.empty();
            }
        }
        return Optional.of(new long[] {min, max});
    }

    private static long widthMax(long values) {
        return Math.min(values * PLACES_A_VALUE, WIDTH_MAX);
    }

    /** Of a value as a column has it. */
    private long units(long bits) {
        long units = floats ? (long) Math.rint(Double.longBitsToDouble(bits) * scale) : bits;
        return units > -UNITS_MAX && units < UNITS_MAX && bits(units) == bits ? units : NONE;
    }

    private long bits(long units) {
        return floats ? Double.doubleToRawLongBits(Decimals.quotient(units, scale)) : units;
    }

    /**
     * Counts the values of some rows, as long as they are in the range that it has.
     *
     * @return the first row that was not counted
     */
    int add(long[] bits, int from, int to) {
        int end = (int) Math.min(to, from + (Integer.MAX_VALUE - total));
        int row = from;
        for (; row < end; row++) {
            long units = units(bits[row]);
            if (!isInRange(units)) {
                break;
            }
            counts[(int) (units - least)]++;
        }
        total += row - from;
        return row;
    }

    private boolean isInRange(long units) {
        return units >= least && units < least + counts.length;
    }

    /**
     * Counts a key, unless it is no such number or lies too far from the others.
     *
     * @param count above 0
     * @return whether it was counted
     */
    boolean add(long key, long count) {
        long units = units(Values.ordered(floats, key));
        if (units == NONE || count > Integer.MAX_VALUE - total) {
            return false;
        }
        if (!isInRange(units) && !widenTo(units)) {
            return false;
        }
        counts[(int) (units - least)] += (int) count;
        total += count;
        return true;
    }

    /** By half at least: values that drift would have it copied for each of them. */
    private boolean widenTo(long units) {
        long missing = units < least ? least - units : units - least - counts.length + 1;
        long added = Math.max(missing, counts.length / 2);
        if (counts.length + added > widthMax(total)) {
            return false;
        }
        int[] wider = new int[(int) (counts.length + added)];
        int below = units < least ? (int) added : 0;
        System.arraycopy(counts, 0, wider, below, counts.length);
        counts = wider;
        least -= below;
        return true;
    }

    /** How many values were counted. */
    long total() {
        return total;
    }

    /**
     * @param rank in the order of those values, from 0
     */
    long keyAt(long rank) {
        int place = 0;
        for (long passed = counts[0]; passed <= rank; passed += counts[place]) {
            place++;
        }
        return Values.ordered(floats, bits(least + place));
    }

    long heapBytes() {
        return (long) Integer.BYTES * counts.length;
    }

    /** Each key that has come and after it its count. */
    long[] pairs() {
        int different = 0;
        for (int count : counts) {
            different += count > 0 ? 1 : 0;
        }
        long[] pairs = new long[2 * different];
        for (int place = 0, next = 0; next < pairs.length; place++) {
            if (counts[place] > 0) {
                pairs[next++] = Values.ordered(floats, bits(least + place));
                pairs[next++] = counts[place];
            }
        }
        return pairs;
    }
}
