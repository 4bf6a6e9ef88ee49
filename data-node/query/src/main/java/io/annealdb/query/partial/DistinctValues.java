package io.annealdb.query.partial;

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
 * DistinctTable}. Others are listed in a {@link DistinctOverflow}: a large table would miss the
 * processor's cache with each of them.
 */
final class DistinctValues {
    /**
     * A longer string is not listed: the table needs no copy of it, and adds little to its size.
     */
    private static final int LISTED_TEXT_BYTES_MAX = 256;

    private final FieldType type;
    private final boolean ascending;
    private final DistinctTable table;
    private final TextEntry entry = new TextEntry();
    private DistinctOverflow[] overflows = {}; // by slot; null where the table has all
    private long listedBytes;

    /**
     * @param ascending the statement's order of time
     * @param counted whether it matters how many rows have a value, and which is the last
     */
    DistinctValues(FieldType type, boolean ascending, boolean counted) {
        this(type, ascending, new DistinctTable(type, ascending, counted));
    }

    private DistinctValues(FieldType type, boolean ascending, DistinctTable table) {
        this.type = type;
        this.ascending = ascending;
        this.table = table;
    }

    /**
     * Others of the same call, which count all values as long as these are few.
     *
     * @param expected how many there will be, about
     */
    DistinctValues forOneSeries(int expected) {
        return new DistinctValues(type, ascending, table.small(expected));
    }

    /** How many values the table has had, in all slots. */
    int entries() {
        return table.size();
    }

    /** What those in memory take, about. */
    long heapBytes() {
        return table.heapBytes() + listedBytes + (long) Integer.BYTES * overflows.length;
    }

    /** The same of one slot. */
    long heapBytes(int slot) {
        return table.heapBytes(slot) + listedBytes(slot);
    }

    private long listedBytes(int slot) {
        return hasOverflow(slot) ? overflows[slot].heapBytes() : 0;
    }

    boolean any(int slot) {
        return table.any(slot) || hasOverflow(slot);
    }

    boolean isOnDisk(int slot) {
        return hasOverflow(slot) && overflows[slot].spill() != Spill.NONE;
    }

    private boolean hasOverflow(int slot) {
        return slot < overflows.length && overflows[slot] != null;
    }

    private DistinctOverflow overflow(int slot) {
        if (slot >= overflows.length) {
            overflows = Arrays.copyOf(overflows, Math.max(slot + 1, 2 * overflows.length));
        }
        if (overflows[slot] == null) {
            overflows[slot] =
                    type == FieldType.STRING ? new TextOverflow() : new NumberOverflow(ascending);
        }
        return overflows[slot];
    }

    /** Adds the rows that have a value. */
    void add(int slot, SeriesColumns run, Column column, int from, int to) {
        if (type == FieldType.STRING) {
            addTexts(slot, run.times(), column, from, to);
        } else {
            addNumbers(slot, run.times(), column, from, to);
        }
    }

    private void addTexts(int slot, long[] times, Column column, int from, int to) {
        listedBytes -= listedBytes(slot);
        for (int row = from; row < to; row++) {
            if (column.has(row)) {
                byte[] text = column.texts()[(int) column.bits()[row]];
                addText(slot, entry.of(text, 1, times[row], times[row]));
            }
        }
        settle(slot);
    }

    private void addNumbers(int slot, long[] times, Column column, int from, int to) {
        int row = table.addWhileRoom(slot, times, column, from, to);
        if (row < to) {
            listedBytes -= listedBytes(slot);
            ((NumberOverflow) overflow(slot)).list(type == FieldType.FLOAT, times, column, row, to);
            settle(slot);
        }
    }

    /** After a list may have grown, which was taken off {@link #listedBytes} before. */
    private void settle(int slot) {
        if (hasOverflow(slot)) {
            overflows[slot].moveIfRepeating(table, slot);
            listedBytes += listedBytes(slot);
            if (overflows[slot].isEmpty()) {
                overflows[slot] = null;
            }
        }
    }

    /** Adds rows of one number. */
    void addEqual(int slot, long bits, int rows, long minTime, long maxTime) {
        long number = Values.orderedByValue(type == FieldType.FLOAT, bits);
        listedBytes -= listedBytes(slot);
        addNumber(slot, number, rows, ascending ? minTime : maxTime, ascending ? maxTime : minTime);
        settle(slot);
    }

    private void add(int slot, DistinctValue value) {
        if ((type == FieldType.STRING) != (value.text() != null)) {
            throw new MalformedException("a distinct value that is no " + type);
        }
        if (type == FieldType.STRING) {
            addText(slot, entry.of(value));
        } else {
            addNumber(slot, value.number(), value.count(), value.first(), value.last());
        }
    }

    private void addText(int slot, TextEntry text) {
        if (table.hasRoom(slot) || text.count() > 1 || text.length() > LISTED_TEXT_BYTES_MAX) {
            table.add(slot, text.hash(), text);
        } else {
            ((TextOverflow) overflow(slot)).list(text);
        }
    }

    private void addNumber(int slot, long number, long count, long first, long last) {
        if (table.hasRoom(slot) || count > 1) {
            table.add(slot, number, count, first, last);
        } else {
            ((NumberOverflow) overflow(slot)).list(number, first);
        }
    }

    /** Adds the values of another state of the same call. */
    void merge(int slot, DistinctValues others, int otherSlot) {
        listedBytes -= listedBytes(slot);
        others.table.forEach(otherSlot, value -> add(slot, value));
        if (others.hasOverflow(otherSlot)) {
            overflow(slot).addAll(others.overflows[otherSlot]);
        }
        settle(slot);
    }

    /** Writes those of a slot to disk that are in memory. */
    void spill(int slot, Spill spill) {
        if (any(slot)) {
            listedBytes -= listedBytes(slot);
            overflow(slot).spillTo(spill, table, slot);
        }
        if (table.any(slot)) {
            table.clear(slot);
        }
    }

    /** Each value of a slot once, in their order. */
    Iterator<DistinctValue> byValue(int slot) {
        return hasOverflow(slot) ? overflows[slot].byValue(table, slot) : table.byValue(slot);
    }

    /**
     * The same, perhaps without those that cannot be the mode. One that is given alone may have
     * wrong times.
     */
    Iterator<DistinctValue> modeCandidates(int slot) {
        return hasOverflow(slot)
                ? overflows[slot].modeCandidates(table, slot)
                : table.modeCandidates(slot);
    }

    /** Each value of a slot once, in the order of their first rows; counts may be wrong. */
    Iterator<DistinctValue> byTime(int slot) {
        if (!hasOverflow(slot)) {
            return table.sorted(slot, DistinctValue.BY_TIME);
        }
        return new RecordSort<>(DistinctValue.FORM, overflows[slot].spill())
                .sorted(overflows[slot].firstRows(table, slot), DistinctValue.BY_TIME);
    }

    /** How many there are in a slot. */
    long count(int slot) {
        return hasOverflow(slot) ? overflows[slot].count(table, slot) : table.count(slot);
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
        out.writeUnsigned(table.count(slot) + (hasOverflow(slot) ? overflows[slot].held() : 0));
        if (type == FieldType.STRING) {
            table.forEachText(slot, text -> text.send(out));
        } else {
            table.forEach(slot, value -> value.write(out));
        }
        if (hasOverflow(slot)) {
            overflows[slot].send(out);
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
        }
        for (int left = in.readCount(in.remaining(), "values"); left > 0; left--) {
            add(slot, DistinctValue.read(in));
        }
        settle(slot);
    }
}
