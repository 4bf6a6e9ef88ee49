package io.annealdb.storage.cache;

import java.util.Arrays;

/**
 * The places of all rows that a series had at one moment, by time and stamp; never changed.
 *
 * @param newest the highest of them
 */
record SortedPlaces(long[] places, long newest) {
    static final SortedPlaces NONE = new SortedPlaces(new long[0], CachedSeries.NO_ROW);

    /** Those below {@code mark} with a time in {@code [from, to]}. */
    long[] between(RowChunks chunks, long mark, long from, long to) {
        int begin = countBefore(chunks, from);
        int end = to == Long.MAX_VALUE ? places.length : countBefore(chunks, to + 1);
        long[] found = new long[Math.max(0, end - begin)];
        int count = 0;
        for (int i = begin; i < end; i++) {
            if (places[i] < mark) {
                found[count++] = places[i];
            }
        }
        return count == found.length ? found : Arrays.copyOf(found, count);
    }

    private int countBefore(RowChunks chunks, long time) {
        int low = 0;
        int high = places.length;
        while (low < high) {
            int middle = low + high >>> 1;
            if (chunks.time(places[middle]) < time) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    long heapBytes() {
        return (long) Long.BYTES * places.length;
    }
}
