package io.annealdb.points;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Sorts many things by the bytes of their keys, unsigned. Keys of series are long, begin alike, and
 * lie all over the heap: compared in pairs, each would be fetched dozens of times. Here a group of
 * keys is gone through once for where they begin to differ, the few bytes from there on are sorted
 * as numbers, and keys that agree in these as well are a group again.
 */
public final class KeySort<T> {
    /** Smaller groups are compared in pairs. */
    private static final int GROUP_MIN = 16;

    /** As are those that agree in more bytes, so that nobody's keys lead into the depths. */
    private static final int SHARED_MAX = 1024;

    /** Of a number: so many bytes of a key, and behind them its place in the group. */
    private static final int HEAD_BYTES = 5;

    /** Fewer numbers are not worth the counters of a radix sort. */
    private static final int RADIX_MIN = 64;

    private static final int PLACE_BITS = Long.SIZE - HEAD_BYTES * Byte.SIZE;
    private static final int DIGITS = 1 << Byte.SIZE;
    private static final int GROUP_MAX = 1 << PLACE_BITS;

    private final T[] items;
    private final byte[][] keys; // of the items, so that they are a step nearer
    private final Comparator<T> byKey;

    private KeySort(T[] items, Function<? super T, byte[]> keyOf) {
        this.items = items;
        this.keys = new byte[items.length][];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = keyOf.apply(items[i]);
        }
        this.byKey = (a, b) -> Arrays.compareUnsigned(keyOf.apply(a), keyOf.apply(b));
    }

    public static <T> void sort(T[] items, Function<? super T, byte[]> keyOf) {
        new KeySort<>(items, keyOf).sort(0, items.length, 0);
    }

    /** The same things in order, in another list. */
    @SuppressWarnings("unchecked") // nobody else sees the array
    public static <T> List<T> sorted(List<T> items, Function<? super T, byte[]> keyOf) {
        T[] sorted = (T[]) items.toArray();
        sort(sorted, keyOf);
        return Arrays.asList(sorted);
    }

    /**
     * @param shared in how many bytes the group is known to agree
     */
    private void sort(int from, int to, int shared) {
        int size = to - from;
        int differ =
                size < GROUP_MIN || size > GROUP_MAX || shared > SHARED_MAX
                        ? -1
                        : firstDifference(from, to, shared);
        if (differ < 0) {
            Arrays.sort(items, from, to, byKey);
            return;
        }
        long[] heads = new long[size];
        for (int i = 0; i < size; i++) {
            heads[i] = head(keys[from + i], differ) | i;
        }
        heads = size < RADIX_MIN ? insertionSorted(heads) : radixSorted(heads);
        arrange(heads, from, to);
        for (int begin = 0, end; begin < size; begin = end) {
            end = begin + 1;
            while (end < size && heads[end] >> PLACE_BITS == heads[begin] >> PLACE_BITS) {
                end++;
            }
            if (end - begin > 1) {
                sort(from + begin, from + end, differ + HEAD_BYTES);
            }
        }
    }

    private static long[] insertionSorted(long[] heads) {
        for (int i = 1; i < heads.length; i++) {
            long head = heads[i];
            int at = i;
            for (; at > 0 && heads[at - 1] > head; at--) {
                heads[at] = heads[at - 1];
            }
            heads[at] = head;
        }
        return heads;
    }

    private static long[] radixSorted(long[] heads) {
        long[] from = heads;
        long[] to = new long[heads.length];
        int[] starts = new int[DIGITS + 1];
        for (int shift = PLACE_BITS; shift < Long.SIZE; shift += Byte.SIZE) {
            countDigits(from, shift, starts);
            distribute(from, shift, starts, to);
            long[] sorted = to;
            to = from;
            from = sorted;
        }
        return from;
    }

    private static void countDigits(long[] heads, int shift, int[] starts) {
        Arrays.fill(starts, 0);
        for (long head : heads) {
            starts[digit(head, shift) + 1]++;
        }
        for (int digit = 0; digit < DIGITS; digit++) {
            starts[digit + 1] += starts[digit];
        }
    }

    private static void distribute(long[] heads, int shift, int[] starts, long[] into) {
        for (long head : heads) {
            into[starts[digit(head, shift)]++] = head;
        }
    }

    private static int digit(long head, int shift) {
        return (int) ((head ^ Long.MIN_VALUE) >>> shift) & DIGITS - 1;
    }

    private void arrange(long[] heads, int from, int to) {
        T[] itemsBefore = Arrays.copyOfRange(items, from, to);
        byte[][] keysBefore = Arrays.copyOfRange(keys, from, to);
        for (int i = 0; i < heads.length; i++) {
            int place = (int) heads[i] & GROUP_MAX - 1;
            items[from + i] = itemsBefore[place];
            keys[from + i] = keysBefore[place];
        }
    }

    /** The first byte in which not all agree; -1 if a key ends before {@code shared}. */
    private int firstDifference(int from, int to, int shared) {
        byte[] first = keys[from];
        int differ = first.length;
        for (int i = from; i < to; i++) {
            byte[] key = keys[i];
            if (key.length < shared) {
                return -1;
            }
            int end = Math.min(key.length, differ);
            int at = Arrays.mismatch(first, shared, differ, key, shared, end);
            differ = at < 0 ? differ : shared + at;
        }
        return differ;
    }

    /** Bytes of a key as the upper bits of a number that sorts as they do. */
    private static long head(byte[] key, int at) {
        long head = 0;
        for (int i = at; i < at + HEAD_BYTES; i++) {
            head = head << Byte.SIZE | (i < key.length ? key[i] & 0xFF : 0);
        }
        return head << PLACE_BITS ^ Long.MIN_VALUE;
    }
}
