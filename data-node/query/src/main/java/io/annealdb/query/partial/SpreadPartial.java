package io.annealdb.query.partial;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.Arrays;

/** The greatest value less the least. */
final class SpreadPartial extends PortablePartial {
    private final boolean floats;
    private boolean[] any = new boolean[8];
    private long[] least = new long[8];
    private long[] greatest = new long[8];

    SpreadPartial(boolean floats) {
        this.floats = floats;
    }

    @Override
    public void add(int slot, SeriesColumns run, int columnIndex, int from, int to) {
        ensure(slot);
        Column column = run.columns()[columnIndex];
        for (int row = from; row < to; row++) {
            if (column.has(row)) {
                take(slot, column.bits()[row]);
            }
        }
    }

    @Override
    public void addRows(int[] slots, SeriesColumns run, int columnIndex) {
        Column column = run.columns()[columnIndex];
        for (int row = 0; row < run.size(); row++) {
            if (column.has(row)) {
                take(slots[row], column.bits()[row]);
            }
        }
    }

    private void take(int slot, long bits) {
        if (!any[slot]) {
            any[slot] = true;
            least[slot] = bits;
            greatest[slot] = bits;
            return;
        }
        if (less(bits, least[slot])) {
            least[slot] = bits;
        }
        if (less(greatest[slot], bits)) {
            greatest[slot] = bits;
        }
    }

    private boolean less(long a, long b) {
        return floats ? Double.longBitsToDouble(a) < Double.longBitsToDouble(b) : a < b;
    }

    @Override
    public boolean accepts(
            int slot, SeriesSummary run, SeriesSummary.Column column, boolean ownTime) {
        return floats || column.type() == FieldType.INTEGER;
    }

    @Override
    public void add(int slot, SeriesSummary run, SeriesSummary.Column column) {
        ensure(slot);
        take(slot, column.min());
        take(slot, column.max());
    }

    @Override
    public void write(int slot, ByteWriter out) {
        boolean here = slot < any.length && any[slot];
        out.writeByte(here ? 1 : 0);
        if (here) {
            out.writeLong(least[slot]);
            out.writeLong(greatest[slot]);
        }
    }

    @Override
    public void read(int slot, ByteReader in) {
        ensure(slot);
        any[slot] = in.readByte() == 1;
        if (any[slot]) {
            least[slot] = in.readLong();
            greatest[slot] = in.readLong();
        }
    }

    @Override
    public void merge(int slot, PartialAggregate other, int otherSlot) {
        SpreadPartial theirs = (SpreadPartial) other;
        if (otherSlot < theirs.any.length && theirs.any[otherSlot]) {
            ensure(slot);
            take(slot, theirs.least[otherSlot]);
            take(slot, theirs.greatest[otherSlot]);
        }
    }

    @Override
    public boolean givesFloats() {
        return floats;
    }

    @Override
    public boolean any(int slot) {
        return slot < any.length && any[slot];
    }

    @Override
    public long bits(int slot) {
        return floats ? Double.doubleToRawLongBits(between(slot)) : greatest[slot] - least[slot];
    }

    private double between(int slot) {
        return Double.longBitsToDouble(greatest[slot]) - Double.longBitsToDouble(least[slot]);
    }

    @Override
    public int slotBytes() {
        return 1 + 2 * Long.BYTES;
    }

    @Override
    public void reserve(int slots) {
        ensure(slots - 1);
    }

    private void ensure(int slot) {
        if (slot >= any.length) {
            int larger = Math.max(slot + 1, any.length * 2);
            any = Arrays.copyOf(any, larger);
            least = Arrays.copyOf(least, larger);
            greatest = Arrays.copyOf(greatest, larger);
        }
    }
}
