package io.annealdb.query.partial;

import com.google.common.base.Preconditions;
import com.google.common.primitives.Doubles;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.query.Spill;
import io.annealdb.query.partial.NumberTally.Aggregate;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;

/**
 * The values of a slot that are not in the {@link DistinctTable}: a list of numbers that did not
 * repeat, in memory or on disk, and sorted runs that the table has spilled. A value may be in all
 * of these. For one thread.
 */
final class DistinctOverflow {
    /** The part of what the statement may hold that is sorted at once. */
    private static final int CHUNK_SHARE = 4;

    /** A shorter list is not worth a look at whether it repeats. */
    private static final int FIRST_CHECK = 64;

    /** The list has grown by so much at the next look, at least and at most. */
    private static final double GROWTH_MIN = 1.25;

    private static final double GROWTH_MAX = 4;

    /** With so many bits of a bitmap for each number, few distinct ones share a bit. */
    private static final int BITS_A_NUMBER = 8;

    private final boolean ascending;
    private final HeldPoints listed = new HeldPoints();
    private DistinctRuns runs; // null until anything is on disk
    private long nextCheck = FIRST_CHECK;

    DistinctOverflow(boolean ascending) {
        this.ascending = ascending;
    }

    void list(long number, long time) {
        listed.add(number, time, null);
    }

    /** Lists the rows that have a value. */
    void list(boolean floats, long[] times, Column column, int from, int to) {
        listed.add(floats, times, column, from, to);
    }

    /**
     * Moves the numbers in memory to the table if they occur twice on average: then they take less
     * room there.
     */
    void moveIfRepeating(DistinctTable table, int slot) {
        if (held() < nextCheck) {
            return;
        }
        listed.forEachHeld(
                (numbers, times, count) -> {
                    double repeats = 1 - (double) estimateDistinct(numbers, count) / count;
                    // Of numbers drawn from one set, the share of repeats grows as the list does.
                    double growth = 0.5 / repeats;
                    if (growth > 1) {
                        growth = Doubles.constrainToRange(growth, GROWTH_MIN, GROWTH_MAX);
                        nextCheck = (long) (count * growth);
                        return;
                    }
                    for (int index = 0; index < count; index++) {
                        table.add(slot, numbers[index], null, 1, times[index], times[index]);
                    }
                    listed.dropHeld();
                    nextCheck = FIRST_CHECK;
                });
    }

    /** Some hundredths too few. */
    private static int estimateDistinct(long[] numbers, int count) {
        long[] bitmap = new long[1 + count / (Long.SIZE / BITS_A_NUMBER)];
        for (int index = 0; index < count; index++) {
            long hash = ItemHash.mix(numbers[index]);
            bitmap[(int) ((hash >>> Integer.SIZE) * bitmap.length >>> Integer.SIZE)] |= 1L << hash;
        }
        int distinct = 0;
        for (long word : bitmap) {
            distinct += Long.bitCount(word);
        }
        return distinct;
    }

    boolean isEmpty() {
        return runs == null && held() == 0;
    }

    /** How many numbers are listed in memory. */
    int held() {
        return listed.held();
    }

    /** That of the statement, if anything is on disk. */
    Spill spill() {
        return runs == null ? Spill.NONE : runs.spill();
    }

    private DistinctRuns runs(Spill spill) {
        runs = runs == null ? new DistinctRuns(spill, ascending) : runs;
        return runs;
    }

    void addAll(DistinctOverflow others) {
        listed.addAll(others.listed);
        if (others.runs != null) {
            runs(others.spill()).addAll(others.runs);
        }
    }

    /** Writes the list to disk, and what the table has in that slot. */
    void spillTo(Spill spill, DistinctTable table, int slot) {
        Iterator<DistinctValue> sorted = table.listRareIn(listed, slot);
        listed.spillTo(spill);
        runs(spill).add(sorted);
        nextCheck = FIRST_CHECK;
    }

    /** With the numbers that the table has in that slot: how often each occurs. */
    NumberTally counts(DistinctTable table, int slot) {
        NumberTally tally = tally(Aggregate.SUM, table, slot, DistinctValue::count);
        listed.forEachNumbers(
                (numbers, count) -> {
                    for (int index = 0; index < count; index++) {
                        tally.add(numbers[index], 1);
                    }
                });
        return tally;
    }

    /** With the same: each number as if it had only its first row, in no particular order. */
    Iterator<DistinctValue> firstRows(DistinctTable table, int slot) {
        long flip = ascending ? 0 : -1; // turns the order of times round
        NumberTally tally = tally(Aggregate.MIN, table, slot, value -> value.first() ^ flip);
        listed.forEach(
                (numbers, times, count) -> {
                    for (int index = 0; index < count; index++) {
                        tally.add(numbers[index], times[index] ^ flip);
                    }
                });
        return tally.iterator((number, time) -> DistinctValue.once(number, time ^ flip));
    }

    /** Of all but the list, for which it has room. */
    private NumberTally tally(
            Aggregate aggregate,
            DistinctTable table,
            int slot,
            ToLongFunction<DistinctValue> payload) {
        long expected = listed.count() + table.count(slot) + (runs == null ? 0 : runs.numbersMax());
        NumberTally tally = new NumberTally(aggregate, expected, spill());
        forEachCounted(table, slot, value -> tally.add(value.number(), payload.applyAsLong(value)));
        return tally;
    }

    private void forEachCounted(DistinctTable table, int slot, Consumer<DistinctValue> visitor) {
        table.forEach(slot, visitor);
        if (runs != null) {
            runs.forEach(visitor);
        }
    }

    /** With what the table has in that slot: adds the rows of some numbers to slot 0 of another. */
    void addTo(DistinctTable other, LongPredicate wanted, DistinctTable table, int slot) {
        forEachCounted(
                table,
                slot,
                value -> {
                    if (wanted.test(value.number())) {
                        other.add(0, value);
                    }
                });
        listed.forEach(
                (numbers, times, count) -> {
                    for (int index = 0; index < count; index++) {
                        if (wanted.test(numbers[index])) {
                            other.add(0, numbers[index], null, 1, times[index], times[index]);
                        }
                    }
                });
    }

    /** With the table's values: each once, and in order. */
    Iterator<DistinctValue> merged(Iterator<DistinctValue> sorted) {
        DistinctRuns all = new DistinctRuns(spill(), ascending);
        if (runs != null) {
            all.addAll(runs);
        }
        return all.merged(List.of(sorted, sortList(all)));
    }

    /** Returns the last chunk; those before it become runs. */
    private Iterator<DistinctValue> sortList(DistinctRuns into) {
        long room = spill().bytesInMemory() / CHUNK_SHARE / NumberPairs.PAIR_BYTES;
        int capacity = (int) Math.min(listed.count(), Math.max(room, 1));
        NumberPairs[] chunk = {new NumberPairs(capacity)};
        listed.forEach(
                (numbers, times, count) -> {
                    for (int index = 0; index < count; index++) {
                        if (chunk[0].isFull()) {
                            into.add(chunk[0].sorted(DistinctValue::once));
                            chunk[0] = new NumberPairs(capacity);
                        }
                        chunk[0].add(numbers[index], times[index]);
                    }
                });
        return chunk[0].sorted(DistinctValue::once);
    }

    /** Writes the listed numbers as {@link DistinctValue}s; nothing may be on disk. */
    void send(ByteWriter out) {
        Preconditions.checkState(runs == null, "some values are on disk");
        listed.forEachHeld(
                (numbers, times, count) -> {
                    for (int index = 0; index < count; index++) {
                        DistinctValue.write(
                                numbers[index], null, 1, times[index], times[index], out);
                    }
                });
    }

    /** What is on disk stays where it is. */
    void save(ByteWriter out) {
        listed.save(out);
        out.writeByte(runs == null ? 0 : 1);
        if (runs != null) {
            runs.save(out);
        }
    }

    void load(ByteReader in, Spill spill) {
        listed.load(in, false, spill);
        if (in.readByte() == 1) {
            runs(spill).load(in);
        }
    }
}
