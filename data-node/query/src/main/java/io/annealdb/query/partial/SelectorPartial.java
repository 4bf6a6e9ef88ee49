package io.annealdb.query.partial;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import java.util.Arrays;
import java.util.List;

/** The point that min, max, first or last picks, and what stands beside it. */
final class SelectorPartial extends PortablePartial {
    /** What a text takes beside its letters. */
    private static final int TEXT_BYTES = 16;

    private final boolean extreme;

    /** Whether it is max or last. */
    private final boolean upper;

    /**
     * Whether of points that are alike in time and value the one met last is picked: so where time
     * descends, as InfluxDB then reads series from the last to the first.
     */
    private final boolean lastOfEqual;

    private final boolean ascending;
    private final FieldType type;
    private final PickedRow beside;
    private boolean[] any = new boolean[8];
    private long[] times = new long[8];
    private long[] bits = new long[8];
    private byte[][] texts; // of strings; null for other types
    private Object[][] others; // null until a point has any
    private SeriesKey[] series; // null unless keys break ties
    private long valueBytes; // of texts, others and series

    SelectorPartial(String function, FieldType type, PickedRow beside, boolean ascending) {

        this.extreme = function.equals("min") || function.equals("max");
        this.upper = function.equals("max") || function.equals("last");
        this.lastOfEqual = !ascending && !beside.ofSubquery();
        this.ascending = ascending;
        this.series = beside.breaksTiesByKey() ? new SeriesKey[8] : null;
        this.type = type;
        this.beside = beside;
        this.texts = type == FieldType.STRING ? new byte[8][] : null;
    }

    @Override
    public void add(int slot, SeriesColumns run, int columnIndex, int from, int to) {
        ensure(slot);
        Column column = run.columns()[columnIndex];
        if (extreme && isPlain(column)) {
            addExtreme(slot, run, column.bits(), from, to);
            return;
        }
        if (extreme || beside.ofSubquery() || from == to) {
            addEach(slot, run, column, from, to);
            return;
        }
        // The times of a stored series ascend or descend strictly.
        int step = (run.times()[from] <= run.times()[to - 1]) == upper ? -1 : 1;
        for (int row = step > 0 ? from : to - 1; row >= from && row < to; row += step) {
            if (column.has(row)) {
                addEach(slot, run, column, row, row + 1);
                return;
            }
        }
    }

    private void addEach(int slot, SeriesColumns run, Column column, int from, int to) {
        int picked = -1;
        for (int row = from; row < to; row++) {
            if (column.has(row)) {
                long value = column.bits()[row];
                byte[] text = texts == null ? null : column.texts()[(int) value];
                if (isBetter(slot, run.times()[row], value, text, run.series())) {
                    keep(slot, run.times()[row], value, text);
                    keepSeries(slot, run.series());
                    picked = row;
                }
            }
        }
        if (picked >= 0) {
            keepBeside(slot, beside.at(run, picked));
        }
    }

    @Override
    public void addRows(int[] slots, SeriesColumns run, int columnIndex) {
        Column column = run.columns()[columnIndex];
        if (texts != null || !beside.columns().isEmpty()) {
            super.addRows(slots, run, columnIndex);
            return;
        }
        for (int row = 0; row < run.size(); row++) {
            if (column.has(row)) {
                offer(slots[row], run.times()[row], column.bits()[row]);
            }
        }
    }

    private void offer(int slot, long time, long value) {
        boolean loses =
                any[slot]
                        && (extreme && !mayWin(value, bits[slot])
                                || !isBetter(
                                        Long.compare(time, times[slot]),
                                        compare(value, bits[slot])));
        if (!loses) {
            keep(slot, time, value, null);
        }
    }

    private boolean isPlain(Column column) {
        return texts == null && column.type() != null && column.present() == null;
    }

    /** Finds the extreme of a stretch first, and then where it is; most hold nothing better. */
    private void addExtreme(int slot, SeriesColumns run, long[] values, int from, int to) {
        long best = extreme(values, from, to);
        if (any[slot] && !mayWin(best, bits[slot])) {
            return;
        }
        int row = earliest(run.times(), values, best, from, to);
        if (isBetter(slot, run.times()[row], values[row], null, run.series())) {
            keep(slot, run.times()[row], values[row], null);
            keepSeries(slot, run.series());
            keepBeside(slot, beside.at(run, row));
        }
    }

    private long extreme(long[] values, int from, int to) {

        if (type == FieldType.FLOAT) {
            return Double.doubleToRawLongBits(
                    upper ? greatestDouble(values, from, to) : leastDouble(values, from, to));
        }
        return upper ? greatest(values, from, to) : least(values, from, to);
    }

    /** Of one that is equal the time decides. */
    private boolean mayWin(long value, long picked) {
        int order = compare(value, picked);
        return upper ? order >= 0 : order <= 0;
    }

    /** The row of a value that is there; times ascend or descend. */
    private int earliest(long[] times, long[] values, long value, int from, int to) {
        boolean ascending = times[from] <= times[to - 1];
        int row = ascending ? from : to - 1;
        while (compare(values[row], value) != 0) {
            row += ascending ? 1 : -1;
        }
        return row;
    }

    private static long greatest(long[] values, int from, int to) {
        long best = Long.MIN_VALUE;
        for (int row = from; row < to; row++) {
            best = Math.max(best, values[row]);
        }
        return best;
    }

    private static long least(long[] values, int from, int to) {
        long best = Long.MAX_VALUE;
        for (int row = from; row < to; row++) {
            best = Math.min(best, values[row]);
        }
        return best;
    }

    private static double greatestDouble(long[] values, int from, int to) {
        double best = Double.NEGATIVE_INFINITY;
        for (int row = from; row < to; row++) {
            double value = Double.longBitsToDouble(values[row]);
            best = value > best ? value : best;
        }
        return best;
    }

    private static double leastDouble(long[] values, int from, int to) {
        double best = Double.POSITIVE_INFINITY;
        for (int row = from; row < to; row++) {
            double value = Double.longBitsToDouble(values[row]);
            best = value < best ? value : best;
        }
        return best;
    }

    private boolean isBetter(int slot, long time, long value, byte[] text, SeriesKey of) {
        if (!any[slot]) {
            return true;
        }
        int byValue =
                text == null
                        ? compare(value, bits[slot])
                        : Arrays.compareUnsigned(text, texts[slot]);
        if (series != null && byValue == 0 && time == times[slot] && !of.equals(series[slot])) {
            return of.compareTo(series[slot]) < 0 == ascending;
        }
        return isBetter(Long.compare(time, times[slot]), byValue);
    }

    /**
     * As InfluxDB settles ties: extremes by the earlier time, edges by the greater value, but
     * first() of booleans by false.
     *
     * @param byTime the order of the new point against the picked one, as the next
     */
    private boolean isBetter(int byTime, int byValue) {
        if (byTime == 0 && byValue == 0) {
            return lastOfEqual;
        }
        if (extreme) {
            return byValue == 0 ? byTime < 0 : byValue > 0 == upper;
        }
        return byTime == 0
                ? byValue > 0 == (upper || type != FieldType.BOOLEAN)
                : byTime > 0 == upper;
    }

    private int compare(long a, long b) {
        if (type != FieldType.FLOAT) {
            return Long.compare(a, b);
        }
        double left = Double.longBitsToDouble(a);
        double right = Double.longBitsToDouble(b);
        return left < right ? -1 : left > right ? 1 : 0;
    }

    private void keep(int slot, long time, long value, byte[] text) {
        any[slot] = true;
        times[slot] = time;
        bits[slot] = value;
        if (texts != null) {
            keepText(slot, text);
        }
    }

    private void keepText(int slot, byte[] text) {
        valueBytes += text.length - (texts[slot] == null ? -TEXT_BYTES : texts[slot].length);
        texts[slot] = text;
    }

    private void keepSeries(int slot, SeriesKey of) {
        if (series != null) {
            valueBytes += of.heapBytes() - (series[slot] == null ? 0 : series[slot].heapBytes());
            series[slot] = of;
        }
    }

    private void keepBeside(int slot, Object[] values) {
        if (values != null || others != null) {
            others = others == null ? new Object[any.length][] : others;
            valueBytes += Values.heapBytes(values) - Values.heapBytes(others[slot]);
            others[slot] = values;
        }
    }

    private Object[] others(int slot) {
        return others == null ? null : others[slot];
    }

    @Override
    public boolean mayKeepValues() {
        return texts != null || series != null || !beside.columns().isEmpty();
    }

    @Override
    public long valueBytes() {
        return valueBytes;
    }

    @Override
    public boolean accepts(
            int slot, SeriesSummary run, SeriesSummary.Column column, boolean ownTime) {
        if (texts != null || type == FieldType.UNSIGNED) {
            return false;
        }
        // A summary has neither the time of an extreme nor the columns beside a point: a run that
        // may hold the point is read.
        boolean complete = beside.columns().isEmpty() && !(ownTime && extreme);
        return complete || any(slot) && !isBetter(slot, run, column);
    }

    private boolean isBetter(int slot, SeriesSummary run, SeriesSummary.Column column) {
        return isBetter(slot, time(run), value(column), null, run.series());
    }

    private long value(SeriesSummary.Column column) {
        if (extreme) {
            return upper ? column.max() : column.min();
        }
        return upper ? column.last() : column.first();
    }

    /** When the point came; of an extreme the earliest time that it may have. */
    private long time(SeriesSummary run) {
        return upper && !extreme ? run.maxTime() : run.minTime();
    }

    @Override
    public void add(int slot, SeriesSummary run, SeriesSummary.Column column) {
        ensure(slot);
        if (isBetter(slot, run, column)) {
            keep(slot, time(run), value(column), null);
        }
    }

    @Override
    public void write(int slot, ByteWriter out) {
        boolean here = slot < any.length && any[slot];
        out.writeByte(here ? 1 : 0);
        if (here) {
            out.writeLong(times[slot]);
            if (texts == null) {
                out.writeLong(bits[slot]);
            } else {
                out.writeBlock(texts[slot]);
            }
        }
    }

    @Override
    public void read(int slot, ByteReader in) {
        ensure(slot);
        any[slot] = in.readByte() == 1;
        if (any[slot]) {
            times[slot] = in.readLong();
            if (texts == null) {
                bits[slot] = in.readLong();
            } else {
                keepText(slot, in.readBlock());
            }
        }
    }

    @Override
    public void save(int slot, ByteWriter out) {
        write(slot, out);
        if (any(slot)) {
            Values.write(others(slot), out);
            if (series != null) {
                out.writeBlock(series[slot].bytes());
            }
        }
    }

    @Override
    public void load(int slot, ByteReader in, Spill spill) {
        read(slot, in);
        if (any[slot]) {
            keepBeside(slot, (Object[]) Values.read(in));
            if (series != null) {
                keepSeries(slot, in.readSeries());
            }
        }
    }

    @Override
    public void send(int slot, ByteWriter out) {
        if (beside.columns().isEmpty()) {
            write(slot, out);
        } else {
            save(slot, out);
        }
    }

    @Override
    public void receive(int slot, ByteReader in) {
        if (beside.columns().isEmpty()) {
            read(slot, in);
        } else {
            load(slot, in, null);
        }
    }

    @Override
    public void merge(int slot, PartialAggregate other, int otherSlot) {
        SelectorPartial theirs = (SelectorPartial) other;
        if (otherSlot >= theirs.any.length || !theirs.any[otherSlot]) {
            return;
        }
        ensure(slot);
        byte[] text = texts == null ? null : theirs.texts[otherSlot];
        SeriesKey of = series == null ? null : theirs.series[otherSlot];
        if (isBetter(slot, theirs.times[otherSlot], theirs.bits[otherSlot], text, of)) {
            keepSeries(slot, of);
            keep(slot, theirs.times[otherSlot], theirs.bits[otherSlot], text);
            keepBeside(slot, theirs.others(otherSlot));
        }
    }

    @Override
    public boolean givesFloats() {
        return type == FieldType.FLOAT;
    }

    /** With what stands beside the point; it may be a string, or a truth value. */
    @Override
    public List<Result> results(int slot) {
        if (!any(slot)) {
            return List.of();
        }
        Object value =
                texts == null
                        ? Values.of(type, bits[slot], null)
                        : Values.of(type, 0, new byte[][] {texts[slot]});
        return List.of(new Result(value, times[slot], others(slot)));
    }

    @Override
    public boolean any(int slot) {
        return slot < any.length && any[slot];
    }

    @Override
    public long bits(int slot) {
        return bits[slot];
    }

    @Override
    public long time(int slot) {
        return times[slot];
    }

    @Override
    public int slotBytes() {
        return 1 + (texts == null && beside.columns().isEmpty() ? 2 : 4) * Long.BYTES;
    }

    @Override
    public void reserve(int slots) {
        ensure(slots - 1);
    }

    private void ensure(int slot) {
        if (slot >= any.length) {
            int larger = Math.max(slot + 1, any.length * 2);
            any = Arrays.copyOf(any, larger);
            times = Arrays.copyOf(times, larger);
            bits = Arrays.copyOf(bits, larger);
            texts = texts == null ? null : Arrays.copyOf(texts, larger);
            others = others == null ? null : Arrays.copyOf(others, larger);
            series = series == null ? null : Arrays.copyOf(series, larger);
        }
    }
}
