package io.annealdb.query.exec;

import com.google.common.math.IntMath;
import java.util.Arrays;
import java.util.stream.LongStream;

/** Numbers that are fixed, and looked up without an object for each. Any thread may use it. */
final class LongSet {
    /** So many slots for a number that most lookups of others end at the first. */
    private static final int SLOTS_PER_NUMBER = 8;

    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private final long[] sorted;

    /** Open addressing: one more than an offset in {@link #sorted}, 0 where a slot is free. */
    private final int[] slots;

    private final int shift;

    /**
     * @param numbers one or more
     */
    LongSet(LongStream numbers) {
        sorted = numbers.distinct().sorted().toArray();
        slots = new int[IntMath.ceilingPowerOfTwo(sorted.length * SLOTS_PER_NUMBER)];
        shift = Long.numberOfLeadingZeros(slots.length - 1);
        for (int offset = 0; offset < sorted.length; offset++) {
            slots[slotOf(sorted[offset])] = offset + 1;
        }
    }

    boolean contains(long number) {
        return slots[slotOf(number)] != 0;
    }

    /** Both are included. */
    boolean hasAnyBetween(long min, long max) {
        int found = Arrays.binarySearch(sorted, min);
        int next = found >= 0 ? found : -found - 1;
        return next < sorted.length && sorted[next] <= max;
    }

    /** The slot that has it, or the free one where it belongs. */
    private int slotOf(long number) {
        int slot = (int) ((number ^ number >>> Integer.SIZE) * SPREAD >>> shift);
        while (slots[slot] != 0 && sorted[slots[slot] - 1] != number) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }
}
