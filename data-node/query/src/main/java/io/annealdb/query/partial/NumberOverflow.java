package io.annealdb.query.partial;

import com.google.common.base.Preconditions;
import com.google.common.collect.Iterators;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.query.Spill;
import io.annealdb.query.partial.NumberTally.Aggregate;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;

/**
 * The overflow of numbers and booleans: a list of single rows, and sorted runs of what the table
 * has spilled. A {@link NumberTally} finds the distinct ones.
 */
final class NumberOverflow extends DistinctOverflow {
    /** A number, its time, room to grow, and its copy in a {@link NumberTally}. */
    private static final int LISTED_BYTES = 32;

    /** The part of what the statement may hold that is sorted at once. */
    private static final int CHUNK_SHARE = 4;

    private final boolean ascending;
    private final HeldPoints listed = new HeldPoints();
    private DistinctRuns runs; // null until anything is on disk

    NumberOverflow(boolean ascending) {
        this.ascending = ascending;
    }

    void list(long number, long time) {
        listed.add(number, time, null);
    }

    /** Lists the rows that have a value. */
    void list(boolean floats, long[] times, Column column, int from, int to) {
        listed.add(floats, times, column, from, to);
    }

    @Override
    int held() {
        return listed.held();
    }

    @Override
    protected long heldBytes() {
        return (long) LISTED_BYTES * held();
    }

    @Override
    protected void forEachHeldHash(LongConsumer visitor) {
        listed.forEachHeld((numbers, times, count) -> {
            for (int index = 0; index < count; index++) {
                visitor.accept(ItemHash.mix(numbers[index]));
            }
        });
    }

    @Override
    protected void moveHeldTo(DistinctTable table, int slot) {
        listed.forEachHeld((numbers, times, count) -> {
            for (int index = 0; index < count; index++) {
                table.add(slot, numbers[index], 1, times[index], times[index]);
            }
        });
        listed.dropHeld();
    }

    @Override
    Spill spill() {
        return runs == null ? Spill.NONE : runs.spill();
    }

    private DistinctRuns runs(Spill spill) {
        runs = runs == null ? new DistinctRuns(spill, ascending) : runs;
        return runs;
    }

    @Override
    void addAll(DistinctOverflow overflow) {
        NumberOverflow others = (NumberOverflow) overflow;
        listed.addAll(others.listed);
        if (others.runs != null) {
            runs(others.spill()).addAll(others.runs);
        }
    }

    @Override
    protected void write(Spill spill, DistinctTable table, int slot) {
        Iterator<DistinctValue> sorted = table.listRareIn(listed, slot);
        listed.spillTo(spill);
        runs(spill).add(sorted);
    }

    @Override
    long count(DistinctTable table, int slot) {
        long[] distinct = {0};
        counts(table, slot).forEach((number, count) -> distinct[0]++);
        return distinct[0];
    }

    @Override
    Iterator<DistinctValue> modeCandidates(DistinctTable table, int slot) {
        MostFrequent most = new MostFrequent();
        counts(table, slot).forEach(most);
        if (!most.isTie()) {
            return Iterators.singletonIterator(
                    new DistinctValue(most.least(), null, most.count(), 0, 0));
        }
        if (!most.hasAllTied()) {
            return byValue(table, slot);
        }
        long[] tied = most.tied();
        DistinctTable some = table.empty(tied.length);
        addTo(some, number -> Arrays.binarySearch(tied, number) >= 0, table, slot);
        return some.modeCandidates(0);
    }

    /** How often each number occurs. */
    private NumberTally counts(DistinctTable table, int slot) {
        NumberTally tally = tally(Aggregate.SUM, table, slot, DistinctValue::count);
        listed.forEachNumbers((numbers, count) -> {
            for (int index = 0; index < count; index++) {
                tally.add(numbers[index], 1);
            }
        });
        return tally;
    }

    @Override
    Iterator<DistinctValue> firstRows(DistinctTable table, int slot) {
        long flip = ascending ? 0 : -1; // turns the order of times round
        NumberTally tally = tally(Aggregate.MIN, table, slot, value -> value.first() ^ flip);
        listed.forEach((numbers, times, count) -> {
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

    /** Adds the rows of some numbers to slot 0 of another table. */
    private void addTo(DistinctTable other, LongPredicate wanted, DistinctTable table, int slot) {
        forEachCounted(
                table,
                slot,
                value -> {
                    if (wanted.test(value.number())) {
                        other.add(0, value.number(), value.count(), value.first(), value.last());
                    }
                });
        listed.forEach((numbers, times, count) -> {
            for (int index = 0; index < count; index++) {
                if (wanted.test(numbers[index])) {
                    other.add(0, numbers[index], 1, times[index], times[index]);
                }
            }
        });
    }

    @Override
    Iterator<DistinctValue> byValue(DistinctTable table, int slot) {
        DistinctRuns all = new DistinctRuns(spill(), ascending);
        if (runs != null) {
            all.addAll(runs);
        }
        return all.merged(List.of(table.byValue(slot), sortList(all)));
    }

    /** Returns the last chunk; those before it become runs. */
    private Iterator<DistinctValue> sortList(DistinctRuns into) {
        long room = spill().bytesInMemory() / CHUNK_SHARE / NumberPairs.PAIR_BYTES;
        int capacity = (int) Math.min(listed.count(), Math.max(room, 1));
        NumberPairs[] chunk = {new NumberPairs(capacity)};
        listed.forEach((numbers, times, count) -> {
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

    @Override
    void send(ByteWriter out) {
        Preconditions.checkState(runs == null, "some values are on disk");
        listed.forEachHeld((numbers, times, count) -> {
            for (int index = 0; index < count; index++) {
                DistinctValue.write(numbers[index], null, 1, times[index], times[index], out);
            }
        });
    }

    @Override
    void save(ByteWriter out) {
        listed.save(out);
        out.writeByte(runs == null ? 0 : 1);
        if (runs != null) {
            runs.save(out);
        }
    }

    @Override
    void load(ByteReader in, Spill spill) {
        listed.load(in, false, spill);
        if (in.readByte() == 1) {
            runs(spill).load(in);
        }
    }
}
