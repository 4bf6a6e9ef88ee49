package io.annealdb.query.partial;

import java.util.Arrays;

/** Finds the value at a place of the order without sorting all. */
public final class Selection {
    /** So near to an end of a stretch, a pass for each value up to the place costs least. */
    private static final int END_PLACES = 3;

    /** Among fewer values, more candidates for a pivot cost more than they save. */
    private static final int AIMED_VALUES_MIN = 32;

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
     * Moves the values of a stretch so that some of its places have those that belong there.
     *
     * @param places counted from its beginning; ascending, no two the same
     */
    static void selectAll(long[] values, int from, int to, long[] places) {
        selectAll(values, from, to, from, places, 0, places.length);
    }

    /** The place nearest to the middle comes first: it leaves the least for the others. */
    private static void selectAll(
            long[] values, int from, int to, int origin, long[] places, int first, int end) {
        if (first == end) {
            return;
        }
        int middle = ((from + to) >>> 1) - origin;
        int next = first;
        while (next + 1 < end && places[next + 1] - middle < middle - places[next]) {
            next++;
        }
        int offset = origin + (int) places[next];
        select(values, from, to, offset);
        selectAll(values, from, offset, origin, places, first, next);
        selectAll(values, offset + 1, to, origin, places, next + 1, end);
    }

    private static long select(long[] values, int start, int end, int place) {
        int from = start;
        int to = end;
        // Each round halves what is left, or about so; a row of bad pivots costs no more than
        // sorting.
        int rounds = 2 * (Integer.SIZE - Integer.numberOfLeadingZeros(end - start));
        while (to - from > 1) {
            if (Math.min(place - from, to - 1 - place) < END_PLACES) {
                sortUpToPlace(values, from, to, place);
                break;
            }
            if (rounds-- == 0) {
                Arrays.sort(values, from, to);
                break;
            }
            long pivot = pivot(values, from, to, place);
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

    /** Sorts the values from the nearer end of a stretch up to a place, without a branch. */
    private static void sortUpToPlace(long[] values, int from, int to, int place) {
        if (to - 1 - place <= place - from) {
            for (int end = to; end > place; end--) {
                moveGreatestToEnd(values, from, end);
            }
        } else {
            for (int start = from; start <= place; start++) {
                moveLeastToStart(values, start, to);
            }
        }
    }

    private static void moveGreatestToEnd(long[] values, int from, int to) {
        long greatest = values[from];
        for (int at = from + 1; at < to; at++) {
            long swap = swapIfLess(greatest, values[at]);
            values[at - 1] = values[at] ^ swap;
            greatest ^= swap;
        }
        values[to - 1] = greatest;
    }

    private static void moveLeastToStart(long[] values, int from, int to) {
        long least = values[to - 1];
        for (int at = to - 2; at >= from; at--) {
            long swap = swapIfLess(values[at], least);
            values[at + 1] = values[at] ^ swap;
            least ^= swap;
        }
        values[from] = least;
    }

    /** What turns each into the other by an exclusive or, if the first is less; else 0. */
    private static long swapIfLess(long one, long other) {
        return (one ^ other) & -(long) oneIfLess(one, other);
    }

    private static long min(long one, long other) {
        return other ^ swapIfLess(one, other);
    }

    private static long max(long one, long other) {
        return one ^ swapIfLess(one, other);
    }

    /** The median of three; for a place in an outer eighth, the least or the greatest of five. */
    private static long pivot(long[] values, int from, int to, int place) {
        int count = to - from;
        long first = values[from + count / 4];
        long middle = values[from + count / 2];
        long last = values[to - 1 - count / 4];
        if (count < AIMED_VALUES_MIN || Math.min(place - from, to - 1 - place) >= count / 8) {
            return max(min(first, middle), min(max(first, middle), last));
        }
        long early = values[from + count / 16];
        long late = values[to - 1 - count / 16];
        return place - from < count / 2
                ? min(min(min(first, middle), last), min(early, late))
                : max(max(max(first, middle), last), max(early, late));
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
