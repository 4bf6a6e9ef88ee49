package io.annealdb.query.partial;

import com.google.common.collect.AbstractIterator;
import com.google.common.math.IntMath;
import com.google.common.primitives.Longs;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.query.Spill;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;

/**
 * Finds the distinct numbers among many, each with the sum or the least of its payloads, by hybrid
 * hash aggregation: a table that fits into the processor's cache takes the first distinct numbers,
 * the others are partitioned by their hash, and each partition passes through the table the same
 * way afterwards. For one use by one thread.
 */
final class NumberTally {
    private static final int ENTRIES_MAX = 1 << 15;
    private static final int PLACES_AN_ENTRY = 4;
    private static final int PARTITIONS_MAX = 256;

    /** Where most numbers will miss the table, it stays nearly empty: a miss takes one probe. */
    private static final int SPARSE_SHARE = 16;

    /** The part of what the statement may hold that the partitions of one pass take. */
    private static final int MEMORY_SHARE = 8;

    /** What becomes of the payloads of one number. */
    enum Aggregate {
        SUM,
        MIN
    }

    interface Visitor {
        void accept(long number, long payload);
    }

    private final boolean sums;
    private final Spill spill;
    private final char[] places; // the hash table: 1 + the index of an entry, or 0
    private final long[] numbers;
    private final long[] payloads;
    private final Deque<NumberPartition> waiting = new ArrayDeque<>();
    private NumberPartition[] partitions; // of this pass
    private int pass;
    private int entries;
    private int entriesMax;

    /**
     * @param expected about how often {@link #add} will be called
     * @param spill takes the partitions that memory has no room for
     */
    NumberTally(Aggregate aggregate, long expected, Spill spill) {
        int room = (int) Longs.constrainToRange(expected, 1, ENTRIES_MAX);
        this.sums = aggregate == Aggregate.SUM;
        this.spill = spill;
        this.places = new char[IntMath.ceilingPowerOfTwo(PLACES_AN_ENTRY * room)];
        this.numbers = new long[room];
        this.payloads = new long[room];
        expect(expected);
    }

    private void expect(long count) {
        int room = numbers.length;
        entriesMax = count <= room ? room : Math.max(1, room / SPARSE_SHARE);
        long wanted = 2 + count * 3 / 2 / room; // some get more than their share
        partitions = new NumberPartition[(int) Math.min(wanted, PARTITIONS_MAX)];
    }

    /** A payload of 1 takes no room in a partition. */
    void add(long number, long payload) {
        long hash = ItemHash.mix(number + pass); // unrelated to that of the pass before
        int mask = places.length - 1;
        int place = (int) (hash >>> Long.numberOfLeadingZeros(mask));
        for (; places[place] != 0; place = place + 1 & mask) {
            int entry = places[place] - 1;
            if (numbers[entry] == number) {
                long known = payloads[entry];
                payloads[entry] = sums ? known + payload : Math.min(known, payload);
                return;
            }
        }
        if (entries < entriesMax) {
            numbers[entries] = number;
            payloads[entries++] = payload;
            places[place] = (char) entries;
        } else {
            partition(hash).add(number, payload);
        }
    }

    private NumberPartition partition(long hash) {
        int index = (int) (Integer.toUnsignedLong((int) hash) * partitions.length >>> Integer.SIZE);
        if (partitions[index] == null) {
            long bytesInMemory = spill.bytesInMemory() / MEMORY_SHARE / partitions.length;
            partitions[index] = new NumberPartition(spill, bytesInMemory);
        }
        return partitions[index];
    }

    /** Gives each distinct number once, in no particular order. */
    void forEach(Visitor visitor) {
        do {
            for (int entry = 0; entry < entries; entry++) {
                visitor.accept(numbers[entry], payloads[entry]);
            }
        } while (nextPass());
    }

    /** The same as they are asked for. */
    <T> Iterator<T> iterator(NumberPairs.Mapper<T> mapper) {
        return new AbstractIterator<>() {
            private int next;

            @Override
            protected T computeNext() {
                if (next == entries) {
                    if (!nextPass()) {
                        return endOfData();
                    }
                    next = 0;
                }
                return mapper.map(numbers[next], payloads[next++]);
            }
        };
    }

    /** Fills the table from a partition, the newest first so that few wait; false without any. */
    private boolean nextPass() {
        for (NumberPartition partition : partitions) {
            if (partition != null) {
                waiting.push(partition);
            }
        }
        if (waiting.isEmpty()) {
            return false;
        }
        NumberPartition next = waiting.pop();
        Arrays.fill(places, (char) 0);
        entries = 0;
        pass++;
        expect(next.size());
        next.addTo(this);
        return true;
    }
}
