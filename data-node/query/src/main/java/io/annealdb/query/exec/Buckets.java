package io.annealdb.query.exec;

import io.annealdb.query.plan.Times;
import java.util.Arrays;

/**
 * Numbers the time buckets of all groups of a statement in the order in which they are met: each
 * has a slot. For all groups together, since there may be very many with a bucket or two.
 *
 * <p>The slots of a group are a circular list in order of time. Shards come in any order, but each
 * brings neighbouring buckets, so a short walk finds where one belongs. Where walks get long, a
 * hash table finds slots, and the lists lose their order.
 */
final class Buckets {
    static final int SLOT_BYTES = 2 * Integer.BYTES + Long.BYTES;

    private static final int NONE = -1;

    /** How far a search may walk on average. */
    private static final int STEPS_A_SEARCH = 4;

    private final boolean ascending;
    private int[] groups = new int[8];
    private long[] starts = new long[8];
    private int[] next = new int[8]; // of the same group; after its tail comes its first
    private int size;
    private int[] tails = filled(8); // by group
    private int last = NONE;
    private long stepsLeft;

    /** Whether all lists are in order of time. */
    private boolean inOrder = true;

    private int[] table = filled(16); // slot at each hash place, of those that were entered
    private int entered;

    /**
     * @param ascending the order of time in which the buckets of a series come
     */
    Buckets(boolean ascending) {
        this.ascending = ascending;
    }

    /** How many slots there is room for. */
    int capacity() {
        return starts.length;
    }

    long tableBytes() {
        return (long) Integer.BYTES * table.length;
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

    /** The same of several buckets; fastest if they are in order. */
    void slots(int group, long[] wanted, int count, int[] into) {
        int at = 0;
        while (at < count) {
            int known = size;
            into[at] = slot(group, wanted[at]);
            boolean appended = size > known && inOrder && last == tails[group];
            at =
                    appended
                            ? appendLater(wanted, at + 1, count, into)
                            : follow(wanted, at + 1, count, into);
        }
    }

    /**
     * Goes on after the last slot while the list has those wanted; returns the first that is left.
     */
    private int follow(long[] wanted, int from, int to, int[] into) {
        int adjacent = from == to ? 0 : adjacent(wanted, from, to);
        int slot = last;
        int at = from;
        for (; at < from + adjacent; at++) {
            into[at] = ++slot;
        }
        for (; at < to && starts[next[slot]] == wanted[at]; at++) {
            slot = next[slot];
            into[at] = slot;
        }
        stepsLeft += (long) STEPS_A_SEARCH * (at - from);
        last = slot;
        return at;
    }

    /** How many of those wanted have the slots right after the last one. */
    private int adjacent(long[] wanted, int from, int to) {
        int differs = Arrays.mismatch(wanted, from, to, starts, last + 1, size);
        int end = last + (differs < 0 ? to - from : differs);
        int otherGroup = Arrays.mismatch(groups, last, end, groups, last + 1, end + 1);
        return otherGroup < 0 ? end - last : otherGroup;
    }

    /**
     * Extends the list whose tail is the last slot while time goes on; returns the first that is
     * left.
     */
    private int appendLater(long[] wanted, int from, int to, int[] into) {
        reserve(size + to - from);
        int group = groups[last];
        int first = next[last];
        int at = from;
        for (; at < to && isAfter(wanted[at], wanted[at - 1]); at++) {
            next[size - 1] = size;
            groups[size] = group;
            starts[size] = wanted[at];
            into[at] = size++;
        }
        stepsLeft += (long) STEPS_A_SEARCH * (at - from);
        last = size - 1;
        next[last] = first;
        tails[group] = last;
        return at;
    }

    /** Makes room for so many slots in all. */
    void reserve(int slots) {
        if (slots > starts.length) {
            int capacity = Math.max(slots, 2 * starts.length);
            groups = Arrays.copyOf(groups, capacity);
            starts = Arrays.copyOf(starts, capacity);
            next = Arrays.copyOf(next, capacity);
        }
    }

    private int find(int group, long start) {
        stepsLeft += STEPS_A_SEARCH;
        int tail = tail(group);
        if (tail == NONE || inOrder && isAfter(start, starts[tail])) {
            return append(group, start);
        }
        if (starts[tail] == start) {
            return tail;
        }
        int before = groups[last] == group && isAfter(start, starts[last]) ? last : tail;
        while (inOrder && stepsLeft > 0 && isAfter(start, starts[next[before]])) {
            before = next[before];
            stepsLeft--;
        }
        int following = next[before];
        if (starts[following] == start) {
            return following;
        }
        return inOrder && isAfter(starts[following], start)
                ? insert(group, start, before)
                : lookUp(group, start);
    }

    private int lookUp(int group, long start) {
        enterAll();
        int found = table[place(group, start)];
        if (found != NONE) {
            return found;
        }
        inOrder = false;
        return append(group, start);
    }

    private boolean isAfter(long start, long other) {
        return ascending ? start > other : start < other;
    }

    private int append(int group, long start) {
        while (group >= tails.length) {
            int known = tails.length;
            tails = Arrays.copyOf(tails, known * 2);
            Arrays.fill(tails, known, tails.length, NONE);
        }
        tails[group] = insert(group, start, tails[group]);
        return tails[group];
    }

    /**
     * @param before the slot that the new one follows; {@link #NONE} if the group has none
     */
    private int insert(int group, long start, int before) {
        reserve(size + 1);
        groups[size] = group;
        starts[size] = start;
        if (before == NONE) {
            next[size] = size;
        } else {
            next[size] = next[before];
            next[before] = size;
        }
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

    /** An unbounded range begins in 1970, to the eye. */
    long shownStart(int slot) {
        return starts[slot] == Times.MIN ? 0 : starts[slot];
    }

    /** Whether a group has a slot. */
    boolean any(int group) {
        return tail(group) != NONE;
    }

    private int tail(int group) {
        return group < tails.length ? tails[group] : NONE;
    }

    /** The slots of a group, in any order. */
    int[] of(int group) {
        int tail = tail(group);
        if (tail == NONE) {
            return new int[0];
        }
        int count = 1;
        for (int slot = next[tail]; slot != tail; slot = next[slot]) {
            count++;
        }
        int[] slots = new int[count];
        for (int i = 0, slot = next[tail]; i < count; i++, slot = next[slot]) {
            slots[i] = slot;
        }
        return slots;
    }

    /** The slots of a group in the statement's order of time. */
    int[] inOrder(int group) {
        int[] slots = of(group);
        if (inOrder || slots.length < 2) {
            return slots;
        }
        long[] sorted = new long[slots.length];
        Arrays.setAll(sorted, i -> starts[slots[i]]);
        Arrays.sort(sorted);
        enterAll();
        for (int i = 0; i < slots.length; i++) {
            slots[ascending ? i : slots.length - 1 - i] = table[place(group, sorted[i])];
        }
        return slots;
    }
}
