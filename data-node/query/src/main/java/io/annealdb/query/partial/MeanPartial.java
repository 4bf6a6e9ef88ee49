package io.annealdb.query.partial;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.Arrays;

/**
 * The mean, kept as sum and count; always a float. The sum of whole numbers is exact: it is that of
 * their upper and their lower 32 bits.
 */
final class MeanPartial extends PortablePartial {
    private static final long LOWER = 0xFFFF_FFFFL;

    private final boolean floats;
    private long[] counts = new long[8];
    private final FloatSums sums; // null for whole numbers
    private long[] upper = new long[8];
    private long[] lower = new long[8];

    /**
     * @param together whether floats are summed over all series at once: see {@link FloatSums}
     */
    MeanPartial(boolean floats, boolean together) {
        this.floats = floats;
        this.sums = floats ? new FloatSums(true, together) : null;
    }

    @Override
    public void add(int slot, SeriesColumns run, int columnIndex, int from, int to) {
        ensure(slot);
        Column column = run.columns()[columnIndex];
        if (floats) {
            counts[slot] += sums.add(slot, run.series(), column, from, to);
        } else if (column.type() != null && column.present() == null) {
            counts[slot] += to - from;
            addWholes(slot, column.bits(), from, to);
        } else {
            for (int row = from; row < to; row++) {
                if (column.has(row)) {
                    addWhole(slot, column.bits()[row]);
                    counts[slot]++;
                }
            }
        }
    }

    private void addWhole(int slot, long value) {
        upper[slot] += value >> Integer.SIZE;
        lower[slot] += value & LOWER;
    }

    private void addWholes(int slot, long[] values, int from, int to) {
        long high = 0;
        long low = 0;
        for (int row = from; row < to; row++) {
            high += values[row] >> Integer.SIZE;
            low += values[row] & LOWER;
        }
        upper[slot] += high;
        lower[slot] += low;
    }

    @Override
    public void addRows(int[] slots, SeriesColumns run, int columnIndex) {
        Column column = run.columns()[columnIndex];
        if (floats) {
            sums.addRows(slots, run, column, counts);
            return;
        }
        for (int row = 0; row < run.size(); row++) {
            if (column.has(row)) {
                addWhole(slots[row], column.bits()[row]);
                counts[slots[row]]++;
            }
        }
    }

    @Override
    public boolean accepts(
            int slot, SeriesSummary run, SeriesSummary.Column column, boolean ownTime) {
        return floats || column.type() == FieldType.INTEGER && Sums.fits(run, column);
    }

    @Override
    public void add(int slot, SeriesSummary run, SeriesSummary.Column column) {
        ensure(slot);
        counts[slot] += run.rows();
        if (floats) {
            sums.add(slot, run.series(), Double.longBitsToDouble(column.sum()), run.rows());
        } else {
            addWhole(slot, column.sum());
        }
    }

    @Override
    public void write(int slot, ByteWriter out) {
        boolean any = slot < counts.length && counts[slot] > 0;
        out.writeUnsigned(any ? counts[slot] : 0);
        if (any && floats) {
            out.writeLong(Double.doubleToRawLongBits(sums.ofShard(slot, counts[slot])));
        } else if (any) {
            out.writeLong(upper[slot]);
            out.writeLong(lower[slot]);
        }
    }

    @Override
    public void read(int slot, ByteReader in) {
        ensure(slot);
        counts[slot] = in.readUnsigned();
        boolean any = counts[slot] > 0;
        if (floats) {
            sums.addShard(slot, 0, any ? Double.longBitsToDouble(in.readLong()) : 0);
        } else {
            upper[slot] = any ? in.readLong() : 0;
            lower[slot] = any ? in.readLong() : 0;
        }
    }

    @Override
    public void merge(int slot, PartialAggregate other, int otherSlot) {
        MeanPartial theirs = (MeanPartial) other;
        if (theirs.any(otherSlot)) {
            ensure(slot);
            if (floats) {
                long count = theirs.counts[otherSlot];
                sums.addShard(slot, counts[slot], theirs.sums.ofShard(otherSlot, count));
            } else {
                upper[slot] += theirs.upper[otherSlot];
                lower[slot] += theirs.lower[otherSlot];
            }
            counts[slot] += theirs.counts[otherSlot];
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
        return Double.doubleToRawLongBits(mean(slot));
    }

    private double mean(int slot) {
        return (floats ? sums.total(slot) : wholeSum(slot)) / counts[slot];
    }

    /** Rounded once, where it fits a long. */
    private double wholeSum(int slot) {
        long high = upper[slot] + (lower[slot] >> Integer.SIZE);
        long low = lower[slot] & LOWER;
        return high == (int) high ? (high << Integer.SIZE) + low : high * 0x1p32 + low;
    }

    @Override
    public int slotBytes() {
        return Long.BYTES + (floats ? FloatSums.SLOT_BYTES : 2 * Long.BYTES);
    }

    @Override
    public void reserve(int slots) {
        ensure(slots - 1);
        if (floats) {
            sums.reserve(slots);
        }
    }

    private void ensure(int slot) {
        if (slot >= counts.length) {
            int larger = Math.max(slot + 1, counts.length * 2);
            counts = Arrays.copyOf(counts, larger);
            if (!floats) {
                upper = Arrays.copyOf(upper, larger);
                lower = Arrays.copyOf(lower, larger);
            }
        }
    }
}
