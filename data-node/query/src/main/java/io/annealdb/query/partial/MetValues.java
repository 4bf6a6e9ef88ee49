package io.annealdb.query.partial;

import com.google.common.collect.Iterators;
import com.google.common.primitives.Longs;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.Spill;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * The different values that the rows of each slot have. In one table for all slots, since there may
 * be very many with a value or two; some of those of a slot with very many are on disk.
 */
final class MetValues {
    private static final int NONE = -1;

    /** An entry with its place in the table, and room to grow. */
    private static final int ENTRY_BYTES = 48;

    /** The same with how often a value was met, and last. */
    private static final int COUNTED_BYTES = ENTRY_BYTES + 24;

    /** An array of bytes, beside these. */
    static final int TEXT_BYTES = 20;

    private final FieldType type;
    private final boolean ascending;
    private final boolean counted;
    private int size;
    private int[] slots = new int[8];
    private long[] numbers = new long[8]; // hashes, where values are strings
    private byte[][] texts; // null where they are not
    private long[] firsts = new long[8];
    private long[] lasts; // null unless values are counted
    private long[] counts; // as lasts
    private int[] before = new int[8]; // the entry of the same slot that was made before
    private int[] newest = {}; // entry, by slot
    private int[] table = filled(16); // entry at each hash place
    private long heapBytes;
    private final Map<Integer, MetRuns> written = new HashMap<>(); // by slot

    /**
     * @param ascending the statement's order of time
     * @param counted whether it matters how often a value was met, and when last
     */
    MetValues(FieldType type, boolean ascending, boolean counted) {
        this.type = type;
        this.ascending = ascending;
        this.counted = counted;
        this.texts = type == FieldType.STRING ? new byte[8][] : null;
        this.lasts = counted ? new long[8] : null;
        this.counts = counted ? new long[8] : null;
    }

    /** What those in memory take, about. */
    long heapBytes() {
        return heapBytes;
    }

    /** The same of one slot. */
    long heapBytes(int slot) {
        long bytes = 0;
        for (int entry = newest(slot); entry != NONE; entry = before[entry]) {
            bytes += heapBytesOf(entry);
        }
        return bytes;
    }

    private long heapBytesOf(int entry) {
        return (counted ? COUNTED_BYTES : ENTRY_BYTES)
                + (texts == null ? 0 : TEXT_BYTES + texts[entry].length);
    }

    boolean any(int slot) {
        return newest(slot) != NONE || written.containsKey(slot);
    }

    private int newest(int slot) {
        return slot < newest.length ? newest[slot] : NONE;
    }

    /** Takes in rows; those without a value are passed over. */
    void add(int slot, SeriesColumns run, Column column, int from, int to) {
        int entry = NONE;
        long known = 0; // what that entry is of
        for (int row = from; row < to; row++) {
            if (column.has(row)) {
                long bits = column.bits()[row];
                if (entry == NONE || bits != known) {
                    entry = entryOf(slot, column, bits);
                    known = bits;
                }
                meet(entry, 1, run.times()[row], run.times()[row]);
            }
        }
    }

    private int entryOf(int slot, Column column, long bits) {
        if (texts == null) {
            return entryOf(slot, Values.orderedByValue(type == FieldType.FLOAT, bits), null);
        }
        byte[] text = column.texts()[(int) bits];
        // The hash is sent with the string: all releases have to compute the same.
        return entryOf(slot, Arrays.hashCode(text), text);
    }

    private int entryOf(int slot, long number, byte[] text) {
        int place = place(slot, number, text);
        if (table[place] != NONE) {
            return table[place];
        }
        if (size == slots.length) {
            grow();
        }
        if (slot >= newest.length) {
            int known = newest.length;
            newest = Arrays.copyOf(newest, Math.max(slot + 1, known * 2));
            Arrays.fill(newest, known, newest.length, NONE);
        }
        slots[size] = slot;
        numbers[size] = number;
        if (text != null) {
            texts[size] = text;
        }
        firsts[size] = ascending ? Long.MAX_VALUE : Long.MIN_VALUE;
        if (counted) {
            lasts[size] = ascending ? Long.MIN_VALUE : Long.MAX_VALUE;
            counts[size] = 0;
        }
        before[size] = newest[slot];
        newest[slot] = size;
        heapBytes += heapBytesOf(size);
        table[place] = size++;
        if (size * 2 > table.length) {
            enterAgain();
        }
        return size - 1;
    }

    private void grow() {
        int length = size * 2;
        slots = Arrays.copyOf(slots, length);
        numbers = Arrays.copyOf(numbers, length);
        texts = texts == null ? null : Arrays.copyOf(texts, length);
        firsts = Arrays.copyOf(firsts, length);
        lasts = counted ? Arrays.copyOf(lasts, length) : null;
        counts = counted ? Arrays.copyOf(counts, length) : null;
        before = Arrays.copyOf(before, length);
    }

    private void enterAgain() {
        table = filled(table.length * 2);
        for (int entry = 0; entry < size; entry++) {
            if (slots[entry] != NONE) {
                byte[] text = texts == null ? null : texts[entry];
                table[place(slots[entry], numbers[entry], text)] = entry;
            }
        }
    }

    private int place(int slot, long number, byte[] text) {
        long mixed = (number ^ slot * 0xC2B2AE3D27D4EB4FL) * 0x9E3779B97F4A7C15L;
        int mask = table.length - 1;
        // The top bits: floats that are whole numbers differ in no low one.
        int place = (int) (mixed >>> Long.numberOfLeadingZeros(mask));
        while (table[place] != NONE && !isOf(table[place], slot, number, text)) {
            place = place + 1 & mask;
        }
        return place;
    }

    private boolean isOf(int entry, int slot, long number, byte[] text) {
        return numbers[entry] == number
                && slots[entry] == slot
                && (text == null || Arrays.equals(texts[entry], text));
    }

    private void meet(int entry, long count, long first, long last) {
        if (ascending ? first < firsts[entry] : first > firsts[entry]) {
            firsts[entry] = first;
        }
        if (counted) {
            counts[entry] += count;
            if (ascending ? last > lasts[entry] : last < lasts[entry]) {
                lasts[entry] = last;
            }
        }
    }

    /** Takes in what the same call has met elsewhere. */
    void merge(int slot, MetValues others, int otherSlot) {
        for (int entry = others.newest(otherSlot); entry != NONE; entry = others.before[entry]) {
            add(slot, others.at(entry));
        }
        MetRuns theirs = others.written.get(otherSlot);
        if (theirs != null) {
            writtenOf(slot, theirs.spill()).addAll(theirs);
        }
    }

    private void add(int slot, MetValue met) {
        int entry = entryOf(slot, met.number(), met.text());
        meet(entry, met.count(), met.first(), met.last());
    }

    private MetValue at(int entry) {
        return new MetValue(
                numbers[entry],
                texts == null ? null : texts[entry],
                counted ? counts[entry] : 1,
                firsts[entry],
                counted ? lasts[entry] : firsts[entry]);
    }

    private MetRuns writtenOf(int slot, Spill spill) {
        return written.computeIfAbsent(slot, any -> new MetRuns(spill, ascending));
    }

    /** Writes down those of a slot that are in memory. */
    void spill(int slot, Spill spill) {
        if (newest(slot) != NONE) {
            writtenOf(slot, spill).add(heldByValue(slot));
            heapBytes -= heapBytes(slot);
            for (int entry = newest[slot]; entry != NONE; entry = before[entry]) {
                slots[entry] = NONE; // in the table it stays, as what nothing is equal to
            }
            newest[slot] = NONE;
        }
    }

    private Iterator<MetValue> heldByValue(int slot) {
        if (texts != null) {
            return held(slot, MetValue.BY_VALUE);
        }
        long[] sorted = new long[countHeld(slot)];
        for (int entry = newest(slot), at = 0; entry != NONE; entry = before[entry]) {
            sorted[at++] = numbers[entry];
        }
        Arrays.sort(sorted);
        return Iterators.transform(
                Longs.asList(sorted).iterator(), number -> at(table[place(slot, number, null)]));
    }

    private Iterator<MetValue> held(int slot, Comparator<MetValue> order) {
        int count = countHeld(slot);
        MetValue[] held = new MetValue[count];
        for (int entry = newest(slot); entry != NONE; entry = before[entry]) {
            held[--count] = at(entry);
        }
        Arrays.sort(held, order);
        return Iterators.forArray(held);
    }

    /** Each value of a slot once, in their order. */
    Iterator<MetValue> byValue(int slot) {
        Iterator<MetValue> held = heldByValue(slot);
        MetRuns runs = written.get(slot);
        return runs == null ? held : runs.merged(held);
    }

    /**
     * The same, perhaps without those that cannot be the mode: values that are rarer than others,
     * and all but the least where none repeats.
     */
    Iterator<MetValue> modeCandidates(int slot) {
        if (written.containsKey(slot)) {
            return byValue(slot);
        }
        int best = newest(slot);
        for (int entry = best; entry != NONE; entry = before[entry]) {
            if (counts[entry] > counts[best]
                    || counts[entry] == counts[best] && isLess(entry, best)) {
                best = entry;
            }
        }
        List<MetValue> tied = new ArrayList<>();
        for (int entry = newest(slot); entry != NONE; entry = before[entry]) {
            if (entry == best || counts[entry] == counts[best] && counts[best] > 1) {
                tied.add(at(entry));
            }
        }
        tied.sort(MetValue.BY_VALUE);
        return tied.iterator();
    }

    private boolean isLess(int entry, int other) {
        return texts == null
                ? numbers[entry] < numbers[other]
                : Arrays.compareUnsigned(texts[entry], texts[other]) < 0;
    }

    /** Each value of a slot once, in the order in which they were first met. */
    Iterator<MetValue> byTime(int slot) {
        MetRuns runs = written.get(slot);
        if (runs == null) {
            return held(slot, MetValue.BY_TIME);
        }
        return new RecordSort<>(MetValue.FORM, runs.spill())
                .sorted(byValue(slot), MetValue.BY_TIME);
    }

    /** How many there are in a slot. */
    long count(int slot) {
        return written.containsKey(slot) ? Iterators.size(byValue(slot)) : countHeld(slot);
    }

    private int countHeld(int slot) {
        int count = 0;
        for (int entry = newest(slot); entry != NONE; entry = before[entry]) {
            count++;
        }
        return count;
    }

    /** Writes a slot for {@link #load}; what is on disk stays where it is. */
    void save(int slot, ByteWriter out) {
        MetRuns runs = written.get(slot);
        out.writeByte(runs == null ? 0 : 1);
        if (runs != null) {
            runs.save(out);
        }
        out.writeUnsigned(countHeld(slot));
        for (int entry = newest(slot); entry != NONE; entry = before[entry]) {
            at(entry).write(out);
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
            writtenOf(slot, spill).load(in);
        }
        for (int left = in.readCount(in.remaining(), "values"); left > 0; left--) {
            add(slot, MetValue.read(in));
        }
    }

    private static int[] filled(int length) {
        int[] out = new int[length];
        Arrays.fill(out, NONE);
        return out;
    }
}
