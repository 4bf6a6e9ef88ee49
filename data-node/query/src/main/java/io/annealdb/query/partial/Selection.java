package io.annealdb.query.partial;

import java.util.Arrays;

/** Finds the value at a place of the order without sorting all. */
public final class Selection {
    private Selection() {}

    /**
     * @param values are moved: those before the place are not above its value, those after it not
     *     below
     */
    static long select(long[] values, int place) {
        return select(values, values.length, place);
    }

    /** The same among the first so many. */
    static long select(long[] values, int count, int place) {
        return select(values, 0, count, place);
    }

    /**
     * Moves the values of a stretch so that some of its offsets have those that belong there.
     *
     * @param offsets ascending, no two the same
     */
    static void selectAll(long[] values, int from, int to, long[] offsets) {
        selectAll(values, from, to, offsets, 0, offsets.length);
    }

    /** The offset nearest to the middle comes first: it leaves the least for the others. */
    private static void selectAll(
            long[] values, int from, int to, long[] offsets, int first, int end) {
        if (first == end) {
            return;
        }
        int middle = (from + to) >>> 1;
        int next = first;
        while (next + 1 < end && offsets[next + 1] - middle < middle - offsets[next]) {
            next++;
        }
        int offset = (int) offsets[next];
        select(values, from, to, offset);
        selectAll(values, from, offset, offsets, first, next);
        selectAll(values, offset + 1, to, offsets, next + 1, end);
    }

    private static long select(long[] values, int start, int end, int place) {
        int from = start;
        int to = end;
        // Each round halves what is left, or about so; a row of bad pivots costs no more than
        // sorting.
        int rounds = 2 * (Integer.SIZE - Integer.numberOfLeadingZeros(end - start));
        while (to - from > 1) {
            if (rounds-- == 0) {
                Arrays.sort(values, from, to);
                break;
            }
            long pivot = pivot(values, from, to);
            int split = partition(values, from, to, pivot);
            if (split == from) { // the pivot is the least, and may come many times
                split = pivot == Long.MAX_VALUE ? to : partition(values, from, to, pivot + 1);
                if (place < split) {
                    break;
                }
            }
            if (place < split) {
                to = split;
            } else {
                from = split;
            }
        }
        return values[place];
    }

    private static long pivot(long[] values, int from, int to) {
        int quarter = (to - from) / 4;
        long first = values[from + quarter];
        long middle = values[from + (to - from) / 2];
        long last = values[to - 1 - quarter];
        return Math.max(Math.min(first, middle), Math.min(Math.max(first, middle), last));
    }

    /** Moves the values below a bound to the front, and returns where the others begin. */
    private static int partition(long[] values, int from, int to, long bound) {
        int split = from;
        for (int at = from; at < to; at++) {
            long value = values[at];
            values[at] = values[split];
            values[split] = value;
            split += oneIfLess(value, bound);
        }
        return split;
    }

    /** Without a branch: which side of a pivot a value is on cannot be predicted. */
    public static int oneIfLess(long value, long bound) {
        long difference = value - bound;
        return (int) ((difference ^ (value ^ bound) & (difference ^ value)) >>> Long.SIZE - 1);
    }
}
