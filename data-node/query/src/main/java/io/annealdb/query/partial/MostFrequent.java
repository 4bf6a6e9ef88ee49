package io.annealdb.query.partial;

import java.util.Arrays;

/** Which of some distinct numbers occur most often. For one thread. */
final class MostFrequent implements NumberTally.Visitor {
    private static final int TIES_MAX = 1 << 14;

    private long count;
    private long least;
    private long[] tied = new long[1];
    private long ties;

    @Override
    public void accept(long number, long itsCount) {
        if (itsCount > count) {
            count = itsCount;
            least = number;
            ties = 0;
        }
        if (itsCount == count) {
            least = Math.min(least, number);
            if (count > 1 && ties < TIES_MAX) {
                tied = ties < tied.length ? tied : Arrays.copyOf(tied, 2 * tied.length);
                tied[(int) ties] = number;
            }
            ties++;
        }
    }

    /** How often each of them occurs. */
    long count() {
        return count;
    }

    long least() {
        return least;
    }

    /** Whether there are several, and they occur more than once. */
    boolean isTie() {
        return count > 1 && ties > 1;
    }

    /** Whether {@link #tied} has all of a tie. */
    boolean hasAllTied() {
        return ties <= TIES_MAX;
    }

    /** In ascending order. */
    long[] tied() {
        long[] sorted = Arrays.copyOf(tied, (int) ties);
        Arrays.sort(sorted);
        return sorted;
    }
}
