package io.annealdb.query.partial;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import java.util.Optional;

/**
 * How often each of some numbers has come that have few decimals and lie close together, as most
 * gauges do: a counter for each number of a range. Keys are those of {@link Values#ordered}. It is
 * never empty. For one thread.
 */
final class DecimalCounts {
    /** Beyond it the array is larger than a processor's cache, and counting gains little. */
    private static final int WIDTH_MAX = 1 << 17;

    /** With more, passes over empty counters take longer than selecting from a list. */
    private static final int COUNTERS_A_VALUE = 3;

    /** Counting begins although one in so many keys is far off or has more decimals. */
    private static final int OUTLIER_SHARE = 16;

    /** A number times one of these is whole: its units. */
    private static final double[] SCALES = {1, 1e1, 1e2, 1e3, 1e4};

    /** The units of a key that is no such number; outside of every range. */
    private static final long NONE = Long.MIN_VALUE;

    /** The units of nearly all of some keys. */
    private record Range(int decimals, long least, long greatest) {}

    /**
     * @param outliers the keys that were not counted
     */
    record Counted(DecimalCounts counts, KeyList outliers) {}

    private final boolean floats;
    private int decimals;
    private RangeCounts counts;
    private long total;

    private DecimalCounts(boolean floats, int decimals, RangeCounts counts, long total) {
        this.floats = floats;
        this.decimals = decimals;
        this.counts = counts;
        this.total = total;
    }

    /** Counts keys, if nearly all of them are such numbers and they are many for their range. */
    static Optional<Counted> of(boolean floats, KeyList keys) {
        return range(floats, keys, widthMax(keys.size())).map(range -> count(floats, keys, range));
    }

    private static Counted count(boolean floats, KeyList keys, Range range) {
        RangeCounts counts = new RangeCounts(range.least, range.greatest);
        KeyList outliers = new KeyList();
        for (int at = 0; at < keys.size(); at++) {
            long units = unitsOfKey(floats, range.decimals, keys.get(at));
            if (counts.covers(units)) {
                counts.increment(units);
            } else {
                outliers.add(keys.get(at));
            }
        }
        int total = keys.size() - outliers.size();
        return new Counted(new DecimalCounts(floats, range.decimals, counts, total), outliers);
    }

    /** Whether nearly all keys are such numbers, in a range of no more counters than so many. */
    static boolean fit(boolean floats, KeyList keys, double width) {
        return keys.size() == 0
                || range(floats, keys, (long) Math.min(width, WIDTH_MAX)).isPresent();
    }

    /** With as few decimals as will do. */
    private static Optional<Range> range(boolean floats, KeyList keys, long widthMax) {
        Optional<Range> found = Optional.empty();
        for (int decimals = 0; found.isEmpty() && decimals <= decimalsMax(floats); decimals++) {
            found = range(floats, decimals, keys, widthMax);
        }
        return found;
    }

    private static Optional<Range> range(
            boolean floats, int decimals, KeyList keys, long widthMax) {
        int size = keys.size();
        long first = unitsOfKey(floats, decimals, keys.get(0));
        long middle = unitsOfKey(floats, decimals, keys.get(size / 2));
        long last = unitsOfKey(floats, decimals, keys.get(size - 1));
        long min = Math.max(Math.min(first, middle), Math.min(Math.max(first, middle), last));
        long max = min; // the median of three, which is hardly ever an outlier
        if (min == NONE || widthMax < 1) {
            return Optional.empty();
        }
        for (int at = 0, outliers = 0; at < size; at++) {
            long units = unitsOfKey(floats, decimals, keys.get(at));
            if (units > max - widthMax && units < min + widthMax) {
                min = Math.min(min, units);
                max = Math.max(max, units);
            } else if (++outliers > size / OUTLIER_SHARE) {
                return Optional.empty();
            }
        }
        return Optional.of(new Range(decimals, min, max));
    }

    private static int decimalsMax(boolean floats) {
        return floats ? SCALES.length - 1 : 0;
    }

    private static long widthMax(long values) {
        return Math.min(Math.min(values, WIDTH_MAX) * COUNTERS_A_VALUE, WIDTH_MAX);
    }

    private static long unitsOfKey(boolean floats, int decimals, long key) {
        return units(floats, SCALES[decimals], Values.ordered(floats, key));
    }

    /** Of a value as a column has it. */
    private static long units(boolean floats, double scale, long bits) {
        long units = floats ? (long) Math.rint(Double.longBitsToDouble(bits) * scale) : bits;
        boolean small = units > -RangeCounts.LIMIT && units < RangeCounts.LIMIT;
        return small && bits(floats, scale, units) == bits ? units : NONE;
    }

    private static long bits(boolean floats, double scale, long units) {
        return floats ? Double.doubleToRawLongBits(units / scale) : units;
    }

    private long key(long units) {
        return Values.ordered(floats, bits(floats, SCALES[decimals], units));
    }

    /**
     * Counts the values of some rows, as long as they are in the range that it has.
     *
     * @return the first row that was not counted
     */
    int add(long[] bits, int from, int to) {
        double scale = SCALES[decimals];
        RangeCounts into = counts;
        int row = from;
        for (; row < to; row++) {
            long units = units(floats, scale, bits[row]);
            if (!into.covers(units)) {
                break;
            }
            into.increment(units);
        }
        total += row - from;
        return row;
    }

    /**
     * Counts a key, unless it is no such number or lies too far from the others.
     *
     * @param count above 0
     * @return whether it was counted
     */
    boolean add(long key, long count) {
        long units = unitsOfKey(floats, decimals, key);
        if (units == NONE || !counts.covers(units) && !widenTo(units)) {
            return false;
        }
        counts.add(units, count);
        total += count;
        return true;
    }

    /** By half at least: values that drift would have it copied for each of them. */
    private boolean widenTo(long units) {
        int half = counts.width() / 2;
        boolean below = units < counts.least();
        long least = below ? Math.min(units, counts.least() - half) : counts.least();
        long greatest = below ? counts.greatest() : Math.max(units, counts.greatest() + half);
        if (greatest - least >= widthMax(total)) {
            return false;
        }
        counts.cover(least, greatest);
        return true;
    }

    /**
     * Counts the keys of others too, with the decimals of whichever has more.
     *
     * @return false, and nothing is changed, if the two are too far apart
     */
    boolean addAll(DecimalCounts others) {
        int finer = Math.max(decimals, others.decimals);
        long own = (long) SCALES[finer - decimals];
        long theirs = (long) SCALES[finer - others.decimals];
        if (!staysExact(own) || !others.staysExact(theirs)) {
            return false;
        }
        long least = Math.min(own * counts.leastCounted(), theirs * others.counts.leastCounted());
        long greatest =
                Math.max(own * counts.greatestCounted(), theirs * others.counts.greatestCounted());
        if (greatest - least >= widthMax(total + others.total)) {
            return false;
        }
        if (finer != decimals || !counts.covers(least) || !counts.covers(greatest)) {
            RangeCounts wider = new RangeCounts(least, greatest);
            wider.addAll(counts, own);
            counts = wider;
            decimals = finer;
        }
        counts.addAll(others.counts, theirs);
        total += others.total;
        return true;
    }

    /** Whether its units times a factor are exact as doubles, so that they give the same keys. */
    private boolean staysExact(long factor) {
        long limit = RangeCounts.LIMIT / factor;
        return factor == 1 || counts.least() > -limit && counts.greatest() < limit;
    }

    DecimalCounts copy() {
        RangeCounts same = new RangeCounts(counts.leastCounted(), counts.greatestCounted());
        same.addAll(counts, 1);
        return new DecimalCounts(floats, decimals, same, total);
    }

    /** How many values were counted. */
    long total() {
        return total;
    }

    /**
     * The key at a rank among those that were counted and a few others.
     *
     * @param rank in the order of all, from 0
     */
    long keyAt(long rank, KeyList others) {
        // Each of the others moves a counted key up by one rank at most.
        long first = Math.max(0, rank - others.size());
        int candidates = (int) (Math.min(rank + 1, total) - first);
        long[] keys = new long[candidates + others.size()];
        counts.copy(first, keys, candidates);
        for (int at = 0; at < keys.length; at++) {
            keys[at] = at < candidates ? key(keys[at]) : others.get(at - candidates);
        }
        Selection.selectAll(keys, 0, keys.length, new long[] {rank - first});
        return keys[(int) (rank - first)];
    }

    long heapBytes() {
        return counts.heapBytes();
    }

    /** Each key that has come and after it a count; a key may stand twice. */
    long[] pairs() {
        long[] pairs = counts.pairs();
        for (int at = 0; at < pairs.length; at += 2) {
            pairs[at] = key(pairs[at]);
        }
        return pairs;
    }

    /** Whether {@link #save} writes less than its {@link #pairs} take. */
    boolean isDense() {
        return counts.width() <= (long) Long.BYTES * counts.pairCount();
    }

    void save(ByteWriter out) {
        out.writeUnsigned(decimals);
        counts.save(out);
    }

    /**
     * @throws MalformedException if {@link #save} cannot have written it
     */
    static DecimalCounts load(boolean floats, ByteReader in) {
        int decimals = in.readCount(decimalsMax(floats), "decimals");
        RangeCounts counts = RangeCounts.load(in);
        long total = counts.sum();
        if (total == 0) {
            throw new MalformedException("counters without a value");
        }
        return new DecimalCounts(floats, decimals, counts, total);
    }
}
