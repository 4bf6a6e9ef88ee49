package io.annealdb.query.exec;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Numbers the time buckets of all groups of a statement in the order in which they are met: each
 * has a slot. For all groups together, since there may be very many with a bucket or two.
 */
final class Buckets {
    private static final int NONE = -1;

    private final boolean ascending;
    private int[] groups = new int[8];
    private long[] starts = new long[8];
    private int[] before = new int[8]; // the slot of the same group that was met before
    private int size;
    private int[] newest = filled(8); // slot, by group
    private int last = NONE;

    /** Whether no group has gone back in time, so that its newest slot is its last one. */
    private boolean inOrder = true;

    private int[] table = filled(16); // slot at each hash place, of those that were entered
    private int entered;

    /**
     * @param ascending the order of time in which the buckets of a series come
     */
    Buckets(boolean ascending) {
        this.ascending = ascending;
    }

    /** How many slots there are. */
    int size() {
        return size;
    }

    /** The slot of the bucket of a group that starts at a time, a new one if it is new. */
    int slot(int group, long start) {
        if (last == NONE || starts[last] != start || groups[last] != group) {
            last = find(group, start);
        }
        return last;
    }

    private int find(int group, long start) {
        int known = group < newest.length ? newest[group] : NONE;
        if (known == NONE || inOrder && isBehind(start, starts[known])) {
            return add(group, start);
        }
        if (starts[known] == start) {
            return known;
        }
        int following = last + 1; // where a series goes through the buckets of one before it
        if (following < size && starts[following] == start && groups[following] == group) {
            return following;
        }
        enterAll();
        int found = table[place(group, start)];
        if (found != NONE) {
            return found;
        }
        inOrder = false;
        return add(group, start);
    }

    private boolean isBehind(long start, long other) {
        return ascending ? start > other : start < other;
    }

    private int add(int group, long start) {
        if (size == starts.length) {
            groups = Arrays.copyOf(groups, size * 2);
            starts = Arrays.copyOf(starts, size * 2);
            before = Arrays.copyOf(before, size * 2);
        }
        while (group >= newest.length) {
            int known = newest.length;
            newest = Arrays.copyOf(newest, known * 2);
            Arrays.fill(newest, known, newest.length, NONE);
        }
        groups[size] = group;
        starts[size] = start;
        before[size] = newest[group];
        newest[group] = size;
        return size++;
    }

    /** Brings the table up to date: most statements never look into it. */
    private void enterAll() {
        if (size * 2 > table.length) {
            table = filled(Integer.highestOneBit(size) * 4);
            entered = 0;
        }
        for (; entered < size; entered++) {
            table[place(groups[entered], starts[entered])] = entered;
        }
    }

    private int place(int group, long start) {
        long mixed = (start ^ group * 0xC2B2AE3D27D4EB4FL) * 0x9E3779B97F4A7C15L;
        int mask = table.length - 1;
        int place = (int) (mixed >>> 32) & mask;
        while (table[place] != NONE
                && (starts[table[place]] != start || groups[table[place]] != group)) {
            place = place + 1 & mask;
        }
        return place;
    }

    private static int[] filled(int length) {
        int[] out = new int[length];
        Arrays.fill(out, NONE);
        return out;
    }

    long start(int slot) {
        return starts[slot];
    }

    /** Whether a group has a slot. */
    boolean any(int group) {
        return newest(group) != NONE;
    }

    /** How many slots a group has. */
    private int count(int group) {
        int count = 0;
        for (int slot = newest(group); slot != NONE; slot = before[slot]) {
            count++;
        }
        return count;
    }

    private int newest(int group) {
        return group < newest.length ? newest[group] : NONE;
    }

    /** The slots of a group, in the order in which they were met. */
    int[] of(int group) {
        int count = count(group);
        int[] slots = new int[count];
        for (int slot = newest(group); slot != NONE; slot = before[slot]) {
            slots[--count] = slot;
        }
        return slots;
    }

    /** The slots of a group in the statement's order of time. */
    int[] inOrder(int group) {
        int[] slots = of(group);
        return inOrder
                ? slots
                : IntStream.of(slots)
                        .boxed()
                        .sorted((a, b) -> Long.compare(starts[a], starts[b]) * (ascending ? 1 : -1))
                        .mapToInt(Integer::intValue)
                        .toArray();
    }
}
