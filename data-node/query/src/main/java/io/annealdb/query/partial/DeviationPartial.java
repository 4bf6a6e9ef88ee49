package io.annealdb.query.partial;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.Arrays;
import java.util.List;

/**
 * The standard deviation of a sample, from count, sum and sum of squares, so that states merge.
 * Both sums are kept as an unevaluated pair of doubles, about 32 digits: what their difference
 * cancels does not show in the result. Of one value, and where squares overflow (beyond 1e154),
 * there is no deviation: not a number, shown as null. Of few values it is reckoned in InfluxDB's
 * steps.
 */
final class DeviationPartial extends PortablePartial {
    /** The share of the squares that an addition may lose: a constant has no deviation. */
    private static final double ROUNDING = 0x1p-104;

    private final boolean floats;
    private final boolean ascending;
    private final FewPoints few = new FewPoints();
    private long[] counts = new long[8];
    private double[] sums = new double[8];
    private double[] sumsLow = new double[8];
    private double[] squares = new double[8];
    private double[] squaresLow = new double[8];

    /**
     * @param ascending the statement's order of time
     */
    DeviationPartial(boolean floats, boolean ascending) {
        this.floats = floats;
        this.ascending = ascending;
    }

    @Override
    public void add(int slot, SeriesColumns run, int columnIndex, int from, int to) {
        ensure(slot);
        Column column = run.columns()[columnIndex];
        for (int row = from; row < to; row++) {
            if (column.has(row)) {
                long bits = column.bits()[row];
                double value = floats ? Double.longBitsToDouble(bits) : bits;
                double square = value * value;
                counts[slot]++;
                few.add(slot, run.times()[row], value);
                addTo(sums, sumsLow, slot, value, 0);
                addTo(squares, squaresLow, slot, square, Math.fma(value, value, -square));
            }
        }
    }

    /** Adds a pair to the pair in a slot (Knuth's two-sum). */
    private static void addTo(double[] high, double[] low, int slot, double value, double rest) {
        double sum = high[slot] + value;
        double part = sum - high[slot];
        double lost = (high[slot] - (sum - part)) + (value - part) + low[slot] + rest;
        high[slot] = sum + lost;
        low[slot] = lost - (high[slot] - sum);
    }

    @Override
    public void write(int slot, ByteWriter out) {
        boolean any = slot < counts.length && counts[slot] > 0;
        out.writeUnsigned(any ? counts[slot] : 0);
        if (any) {
            for (double[] part : List.of(sums, sumsLow, squares, squaresLow)) {
                out.writeLong(Double.doubleToRawLongBits(part[slot]));
            }
            few.write(slot, out);
        }
    }

    @Override
    public void read(int slot, ByteReader in) {
        ensure(slot);
        counts[slot] = in.readUnsigned();
        if (counts[slot] > 0) {
            for (double[] part : List.of(sums, sumsLow, squares, squaresLow)) {
                part[slot] = Double.longBitsToDouble(in.readLong());
            }
            few.read(slot, in);
        }
    }

    @Override
    public void merge(int slot, PartialAggregate other, int otherSlot) {
        DeviationPartial theirs = (DeviationPartial) other;
        if (otherSlot < theirs.counts.length) {
            ensure(slot);
            counts[slot] += theirs.counts[otherSlot];
            few.merge(slot, theirs.few, otherSlot);
            addTo(sums, sumsLow, slot, theirs.sums[otherSlot], theirs.sumsLow[otherSlot]);
            addTo(
                    squares,
                    squaresLow,
                    slot,
                    theirs.squares[otherSlot],
                    theirs.squaresLow[otherSlot]);
        }
    }

    @Override
    public boolean givesFloats() {
        return true;
    }

    @Override
    public boolean any(int slot) {
        return slot < counts.length && counts[slot] > 0;
    }

    @Override
    public long bits(int slot) {
        return Double.doubleToRawLongBits(deviation(slot));
    }

    private double deviation(int slot) {
        long count = counts[slot];
        if (count == 1) {
            return Double.NaN;
        }
        double[] values = few.values(slot, ascending);
        double distances = values.length == count ? distances(values) : distances(slot);
        return Math.sqrt(distances / (count - 1));
    }

    /** As InfluxDB adds them up: from a mean that is kept up to date value by value. */
    private static double distances(double[] values) {
        double mean = 0;
        for (int i = 0; i < values.length; i++) {
            mean += (values[i] - mean) / (i + 1);
        }
        double sum = 0;
        for (double value : values) {
            sum += (value - mean) * (value - mean);
        }
        return sum;
    }

    /**
     * The sum of the squared distances from the mean: squares less the square of the sum by count.
     */
    private double distances(int slot) {
        double count = counts[slot];
        double sum = sums[slot];
        double low = sumsLow[slot];
        double product = sum * sum;
        double productLow = Math.fma(sum, sum, -product) + 2 * sum * low;
        double mean = product / count;
        double meanLow = (Math.fma(-mean, count, product) + productLow) / count;
        double difference = squares[slot] - mean;
        double part = difference - squares[slot];
        double lost = (squares[slot] - (difference - part)) + (-mean - part);
        double distances = difference + (lost + squaresLow[slot] - meanLow);
        double noise = squares[slot] * ROUNDING * Math.sqrt(count);
        return distances <= noise ? 0 : distances;
    }

    @Override
    public int slotBytes() {
        return Long.BYTES + 4 * Double.BYTES;
    }

    @Override
    public void reserve(int slots) {
        ensure(slots - 1);
    }

    private void ensure(int slot) {
        if (slot >= counts.length) {
            int larger = Math.max(slot + 1, counts.length * 2);
            counts = Arrays.copyOf(counts, larger);
            sums = Arrays.copyOf(sums, larger);
            sumsLow = Arrays.copyOf(sumsLow, larger);
            squares = Arrays.copyOf(squares, larger);
            squaresLow = Arrays.copyOf(squaresLow, larger);
        }
    }
}
