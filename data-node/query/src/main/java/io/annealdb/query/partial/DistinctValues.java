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
import java.util.function.LongPredicate;

/**
 * The distinct values that the rows of each slot have. Strings, and numbers that repeat, are
 * counted in a {@link DistinctTable}. Other numbers are listed in a {@link DistinctOverflow}: a
 * large table would miss the processor's cache with each of them. For a result, a {@link
 * NumberTally} finds the distinct ones among them.
 */
final class DistinctValues {
    /** A number, its time, room to grow, and its copy in a {@link NumberTally}. */
    private static final int LISTED_BYTES = 32;

    /** Of a list, beside its numbers. */
    private static final int LIST_BYTES = 200;

    private final FieldType type;
    private final boolean ascending;
    private final DistinctTable table;
    private DistinctOverflow[] overflows = {}; // by slot; null where the table has all
    private long listedBytes;

    /**
     * @param ascending the statement's order of time
     * @param counted whether it matters how many rows have a value, and which is the last
     */
    DistinctValues(FieldType type, boolean ascending, boolean counted) {
        this.type = type;
        this.ascending = ascending;
        this.table = new DistinctTable(type, ascending, counted);
    }

    /** What those in memory take, about. */
    long heapBytes() {
        return table.heapBytes() + listedBytes;
    }

    /** The same of one slot. */
    long heapBytes(int slot) {
        return table.heapBytes(slot) + listedBytes(slot);
    }

    private long listedBytes(int slot) {
        return listed(slot) == 0 ? 0 : LIST_BYTES + (long) LISTED_BYTES * listed(slot);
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
        int row = table.addWhileRoom(slot, times, column, from, to);
        if (row < to) {
            listedBytes -= listedBytes(slot);
            overflow(slot).list(type == FieldType.FLOAT, times, column, row, to);
            settle(slot);
        }
    }

    /** After a list has grown, which was taken off {@link #listedBytes} before. */
    private void settle(int slot) {
        overflows[slot].moveIfRepeating(table, slot);
        listedBytes += listedBytes(slot);
        if (overflows[slot].isEmpty()) {
            overflows[slot] = null;
        }
    }

    /** Adds rows of one number. */
    void addEqual(int slot, long bits, int rows, long minTime, long maxTime) {
        long number = Values.orderedByValue(type == FieldType.FLOAT, bits);
        add(slot, number, null, rows, ascending ? minTime : maxTime, ascending ? maxTime : minTime);
    }

    private void add(int slot, DistinctValue value) {
        add(slot, value.number(), value.text(), value.count(), value.first(), value.last());
    }

    private void add(int slot, long number, byte[] text, long count, long first, long last) {
        if (text != null || count > 1 || table.hasRoom(slot)) {
            table.add(slot, number, text, count, first, last);
        } else {
            listedBytes -= listedBytes(slot);
            overflow(slot).list(number, first);
            settle(slot);
        }
    }

    /** Adds the values of another state of the same call. */
    void merge(int slot, DistinctValues others, int otherSlot) {
        others.table.forEach(otherSlot, value -> add(slot, value));
        if (others.hasOverflow(otherSlot)) {
            listedBytes -= listedBytes(slot);
            overflow(slot).addAll(others.overflows[otherSlot]);
            settle(slot);
        }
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
        Iterator<DistinctValue> counted = table.byValue(slot);
        return hasOverflow(slot) ? overflows[slot].merged(counted) : counted;
    }

    /**
     * The same, perhaps without those that cannot be the mode. One that is given alone may have
     * wrong times.
     */
    Iterator<DistinctValue> modeCandidates(int slot) {
        if (!hasOverflow(slot)) {
            return table.modeCandidates(slot);
        }
        if (type == FieldType.STRING) {
            return byValue(slot);
        }
        MostFrequent most = new MostFrequent();
        overflows[slot].counts(table, slot).forEach(most);
        if (!most.isTie()) {
            return Iterators.singletonIterator(
                    new DistinctValue(most.least(), null, most.count(), 0, 0));
        }
        return most.hasAllTied() ? byValue(slot, most.tied()) : byValue(slot);
    }

    private Iterator<DistinctValue> byValue(int slot, long[] sortedNumbers) {
        LongPredicate wanted = number -> Arrays.binarySearch(sortedNumbers, number) >= 0;
        DistinctTable some = new DistinctTable(type, ascending, true);
        overflows[slot].addTo(some, wanted, table, slot);
        return some.modeCandidates(0);
    }

    /** Each value of a slot once, in the order of their first rows; counts may be wrong. */
    Iterator<DistinctValue> byTime(int slot) {
        if (!hasOverflow(slot)) {
            return table.sorted(slot, DistinctValue.BY_TIME);
        }
        Iterator<DistinctValue> each =
                type == FieldType.STRING ? byValue(slot) : overflows[slot].firstRows(table, slot);
        return new RecordSort<>(DistinctValue.FORM, overflows[slot].spill())
                .sorted(each, DistinctValue.BY_TIME);
    }

    /** How many there are in a slot. */
    long count(int slot) {
        if (!hasOverflow(slot)) {
            return table.count(slot);
        }
        if (type == FieldType.STRING) {
            return Iterators.size(byValue(slot));
        }
        long[] distinct = {0};
        overflows[slot].counts(table, slot).forEach((number, count) -> distinct[0]++);
        return distinct[0];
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
            listedBytes += listedBytes(slot);
        }
        for (int left = in.readCount(in.remaining(), "values"); left > 0; left--) {
            add(slot, DistinctValue.read(in));
        }
    }
}
