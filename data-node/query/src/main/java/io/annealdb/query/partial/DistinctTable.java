package io.annealdb.query.partial;

import com.google.common.collect.Iterators;
import com.google.common.math.IntMath;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns.Column;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * A hash table of distinct values. One serves all slots, since there may be very many with a value
 * or two. A slot gets room for one more value with each row that repeats one.
 */
final class DistinctTable {
    private static final int NONE = -1;

    /** An entry with its place in the table, and room to grow. */
    private static final int ENTRY_BYTES = 48;

    /** The same with a count of rows and the time of the last. */
    private static final int COUNTED_BYTES = ENTRY_BYTES + 24;

    /** An array of bytes, beside these. */
    static final int TEXT_BYTES = 20;

    /** So many values of a slot are entered whether they repeat or not. */
    private static final int FREE_ENTRIES = 16;

    /** So many of all slots fit into the processor's cache. */
    private static final int CACHED_ENTRIES = 1 << 12;

    private static final int FIRST_ROOM = 8;

    private final FieldType type;
    private final boolean ascending;
    private final boolean counted;
    private int size;
    private int sizeWithRoom; // below it, each slot has room
    private int[] slots;
    private long[] numbers; // hashes, where values are strings
    private byte[][] texts; // null where they are not
    private long[] firsts;
    private long[] lasts; // null unless values are counted
    private long[] counts; // as lasts
    private int[] before; // the entry of the same slot that was made before
    private int[] newest = {}; // entry, by slot
    private long[] credits = {}; // by slot: rows that repeated a value, less the entries
    private int[] table; // entry at each hash place
    private long heapBytes;

    /**
     * @param ascending the statement's order of time
     * @param counted whether it matters how many rows have a value, and which is the last
     */
    DistinctTable(FieldType type, boolean ascending, boolean counted) {
        this(type, ascending, counted, FIRST_ROOM);
    }

    private DistinctTable(FieldType type, boolean ascending, boolean counted, int room) {
        this.type = type;
        this.ascending = ascending;
        this.counted = counted;
        this.slots = new int[room];
        this.numbers = new long[room];
        this.texts = type == FieldType.STRING ? new byte[room][] : null;
        this.firsts = new long[room];
        this.lasts = counted ? new long[room] : null;
        this.counts = counted ? new long[room] : null;
        this.before = new int[room];
        this.table = filled(IntMath.ceilingPowerOfTwo(2 * room));
    }

    /** Another one of the same call, with room for so many values before it grows. */
    DistinctTable empty(int room) {
        return new DistinctTable(type, ascending, counted, Math.max(1, room));
    }

    /** The same, which takes values that do not repeat too while it is small. */
    DistinctTable small(int expected) {
        DistinctTable small = empty(Math.min(CACHED_ENTRIES, FIRST_ROOM + expected + expected / 4));
        small.sizeWithRoom = CACHED_ENTRIES;
        return small;
    }

    /** How many values have been entered, in all slots. */
    int size() {
        return size;
    }

    /** What so many strings would take, with so many bytes together. */
    long heapBytesOfTexts(long count, long bytes) {
        return count * (entryBytes() + TEXT_BYTES) + bytes;
    }

    /** What those in memory take, about. */
    long heapBytes() {
        return heapBytes + (long) (Integer.BYTES + Long.BYTES) * newest.length;
    }

    /** The same of one slot. */
    long heapBytes(int slot) {
        long bytes = 0;
        for (int entry = newest(slot); entry != NONE; entry = before[entry]) {
            bytes += heapBytesOf(entry);
        }
        return bytes;
    }

    /** Of an entry without a string. */
    private long entryBytes() {
        return counted ? COUNTED_BYTES : ENTRY_BYTES;
    }

    private long heapBytesOf(int entry) {
        return entryBytes() + (texts == null ? 0 : TEXT_BYTES + texts[entry].length);
    }

    boolean any(int slot) {
        return newest(slot) != NONE;
    }

    private int newest(int slot) {
        return slot < newest.length ? newest[slot] : NONE;
    }

    /**
     * Adds the numbers of rows as long as the slot has room.
     *
     * @return the first row that was not added, or {@code to}
     */
    int addWhileRoom(int slot, long[] times, Column column, int from, int to) {
        int row = from;
        while (row < to && hasRoom(slot)) {
            row = addKnown(slot, times, column, row, to);
            if (row < to) {
                long number = Values.orderedByValue(type == FieldType.FLOAT, column.bits()[row]);
                add(slot, number, 1, times[row], times[row]);
                row++;
            }
        }
        return row;
    }

    /** Returns the first row with a number that the slot does not have, or {@code to}. */
    private int addKnown(int slot, long[] times, Column column, int from, int to) {
        long[] bits = column.bits();
        boolean floats = type == FieldType.FLOAT;
        int hits = 0;
        int row = from;
        for (; row < to; row++) {
            if (column.has(row)) {
                int entry = table[place(slot, Values.orderedByValue(floats, bits[row]), null)];
                if (entry == NONE) {
                    break;
                }
                addRows(entry, 1, times[row], times[row]);
                hits++;
            }
        }
        if (hits > 0) {
            credits[slot] += hits;
        }
        return row;
    }

    /** Whether a slot's values have repeated enough for another one. */
    boolean hasRoom(int slot) {
        return size < sizeWithRoom || slot >= credits.length || credits[slot] > -FREE_ENTRIES;
    }

    /** With room or without. The parameters are those of a {@link DistinctValue}. */
    void add(int slot, long number, long count, long first, long last) {
        int place = place(slot, number, null);
        int entry = table[place] != NONE ? table[place] : enter(place, slot, number, null);
        addRows(entry, count, first, last);
        credits[slot] += count;
    }

    /** The same of a string with its hash. */
    void add(int slot, long hash, TextEntry text) {
        int place = place(slot, hash, text);
        int entry = table[place] != NONE ? table[place] : enter(place, slot, hash, text.text());
        addRows(entry, text.count(), text.first(), text.last());
        credits[slot] += text.count();
    }

    /** Returns false if the slot does not have that string. */
    boolean addIfKnown(int slot, long hash, TextEntry text) {
        int entry = table[place(slot, hash, text)];
        if (entry != NONE) {
            addRows(entry, text.count(), text.first(), text.last());
        }
        return entry != NONE;
    }

    private int enter(int place, int slot, long number, byte[] text) {
        if (size == slots.length) {
            grow();
        }
        if (slot >= newest.length) {
            int known = newest.length;
            newest = Arrays.copyOf(newest, Math.max(slot + 1, known * 2));
            Arrays.fill(newest, known, newest.length, NONE);
            credits = Arrays.copyOf(credits, newest.length);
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
        credits[slot] -= 2; // its first row is no repeat either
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
                int place = firstPlace(slots[entry], numbers[entry]);
                while (table[place] != NONE) {
                    place = place + 1 & table.length - 1;
                }
                table[place] = entry;
            }
        }
    }

    private int firstPlace(int slot, long number) {
        long mixed = (number ^ slot * 0xC2B2AE3D27D4EB4FL) * 0x9E3779B97F4A7C15L;
        // The top bits: floats that are whole numbers differ in no low one.
        return (int) (mixed >>> Long.numberOfLeadingZeros(table.length - 1));
    }

    /** That of a value, or the free one where it belongs. */
    private int place(int slot, long number, TextEntry text) {
        int mask = table.length - 1;
        int place = firstPlace(slot, number);
        while (table[place] != NONE && !isOf(table[place], slot, number, text)) {
            place = place + 1 & mask;
        }
        return place;
    }

    private boolean isOf(int entry, int slot, long number, TextEntry text) {
        return numbers[entry] == number
                && slots[entry] == slot
                && (text == null || text.is(texts[entry]));
    }

    private void addRows(int entry, long count, long first, long last) {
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

    void forEach(int slot, Consumer<DistinctValue> visitor) {
        for (int entry = newest(slot); entry != NONE; entry = before[entry]) {
            visitor.accept(at(entry));
        }
    }

    /** The same of strings, without an object for each. */
    void forEachText(int slot, Consumer<TextEntry> visitor) {
        TextEntry text = new TextEntry();
        for (int entry = newest(slot); entry != NONE; entry = before[entry]) {
            visitor.accept(text.of(texts[entry], rows(entry), firsts[entry], last(entry)));
        }
    }

    private long last(int entry) {
        return counted ? lasts[entry] : firsts[entry];
    }

    private DistinctValue at(int entry) {
        return new DistinctValue(
                numbers[entry],
                texts == null ? null : texts[entry],
                rows(entry),
                firsts[entry],
                last(entry));
    }

    /** Of a slot that has values. */
    void clear(int slot) {
        heapBytes -= heapBytes(slot);
        for (int entry = newest[slot]; entry != NONE; entry = before[entry]) {
            slots[entry] = NONE; // in the table it stays, as what nothing is equal to
        }
        newest[slot] = NONE;
    }

    Iterator<DistinctValue> byValue(int slot) {
        return texts == null ? numbersByValue(slot, 0) : sorted(slot, DistinctValue.BY_VALUE);
    }

    /**
     * Lists the numbers of a slot that have one or two rows, which are known by their times.
     *
     * @return the other values, in their order
     */
    Iterator<DistinctValue> listRareIn(HeldPoints list, int slot) {
        boolean others = false;
        for (int entry = newest(slot); entry != NONE; entry = before[entry]) {
            if (rows(entry) > 2) {
                others = true;
                continue;
            }
            list.add(numbers[entry], firsts[entry], null);
            if (rows(entry) == 2) {
                list.add(numbers[entry], lasts[entry], null);
            }
        }
        return others ? numbersByValue(slot, 2) : Collections.emptyIterator();
    }

    private long rows(int entry) {
        return counted ? counts[entry] : 1;
    }

    private Iterator<DistinctValue> numbersByValue(int slot, long rowsAbove) {
        NumberPairs pairs = new NumberPairs(count(slot));
        for (int entry = newest(slot); entry != NONE; entry = before[entry]) {
            if (rows(entry) > rowsAbove) {
                pairs.add(numbers[entry], entry);
            }
        }
        return pairs.sorted((number, entry) -> at((int) entry));
    }

    Iterator<DistinctValue> sorted(int slot, Comparator<DistinctValue> order) {
        DistinctValue[] held = values(slot);
        Arrays.sort(held, order);
        return Iterators.forArray(held);
    }

    /** In the order in which they were entered. */
    DistinctValue[] values(int slot) {
        int count = count(slot);
        DistinctValue[] held = new DistinctValue[count];
        for (int entry = newest(slot); entry != NONE; entry = before[entry]) {
            held[--count] = at(entry);
        }
        return held;
    }

    /** The most frequent values in their order; only the least where none repeats. */
    Iterator<DistinctValue> modeCandidates(int slot) {
        int best = newest(slot);
        for (int entry = best; entry != NONE; entry = before[entry]) {
            if (counts[entry] > counts[best]
                    || counts[entry] == counts[best] && isLess(entry, best)) {
                best = entry;
            }
        }
        List<DistinctValue> tied = new ArrayList<>();
        for (int entry = newest(slot); entry != NONE; entry = before[entry]) {
            if (entry == best || counts[entry] == counts[best] && counts[best] > 1) {
                tied.add(at(entry));
            }
        }
        tied.sort(DistinctValue.BY_VALUE);
        return tied.iterator();
    }

    private boolean isLess(int entry, int other) {
        return texts == null
                ? numbers[entry] < numbers[other]
                : Arrays.compareUnsigned(texts[entry], texts[other]) < 0;
    }

    int count(int slot) {
        int count = 0;
        for (int entry = newest(slot); entry != NONE; entry = before[entry]) {
            count++;
        }
        return count;
    }

    private static int[] filled(int length) {
        int[] out = new int[length];
        Arrays.fill(out, NONE);
        return out;
    }
}
