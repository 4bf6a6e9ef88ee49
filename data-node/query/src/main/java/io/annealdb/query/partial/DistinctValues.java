package io.annealdb.query.partial;

import com.google.common.collect.Iterators;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.Spill;
import java.util.Arrays;
import java.util.Iterator;

/**
 * The distinct values that the rows of each slot have. Those that repeat are counted in a {@link
 * DistinctTable}; the others are listed in a {@link DistinctOverflow}, and sorted once for the
 * result.
 */
final class DistinctValues {

    private final FieldType type;
    private final boolean ascending;
    private final DistinctTable table;
    private DistinctOverflow[] overflows = {}; // by slot; null where the table has all
    private long listed; // in memory

    /**
     * @param ascending the statement's order of time
     * @param counted whether it matters how many rows have a value, and which is the last
     */
    DistinctValues(FieldType type, boolean ascending, boolean counted) {
        this.type = type;
        this.ascending = ascending;
        this.table = new DistinctTable(type, ascending, counted);
    }

    /** What those in memory take, about. A listed number may become an entry, and counts as one. */
    long heapBytes() {
        return table.heapBytes() + table.entryBytes() * listed;
    }

    /** The same of one slot. */
    long heapBytes(int slot) {
        return table.heapBytes(slot) + table.entryBytes() * listed(slot);
    }

    private int listed(int slot) {
        return hasOverflow(slot) ? overflows[slot].held() : 0;
    }

    boolean any(int slot) {
        return table.any(slot) || hasOverflow(slot);
    }

    private boolean hasOverflow(int slot) {
        return slot < overflows.length && overflows[slot] != null;
    }

    private DistinctOverflow overflow(int slot) {
        if (slot >= overflows.length) {
            overflows = Arrays.copyOf(overflows, Math.max(slot + 1, 2 * overflows.length));
        }
        if (overflows[slot] == null) {
            overflows[slot] = new DistinctOverflow(ascending);
        }
        return overflows[slot];
    }

    /** Adds the rows that have a value. */
    void add(int slot, SeriesColumns run, Column column, int from, int to) {
        if (type == FieldType.STRING) {
            addTexts(slot, run.times(), column, from, to);
        } else {
            addNumbers(slot, run.times(), column, from, to);
            countListedIfRepeating(slot);
        }
    }

    private void addTexts(int slot, long[] times, Column column, int from, int to) {
        for (int row = from; row < to; row++) {
            if (column.has(row)) {
                byte[] text = column.texts()[(int) column.bits()[row]];
                // The hash is sent with the string: all releases have to compute the same.
                table.add(slot, Arrays.hashCode(text), text, 1, times[row], times[row]);
            }
        }
    }

    private void addNumbers(int slot, long[] times, Column column, int from, int to) {
        long[] bits = column.bits();
        for (int row = table.addKnown(slot, times, column, from, to);
                row < to;
                row = table.addKnown(slot, times, column, row + 1, to)) {
            long number = ordered(bits[row]);
            if (row + 1 < to && bits[row + 1] == bits[row]) { // as of a counter that seldom changes
                table.add(slot, number, null, 1, times[row], times[row]);
            } else if (!table.offer(slot, number, times[row])) {
                list(slot, number, times[row]);
            }
        }
    }

    private long ordered(long bits) {
        return Values.orderedByValue(type == FieldType.FLOAT, bits);
    }

    private void list(int slot, long number, long time) {
        overflow(slot).list(number, time);
        listed++;
    }

    private void countListedIfRepeating(int slot) {
        if (hasOverflow(slot)
                && overflows[slot].spill() == Spill.NONE
                && table.hasRoom(slot, listed(slot))) {
            DistinctOverflow drained = overflows[slot];
            overflows[slot] = null;
            listed -= drained.held();
            drained.forEachHeld(value -> add(slot, value));
        }
    }

    /** Adds rows of one number. */
    void addEqual(int slot, long bits, int rows, long minTime, long maxTime) {
        add(
                slot,
                ordered(bits),
                null,
                rows,
                ascending ? minTime : maxTime,
                ascending ? maxTime : minTime);
    }

    private void add(int slot, DistinctValue value) {
        add(slot, value.number(), value.text(), value.count(), value.first(), value.last());
    }

    private void add(int slot, long number, byte[] text, long count, long first, long last) {
        if (text != null || count > 1) {
            table.add(slot, number, text, count, first, last);
        } else if (!table.offer(slot, number, first)) {
            list(slot, number, first);
        }
    }

    /** Adds the values of another state of the same call. */
    void merge(int slot, DistinctValues others, int otherSlot) {
        others.table.forEach(otherSlot, value -> add(slot, value));
        if (others.hasOverflow(otherSlot)) {
            DistinctOverflow theirs = others.overflows[otherSlot];
            if (theirs.spill() == Spill.NONE) {
                theirs.forEachHeld(
                        value -> add(slot, value)); // they may repeat from shard to shard
            } else {
                overflow(slot).addAll(theirs);
                listed += theirs.held();
            }
        }
    }

    /** Writes those of a slot to disk that are in memory. */
    void spill(int slot, Spill spill) {
        if (any(slot)) {
            listed -= listed(slot);
            overflow(slot).spillTo(spill, table.byValue(slot));
        }
        if (table.any(slot)) {
            table.clear(slot);
        }
    }

    /** Each value of a slot once, in their order. */
    Iterator<DistinctValue> byValue(int slot) {
        Iterator<DistinctValue> counted = table.byValue(slot);
        return hasOverflow(slot) ? overflows[slot].merged(counted) : counted;
    }

    /** The same, perhaps without those that cannot be the mode. */
    Iterator<DistinctValue> modeCandidates(int slot) {
        return hasOverflow(slot) ? byValue(slot) : table.modeCandidates(slot);
    }

    /** Each value of a slot once, in the order of their first rows. */
    Iterator<DistinctValue> byTime(int slot) {
        if (!hasOverflow(slot)) {
            return table.sorted(slot, DistinctValue.BY_TIME);
        }
        return new RecordSort<>(DistinctValue.FORM, overflows[slot].spill())
                .sorted(byValue(slot), DistinctValue.BY_TIME);
    }

    /** How many there are in a slot. */
    long count(int slot) {
        return hasOverflow(slot) ? Iterators.size(byValue(slot)) : table.count(slot);
    }

    /** Writes a slot for {@link #load}; what is on disk stays where it is. */
    void save(int slot, ByteWriter out) {
        out.writeByte(hasOverflow(slot) ? 1 : 0);
        if (hasOverflow(slot)) {
            overflows[slot].save(out);
        }
        out.writeUnsigned(table.count(slot));
        table.forEach(slot, value -> value.write(out));
    }

    /** The same for another node, as if the table had all: a value may come several times. */
    void send(int slot, ByteWriter out) {
        out.writeByte(0);
        out.writeUnsigned(table.count(slot) + listed(slot));
        table.forEach(slot, value -> value.write(out));
        if (hasOverflow(slot)) {
            overflows[slot].forEachHeld(value -> value.write(out));
        }
    }

    /**
     * Fills a slot that is empty.
     *
     * @param spill has those on disk; {@link Spill#NONE} for the bytes of another node
     */
    void load(int slot, ByteReader in, Spill spill) {
        if (in.readByte() == 1) {
            if (spill == Spill.NONE) {
                throw new MalformedException("values on the disk of another node");
            }
            overflow(slot).load(in, spill);
            listed += listed(slot);
        }
        for (int left = in.readCount(in.remaining(), "values"); left > 0; left--) {
            add(slot, DistinctValue.read(in));
        }
    }
}
