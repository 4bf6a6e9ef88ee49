package io.annealdb.query.partial;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import java.util.Arrays;

/**
 * Sums of floats, one a slot. Each series is summed for itself in order of time, then added to the
 * others of its shard, as InfluxDB does: so the last digit is the same.
 */
final class FloatSums {
    static final int SLOT_BYTES = 3 * Long.BYTES + Integer.BYTES;

    private static final int NO_SERIES = 0;

    private final boolean ofMeans;
    private final boolean together;
    private double[] totals = new double[8];
    private int[] series = new int[8]; // the number of the one that came in last
    private double[] sums = new double[8]; // its own
    private long[] counts = new long[8];
    private SeriesKey current;
    private int currentNumber = NO_SERIES;

    /**
     * @param ofMeans whether a series is added as its mean times its values, which rounds twice
     * @param together whether all series are summed as one: InfluxDB does so with a subquery's rows
     */
    FloatSums(boolean ofMeans, boolean together) {
        this.ofMeans = ofMeans;
        this.together = together;
    }

    /** Adds the rows that have a value; how many. */
    long add(int slot, SeriesKey of, Column column, int from, int to) {
        reserve(slot + 1);
        enter(of);

        begin(slot);
        long count = 0;
        double sum = sums[slot];
        if (column.type() != null && column.present() == null) {
            sum = Sums.doubles(sum, column.bits(), from, to);
            count = to - from;
        } else {
            for (int row = from; row < to; row++) {
                if (column.has(row)) {
                    sum += Double.longBitsToDouble(column.bits()[row]);
                    count++;
                }
            }
        }
        sums[slot] = sum;
        counts[slot] += count;
        return count;
    }

    /**
     * As {@link PartialAggregate#addRows}.
     *
     * @param added by slot: grows by the number of values
     */
    void addRows(int[] slots, SeriesColumns run, Column column, long[] added) {
        enter(run.series());
        for (int row = 0; row < run.size(); row++) {
            if (column.has(row)) {
                int slot = slots[row];
                begin(slot);
                sums[slot] += Double.longBitsToDouble(column.bits()[row]);
                counts[slot]++;
                added[slot]++;
            }
        }
    }

    /** Adds what some rows come to. */
    void add(int slot, SeriesKey of, double sum, long count) {
        reserve(slot + 1);
        enter(of);
        begin(slot);
        sums[slot] += sum;
        counts[slot] += count;
    }

    /** Adds the sum of another shard's series, behind all that came in so far. */
    void addShard(int slot, long count, double total) {
        reserve(slot + 1);
        totals[slot] = ofShard(slot, count) + total;
        series[slot] = NO_SERIES;
        sums[slot] = 0;
        counts[slot] = 0;
    }

    /**
     * The sum as it is added to those of other shards.
     *
     * @param count of all values in it
     */
    double ofShard(int slot, long count) {
        double total = total(slot);
        boolean rounded = ofMeans && count > 0 && series[slot] != NO_SERIES;
        return rounded ? total / count * count : total;
    }

    double total(int slot) {
        if (slot >= totals.length) {
            return 0;
        }
        boolean rounded = ofMeans && counts[slot] > 1;
        return totals[slot] + (rounded ? sums[slot] / counts[slot] * counts[slot] : sums[slot]);
    }

    /** The rows of a series follow one another. */
    private void enter(SeriesKey of) {
        if (!together && of != current) {
            current = of;
            currentNumber++;
        }
    }

    private void begin(int slot) {
        if (series[slot] != currentNumber) {
            totals[slot] = total(slot);
            series[slot] = currentNumber;
            sums[slot] = 0;
            counts[slot] = 0;
        }
    }

    void reserve(int slots) {
        if (slots > totals.length) {
            int larger = Math.max(slots, totals.length * 2);
            totals = Arrays.copyOf(totals, larger);
            series = Arrays.copyOf(series, larger);
            sums = Arrays.copyOf(sums, larger);
            counts = Arrays.copyOf(counts, larger);
        }
    }
}
