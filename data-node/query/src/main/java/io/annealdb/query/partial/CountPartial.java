package io.annealdb.query.partial;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.Arrays;

/** How many values. */
final class CountPartial extends PortablePartial {
    private long[] counts = new long[8];

    @Override
    public void add(int slot, SeriesColumns run, int column, int from, int to) {
        ensure(slot);
        counts[slot] += present(run.columns()[column], from, to);
    }

    @Override
    public void addRows(int[] slots, SeriesColumns run, int columnIndex) {
        Column column = run.columns()[columnIndex];
        for (int row = 0; row < run.size(); row++) {
            if (column.has(row)) {
                counts[slots[row]]++;
            }
        }
    }

    /** How many rows have a value. */
    static int present(Column column, int from, int to) {
        if (column.type() == null) {
            return 0;
        }
        if (column.present() == null) {
            return to - from;
        }
        int count = 0;
        for (int row = from; row < to; row++) {
            if (column.present()[row]) {
                count++;
            }
        }
        return count;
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
    }

    @Override
    public void write(int slot, ByteWriter out) {
        out.writeUnsigned(slot < counts.length ? counts[slot] : 0);
    }

    @Override
    public void read(int slot, ByteReader in) {
        ensure(slot);
        counts[slot] = in.readUnsigned();
    }

    @Override
    public void merge(int slot, PartialAggregate other, int otherSlot) {
        long[] theirs = ((CountPartial) other).counts;
        ensure(slot);
        counts[slot] += otherSlot < theirs.length ? theirs[otherSlot] : 0;
    }

    @Override
    public boolean givesFloats() {
        return false;
    }

    @Override
    public boolean any(int slot) {
        return slot < counts.length && counts[slot] > 0;
    }

    @Override
    public long bits(int slot) {
        return counts[slot];
    }

    @Override
    public int slotBytes() {
        return Long.BYTES;
    }

    @Override
    public void reserve(int slots) {
        ensure(slots - 1);
    }

    private void ensure(int slot) {
        if (slot >= counts.length) {
            counts = Arrays.copyOf(counts, Math.max(slot + 1, counts.length * 2));
        }
    }
}
