package io.annealdb.query.partial;

import com.google.common.math.IntMath;
import com.google.common.primitives.Longs;
import io.annealdb.query.Spill;
import java.util.Arrays;

/**
 * Counts how often each number occurs, by hybrid hash aggregation: a table that fits into the
 * processor's cache takes the first distinct numbers, the others are partitioned by their hash, and
 * each partition is counted the same way afterwards. For one use by one thread.
 */
final class NumberTally {
    private static final int ENTRIES_MAX = 1 << 15;
    private static final int PLACES_AN_ENTRY = 4;
    private static final int PARTITIONS_MAX = 256;

    /** Where most numbers will miss the table, it stays nearly empty: a miss takes one probe. */
    private static final int SPARSE_SHARE = 16;

    /** The part of what the statement may hold that the partitions of one level take. */
    private static final int MEMORY_SHARE = 8;

    private static final long SPREAD = 0x9E3779B97F4A7C15L;
    private static final long SCRAMBLE = 0xC2B2AE3D27D4EB4FL;

    /** Takes numbers with how often they occur. */
    interface Visitor {
        void accept(long number, long count);
    }

    private final Spill spill;
    private final int level;

    /** The hash table: 1 + the index of an entry, or 0. All levels use the same arrays in turn. */
    private final char[] places;

    private final long[] numbers;
    private final long[] counts;
    private final int entriesMax;
    private final NumberPartition[] partitions;
    private final long bytesInMemory; // of each partition
    private int entries;

    /**
     * @param expected about how often {@link #add} will be called
     * @param spill takes the partitions that memory has no room for
     */
    static NumberTally of(long expected, Spill spill) {
        int entries = (int) Longs.constrainToRange(expected, 1, ENTRIES_MAX);
        char[] places = new char[IntMath.ceilingPowerOfTwo(PLACES_AN_ENTRY * entries)];
        return new NumberTally(expected, spill, 0, places, new long[entries], new long[entries]);
    }

    private NumberTally(
            long expected, Spill spill, int level, char[] places, long[] numbers, long[] counts) {
        this.spill = spill;
        this.level = level;
        this.places = places;
        this.numbers = numbers;
        this.counts = counts;
        int room = numbers.length;
        this.entriesMax = expected <= room ? room : Math.max(1, room / SPARSE_SHARE);
        long wanted = 2 + expected * 3 / 2 / room; // some get more than their share
        this.partitions = new NumberPartition[(int) Math.min(wanted, PARTITIONS_MAX)];
        this.bytesInMemory = spill.bytesInMemory() / MEMORY_SHARE / partitions.length;
    }

    /** Adds the first so many, each once. */
    void addAll(long[] some, int count) {
        for (int index = 0; index < count; index++) {
            add(some[index], 1);
        }
    }

    void add(long number, long count) {
        long hash = hash(number, level);
        int mask = places.length - 1;
        int place = (int) (hash >>> Long.numberOfLeadingZeros(mask));
        for (; places[place] != 0; place = place + 1 & mask) {
            if (numbers[places[place] - 1] == number) {
                counts[places[place] - 1] += count;
                return;
            }
        }
        if (entries < entriesMax) {
            numbers[entries] = number;
            counts[entries++] = count;
            places[place] = (char) entries;
        } else {
            partition(hash).add(number, count);
        }
    }

    /** All bits of it depend on all of the number; hashes of different seeds are unrelated. */
    static long hash(long number, int seed) {
        long mixed = (number ^ number >>> Integer.SIZE) * SPREAD + seed;
        mixed = (mixed ^ mixed >>> Integer.SIZE) * SCRAMBLE;
        return mixed ^ mixed >>> Integer.SIZE;
    }

    private NumberPartition partition(long hash) {
        int index = (int) (Integer.toUnsignedLong((int) hash) * partitions.length >>> Integer.SIZE);
        if (partitions[index] == null) {
            partitions[index] = new NumberPartition(spill, bytesInMemory);
        }
        return partitions[index];
    }

    /** Gives each distinct number once, in no particular order. */
    void finish(Visitor visitor) {
        for (int entry = 0; entry < entries; entry++) {
            visitor.accept(numbers[entry], counts[entry]);
        }
        for (int index = 0; index < partitions.length; index++) {
            if (partitions[index] != null) {
                Arrays.fill(places, (char) 0);
                long size = partitions[index].size();
                NumberTally part = new NumberTally(size, spill, level + 1, places, numbers, counts);
                partitions[index].addTo(part);
                partitions[index] = null;
                part.finish(visitor);
            }
        }
    }
}
