package io.annealdb.storage.cache;

/**
 * Sorts places of rows by time, then stamp; stable, without objects. Rows come as a few ascending
 * stretches, of writers that overtook each other by a batch: each stretch is merged into the end of
 * what is sorted before it. Where that would move rows again and again, a merge sort bottom up does
 * the rest.
 */
final class PlaceSort {
    /** How often a row may be moved, on average, before stretches are given up. */
    private static final int MOVES_MAX = 6;

    private final RowChunks chunks;
    private long[] places;
    private long[] times;

    private PlaceSort(RowChunks chunks, long[] places, long[] times) {
        this.chunks = chunks;
        this.places = places;
        this.times = times;
    }

    /** Sorts both from {@code first} on; the times are those of the places. */
    static void byTimeAndStamp(RowChunks chunks, long[] places, long[] times, int first) {
        PlaceSort sort = new PlaceSort(chunks, places, times);
        if (!sort.mergeStretches(first)) {
            sort.mergeBottomUp(first);
            System.arraycopy(sort.places, first, places, first, places.length - first);
            System.arraycopy(sort.times, first, times, first, places.length - first);
        }
    }

    /** False if too much would have to be moved; what is done by then counts. */
    private boolean mergeStretches(int first) {
        long movable = (long) MOVES_MAX * (times.length - first);
        int sorted = stretchEnd(first);
        while (sorted < times.length) {
            int end = stretchEnd(sorted);
            int from = firstAbove(first, sorted);
            movable -= end - from;
            if (movable < 0) {
                return false;
            }
            mergeIn(from, sorted, end);
            sorted = end;
        }
        return true;
    }

    /** After the ascending stretch that begins here. */
    private int stretchEnd(int from) {
        int at = from + 1;
        while (at < times.length && compare(at - 1, at) <= 0) {
            at++;
        }
        return Math.min(at, times.length);
    }

    /** The first row of those before {@code row}, which are sorted, that belongs after it. */
    private int firstAbove(int first, int row) {
        int low = first;
        int high = row;
        while (low < high) {
            int middle = low + high >>> 1;
            if (compare(middle, row) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Merges {@code [from, middle)} with {@code [middle, end)}, both sorted. */
    private void mergeIn(int from, int middle, int end) {
        int count = middle - from;
        PlaceSort left = new PlaceSort(chunks, new long[count], new long[count]);
        System.arraycopy(places, from, left.places, 0, count);
        System.arraycopy(times, from, left.times, 0, count);
        int at = from;
        int taken = 0;
        int right = middle;
        while (taken < count) {
            if (right == end || left.compareTo(taken, this, right) <= 0) {
                places[at] = left.places[taken];
                times[at++] = left.times[taken++];
            } else {
                places[at] = places[right];
                times[at++] = times[right++];
            }
        }
    }

    private void mergeBottomUp(int first) {
        int count = times.length;
        PlaceSort to = new PlaceSort(chunks, new long[count], new long[count]);
        for (int width = 1; width < count - first; width *= 2) {
            for (int low = first; low < count; low += 2 * width) {
                int middle = Math.min(count, low + width);
                merge(to, low, middle, Math.min(count, low + 2 * width));
            }
            long[] keptPlaces = places;
            long[] keptTimes = times;
            places = to.places;
            times = to.times;
            to.places = keptPlaces;
            to.times = keptTimes;
        }
    }

    private void merge(PlaceSort to, int low, int middle, int high) {
        int left = low;
        int right = middle;
        for (int at = low; at < high; at++) {
            boolean takeLeft = right == high || left < middle && compare(left, right) <= 0;
            int from = takeLeft ? left++ : right++;
            to.places[at] = places[from];
            to.times[at] = times[from];
        }
    }

    private int compare(int a, int b) {
        return compareTo(a, this, b);
    }

    private int compareTo(int mine, PlaceSort other, int theirs) {
        int byTime = Long.compare(times[mine], other.times[theirs]);
        return byTime != 0 ? byTime : byStamp(places[mine], other.places[theirs]);
    }

    private int byStamp(long a, long b) {
        return chunks.stamps()
                .compare(chunks.stampNumber(a), chunks.stamps(), chunks.stampNumber(b));
    }
}
