package io.annealdb.storage.index;

import io.annealdb.points.KeySort;
import io.annealdb.points.SeriesKey;
import java.util.Arrays;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.roaringbitmap.RoaringBitmap;

/**
 * The order of the keys in a {@link KeyTable}. Queries of many series keep it up to date, so each
 * key is sorted once, not once a query. For any thread.
 */
final class KeyOrder {
    /** Fewer series are sorted by their keys each time. */
    private static final int RANKED_MIN = 16;

    /**
     * Before it sorts all keys that are missing, callers have sorted one in so many by themselves.
     */
    private static final int SORTED_SHARE = 4;

    /** Sorting a key costs about as much as copying so many that are in order. */
    private static final int COPIED_A_KEY = 64;

    /** Ranks of fewer than one in so many series are sorted; others are marked in a bit set. */
    private static final int MARKED_SHARE = 256;

    private final AtomicLong sortedAlone = new AtomicLong();
    private volatile Order order = new Order(new int[0], new int[0]);

    /**
     * Of the table's first series; never changed.
     *
     * @param numbers in the order of their keys
     * @param ranks the index of each among these, in the order of arrival
     */
    private record Order(int[] numbers, int[] ranks) {}

    private record Numbered(byte[] key, int number) {}

    /**
     * @param some all of them among these keys
     */
    int[] of(KeysInMemory keys, RoaringBitmap some) {
        int count = some.getCardinality();
        Order known = order;
        int first = keys.first();
        if (count < RANKED_MIN) {
            return sorted(some.toArray(), keys::key);
        }
        if (some.last() - first < known.ranks.length) {
            return byRanks(known, first, some);
        }
        return sortedAlone.addAndGet(count) * SORTED_SHARE
                        < keys.size() - known.ranks.length + keys.size() / COPIED_A_KEY
                ? sorted(some.toArray(), keys::key)
                : byRanks(covering(keys), first, some);
    }

    private static int[] byRanks(Order order, int first, RoaringBitmap some) {
        int[] found = some.toArray();
        if (found.length < order.ranks.length / MARKED_SHARE) {
            Arrays.setAll(found, at -> order.ranks[found[at] - first]);
            Arrays.sort(found);
            Arrays.setAll(found, at -> order.numbers[found[at]]);
            return found;
        }
        BitSet ranks = new BitSet(order.ranks.length);
        for (int number : found) {
            ranks.set(order.ranks[number - first]);
        }

        for (int at = 0, rank = -1; at < found.length; at++) {
            rank = ranks.nextSetBit(rank + 1);
            found[at] = order.numbers[rank];
        }
        return found;
    }

    /** It may have later series too. */
    private synchronized Order covering(KeysInMemory keys) {
        int first = keys.first();
        if (order.ranks.length < keys.size()) {
            int[] added =
                    IntStream.range(first + order.ranks.length, first + keys.size()).toArray();
            int[] numbers = merged(order.numbers, sorted(added, keys::key), keys::key);
            int[] ranks = new int[numbers.length];
            for (int rank = 0; rank < numbers.length; rank++) {
                ranks[numbers[rank] - first] = rank;
            }
            order = new Order(numbers, ranks);
            sortedAlone.set(0);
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
