package io.annealdb.query.partial;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.Arrays;

/** The sum: of floats a float, of whole numbers a whole number that wraps, as in InfluxDB. */
final class SumPartial extends PortablePartial {
    private final boolean floats;
    private long[] counts = new long[8];
    private final FloatSums sums; // null for whole numbers
    private long[] wholes = new long[8];

    /**
     * @param together whether floats are summed over all series at once: see {@link FloatSums}
     */
    SumPartial(boolean floats, boolean together) {
        this.floats = floats;
        this.sums = floats ? new FloatSums(false, together) : null;
    }

    @Override
    public void add(int slot, SeriesColumns run, int columnIndex, int from, int to) {
        ensure(slot);
        Column column = run.columns()[columnIndex];
        if (floats) {
            counts[slot] += sums.add(slot, run.series(), column, from, to);
        } else if (column.type() != null && column.present() == null) {
            counts[slot] += to - from;
            wholes[slot] += Sums.wholes(column.bits(), from, to);
        } else {
            for (int row = from; row < to; row++) {
                if (column.has(row)) {
                    wholes[slot] += column.bits()[row];
                    counts[slot]++;
                }
            }
        }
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
                wholes[slots[row]] += column.bits()[row];
                counts[slots[row]]++;
            }
        }
    }

    @Override
    public boolean accepts(
            int slot, SeriesSummary run, SeriesSummary.Column column, boolean ownTime) {
        return true;
    }

    @Override
    public void add(int slot, SeriesSummary run, SeriesSummary.Column column) {
        ensure(slot);
        counts[slot] += run.rows();
        if (floats) {
            sums.add(slot, run.series(), Double.longBitsToDouble(column.sum()), run.rows());
        } else {
            wholes[slot] += column.sum();
        }
    }

    @Override
    public void write(int slot, ByteWriter out) {
        boolean any = slot < counts.length && counts[slot] > 0;
        out.writeUnsigned(any ? counts[slot] : 0);
        if (any) {
            out.writeLong(
                    floats
                            ? Double.doubleToRawLongBits(sums.ofShard(slot, counts[slot]))
                            : wholes[slot]);
        }
    }

    @Override
    public void read(int slot, ByteReader in) {
        ensure(slot);
        counts[slot] = in.readUnsigned();
        if (counts[slot] > 0) {
            long sum = in.readLong();
            if (floats) {
                sums.addShard(slot, 0, Double.longBitsToDouble(sum));
            } else {
                wholes[slot] = sum;
            }
        }
    }

    @Override
    public void merge(int slot, PartialAggregate other, int otherSlot) {
        SumPartial theirs = (SumPartial) other;
        if (otherSlot < theirs.counts.length) {
            ensure(slot);
            if (floats) {
                long count = theirs.counts[otherSlot];
                sums.addShard(slot, counts[slot], theirs.sums.ofShard(otherSlot, count));
            } else {
                wholes[slot] += theirs.wholes[otherSlot];
            }
            counts[slot] += theirs.counts[otherSlot];
        }
    }

    @Override
    public boolean givesFloats() {
        return floats;
    }

    @Override
    public boolean any(int slot) {
        return slot < counts.length && counts[slot] > 0;
    }

    @Override
    public long bits(int slot) {
        return floats ? Double.doubleToRawLongBits(sums.total(slot)) : wholes[slot];
    }

    @Override
    public int slotBytes() {
        return Long.BYTES + (floats ? FloatSums.SLOT_BYTES : Long.BYTES);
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
            wholes = floats ? wholes : Arrays.copyOf(wholes, larger);
        }
    }
}
