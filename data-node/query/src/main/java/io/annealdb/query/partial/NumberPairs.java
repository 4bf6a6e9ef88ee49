package io.annealdb.query.partial;

import com.google.common.collect.AbstractIterator;
import java.util.Iterator;

/** Numbers with a payload each, to be sorted by a radix sort. For one use. */
final class NumberPairs {
    /** A pair, and its copy during the sort. */
    static final int PAIR_BYTES = 4 * Long.BYTES;

    private static final int DIGITS = 1 << Byte.SIZE;

    private long[] numbers;
    private long[] payloads;
    private int size;
    private long differingBits;

    interface Mapper<T> {
        T map(long number, long payload);
    }

    NumberPairs(int capacity) {
        numbers = new long[capacity];
        payloads = new long[capacity];
    }

    boolean isFull() {
        return size == numbers.length;
    }

    void add(long number, long payload) {
        numbers[size] = number;
        payloads[size++] = payload;
        differingBits |= number ^ numbers[0];
    }

    /** By their numbers, signed. */
    <T> Iterator<T> sorted(Mapper<T> mapper) {
        NumberPairs spare = new NumberPairs(size);
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            if ((differingBits >>> shift & DIGITS - 1) != 0) {
                distribute(shift, spare);
                swapArrays(spare);
            }
        }
        return new AbstractIterator<>() {
            private int next;

            @Override
            protected T computeNext() {
                return next == size ? endOfData() : mapper.map(numbers[next], payloads[next++]);
            }
        };
    }

    private void distribute(int shift, NumberPairs into) {
        int[] starts = new int[DIGITS + 1];
        for (int index = 0; index < size; index++) {
            starts[digit(numbers[index], shift) + 1]++;
        }
        for (int digit = 0; digit < DIGITS; digit++) {
            starts[digit + 1] += starts[digit];
        }
        for (int index = 0; index < size; index++) {
            int target = starts[digit(numbers[index], shift)]++;
            into.numbers[target] = numbers[index];
            into.payloads[target] = payloads[index];
        }
    }

    private static int digit(long number, int shift) {
        return (int) ((number ^ Long.MIN_VALUE) >>> shift) & DIGITS - 1;
    }

    private void swapArrays(NumberPairs other) {
        long[] ownNumbers = numbers;
        long[] ownPayloads = payloads;
        numbers = other.numbers;
        payloads = other.payloads;
        other.numbers = ownNumbers;
        other.payloads = ownPayloads;
    }
}
