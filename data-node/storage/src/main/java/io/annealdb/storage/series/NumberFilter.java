package io.annealdb.storage.series;

import org.roaringbitmap.RoaringBitmap;

/**
 * Tests numbers of series in any order. Where most are not among them, a table of bits rules these
 * out without a search. Immutable.
 */
final class NumberFilter {
    private static final int SERIES_A_WORD = 2;
    private static final int WORDS_MAX = 1 << 14;
    private static final long[] ALL = {-1};

    private final RoaringBitmap series;
    private final int lowest;
    private final int highest;
    private final long[] words; // by the low bits of a number

    /**
     * @param series at least one; not to be changed
     * @param rare whether most numbers that are tested are others
     */
    NumberFilter(RoaringBitmap series, boolean rare) {
        this.series = series;
        this.lowest = series.first();
        this.highest = series.last();
        this.words = rare ? wordsOf(series) : ALL;
    }

    private static long[] wordsOf(RoaringBitmap series) {
        int span = (series.last() - series.first()) / Long.SIZE + 1;
        int wanted = Math.min(2 * span, series.getCardinality() / SERIES_A_WORD + 1);
        long[] words = new long[Integer.highestOneBit(Math.min(WORDS_MAX, wanted))];
        series.forEach((int number) -> words[number >>> 6 & words.length - 1] |= 1L << number);
        return words;
    }

    boolean has(int number) {
        return (number - lowest | highest - number) >= 0
                && (words[number >>> 6 & words.length - 1] & 1L << number) != 0
                && series.contains(number);
    }
}
