package io.annealdb.query.partial;

import java.util.Arrays;

/**
 * The greatest keys of some buckets, by slot, and a count of the others. Most rows of a scan cost
 * one comparison here, and touch no object of their bucket. For one thread.
 *
 * <p>Keys from a bucket's floor on are listed. When the list is a quarter to a half longer than is
 * wanted, its least keys are dropped and the floor rises: so no dropped key is above the floor.
 */
final class KeyTails {
    /** In the arrays, and the head of its list. */
    private static final int SLOT_BYTES = 56;

    private static final int FIRST_KEYS = 8;

    /** A percentile's place is rounded. */
    private static final int EXTRA_KEYS = 2;

    private static final long[] NONE = {};

    private final boolean floats;
    private long[] floors = NONE;
    private long[] counts = NONE; // of all keys
    private long[][] lists = {};
    private int[] sizes = {};
    private double[] shares = {};
    private long[] expected = NONE;
    private int[] passed = {}; // rows of the last run
    private int slots;
    private long listBytes;

    KeyTails(boolean floats) {
        this.floats = floats;
    }

    /** One more than the greatest that is in use. */
    int slots() {
        return slots;
    }

    long heapBytes() {
        return (long) SLOT_BYTES * floors.length + listBytes;
    }

    /**
     * Before a bucket's first key.
     *
     * @param share of its keys that are wanted
     * @param keys how many it will have, about
     */
    void begin(int slot, double share, long keys) {
        if (slot >= floors.length) {
            grow(Math.max(slot + 1, floors.length * 3 / 2));
        }
        slots = Math.max(slots, slot + 1);
        shares[slot] = Math.max(shares[slot], share);
        expected[slot] = Math.max(expected[slot], keys);
    }

    private void grow(int capacity) {
        int before = floors.length;
        floors = Arrays.copyOf(floors, capacity);
        counts = Arrays.copyOf(counts, capacity);
        lists = Arrays.copyOf(lists, capacity);
        sizes = Arrays.copyOf(sizes, capacity);
        shares = Arrays.copyOf(shares, capacity);
        expected = Arrays.copyOf(expected, capacity);
        Arrays.fill(floors, before, capacity, Long.MIN_VALUE);
        Arrays.fill(lists, before, capacity, NONE);
    }

    /** Takes in some rows of one bucket that was begun, as a column has them. */
    void add(int slot, long[] bits, int from, int to) {
        counts[slot] += to - from;
        for (int row = from; row < to; row++) {
            offer(slot, Values.ordered(floats, bits[row]));
        }
    }

    /**
     * The same of rows in many buckets.
     *
     * @param byRow their slots
     */
    void add(int[] byRow, long[] bits, int rows) {
        if (passed.length < rows) {
            passed = new int[rows];
        }
        int count = 0;
        for (int row = 0; row < rows; row++) {
            int slot = byRow[row];
            counts[slot]++;
            passed[count] = row;
            count += 1 - Selection.oneIfLess(Values.ordered(floats, bits[row]), floors[slot]);
        }
        for (int at = 0; at < count; at++) {
            list(byRow[passed[at]], Values.ordered(floats, bits[passed[at]]));
        }
    }

    /** Takes in a bucket that was begun in others. */
    void addAll(int slot, KeyTails others, int other) {
        begin(slot, others.shares[other], others.expected[other]);
        counts[slot] += others.counts[other];
        floors[slot] = Math.max(floors[slot], others.floors[other]);
        for (int at = 0; at < others.sizes[other]; at++) {
            offer(slot, others.lists[other][at]);
        }
    }

    private void offer(int slot, long key) {
        if (key >= floors[slot]) {
            list(slot, key);
        }
    }

    private void list(int slot, long key) {
        if (sizes[slot] == lists[slot].length) {
            makeRoom(slot);
        }
        lists[slot][sizes[slot]++] = key;
    }

    private void makeRoom(int slot) {
        int size = sizes[slot];
        long wanted = wanted(slot);
        if (size >= wanted + wanted / 4 + EXTRA_KEYS) {
            trim(slot, (int) wanted);
        } else {
            resize(
                    slot,
                    (int) Math.min(Math.max(FIRST_KEYS, 2L * size), wanted * 3 / 2 + FIRST_KEYS));
        }
    }

    private long wanted(int slot) {
        return EXTRA_KEYS + (long) (shares[slot] * Math.max(expected[slot], counts[slot]));
    }

    private void resize(int slot, int length) {
        listBytes += (long) Long.BYTES * (length - lists[slot].length);
        lists[slot] = Arrays.copyOf(lists[slot], length);
    }

    private void trim(int slot, int wanted) {
        long[] list = lists[slot];
        int first = sizes[slot] - wanted;
        floors[slot] = Math.max(floors[slot], Selection.select(list, sizes[slot], first));
        System.arraycopy(list, first, list, 0, wanted);
        sizes[slot] = wanted;
    }

    /** Gives a bucket what was taken in for it; nothing more may be done with that slot. */
    void moveTo(int slot, BucketKeys bucket) {
        if (sizes[slot] > wanted(slot)) {
            trim(slot, (int) wanted(slot));
        }
        long[] bits = lists[slot];
        for (int at = 0; at < sizes[slot]; at++) {
            bits[at] = Values.ordered(floats, bits[at]);
        }
        bucket.addTail(bits, sizes[slot], floors[slot], counts[slot] - sizes[slot]);
        lists[slot] = NONE;
    }
}
