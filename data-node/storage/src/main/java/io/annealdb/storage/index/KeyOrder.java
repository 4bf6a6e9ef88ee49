package io.annealdb.storage.index;

import io.annealdb.points.KeySort;
import io.annealdb.points.SeriesKey;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.roaringbitmap.IntConsumer;
import org.roaringbitmap.RoaringBitmap;

/**
 * The order of the keys in a {@link KeyTable}. Queries of many series keep it up to date, so each
 * key is sorted once, not once a query. For any thread.
 */
final class KeyOrder {
    /** Sorting a key costs about as much as passing over so many that are in order. */
    private static final int PASSED_A_KEY = 256;

    /** For each series that a caller wants, it sorts at most so many for those who come later. */
    private static final int SORTED_A_KEY = 16;

    /** Numbers of the table's first series, in the order of their keys; replaced, never changed. */
    private volatile int[] order = {};

    private record Numbered(byte[] key, int number) {}

    /**
     * @param some all of them among these keys
     */
    int[] of(KeysInMemory keys, RoaringBitmap some) {
        long count = some.getLongCardinality();
        if (count * PASSED_A_KEY < keys.size()
                || count * SORTED_A_KEY < keys.size() - order.length
                || count < 2) {
            return sorted(some.toArray(), keys::key);
        }
        int first = keys.first();
        BitSet wanted = new BitSet(keys.size());
        some.forEach((IntConsumer) number -> wanted.set(number - first));
        int[] found = new int[(int) count];
        int next = 0;
        for (int number : covering(keys)) {
            if (wanted.get(number - first)) {
                found[next++] = number;
            }
        }
        return found;
    }

    /** It may have later series too. */
    private synchronized int[] covering(KeysInMemory keys) {
        if (order.length < keys.size()) {
            int[] added =
                    IntStream.range(keys.first() + order.length, keys.first() + keys.size())
                            .toArray();
            order = merged(order, sorted(added, keys::key), keys::key);
        }
        return order;
    }

    /** In place. */
    private static int[] sorted(int[] numbers, IntFunction<SeriesKey> keys) {
        if (numbers.length > 1) {
            Numbered[] sorted = new Numbered[numbers.length];
            Arrays.setAll(sorted, at -> new Numbered(keys.apply(numbers[at]).bytes(), numbers[at]));
            KeySort.sort(sorted, Numbered::key);
            Arrays.setAll(numbers, at -> sorted[at].number());
        }
        return numbers;
    }

    /** Of two lists in order; few series go into a long list with few comparisons. */
    static int[] merged(int[] one, int[] other, IntFunction<SeriesKey> keys) {
        if (one.length < other.length) {
            return merged(other, one, keys);
        }
        if (other.length == 0) {
            return one;
        }
        int[] all = new int[one.length + other.length];
        int from = 0;
        for (int at = 0; at < other.length; at++) {
            int to = firstAbove(keys.apply(other[at]), one, from, keys);
            System.arraycopy(one, from, all, from + at, to - from);
            all[to + at] = other[at];
            from = to;
        }
        System.arraycopy(one, from, all, from + other.length, one.length - from);
        return all;
    }

    /** An exponential search from an index on. */
    private static int firstAbove(
            SeriesKey key, int[] list, int from, IntFunction<SeriesKey> keys) {
        int low = from;
        int high = list.length;
        for (int reach = 0; low < high; reach = Math.min(2 * reach + 1, list.length)) {
            int probe = low + Math.min(reach, (high - low) / 2);
            if (keys.apply(list[probe]).compareTo(key) < 0) {
                low = probe + 1;
            } else {
                high = probe;
            }
        }
        return low;
    }
}
