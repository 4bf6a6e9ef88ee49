package io.annealdb.query.partial;

import java.util.Arrays;
import java.util.OptionalLong;

/**
 * Finds a key by its place in the order, among any number of them and in little memory. Each pass
 * over all keys narrows the range in which the place lies; the few keys of the last range are
 * copied, and selected from. Mostly a sample tells that range, and one pass is enough.
 */
final class RankSearch {
    /** Gives all keys, in any order and as often as it is asked. */
    interface Source {
        void forEach(Sink sink);

        /** Gives some keys, the least and the greatest among them. */
        default void forBounds(Sink sink) {
            forEach(sink);
        }

        /** About one key of {@link Bracket#SAMPLE_STEP}, from all parts; none if that is costly. */
        default long[] sample() {
            return new long[0];
        }
    }

    /** Takes keys piece by piece; the arrays may be longer than what is in them. */
    interface Sink {
        void listed(long[] keys, int length);

        /**
         * @param pairs each key and after it how often it has come
         */
        void counted(long[] pairs, int length);
    }

    private final Source source;
    private long least = Long.MIN_VALUE;
    private long greatest = Long.MAX_VALUE;

    /** Keys in the range, and the place among them. */
    private long within;

    private long rank;

    /** Those keys, the ones before the place first; null if they are all equal. */
    private long[] copied;

    private final long key;

    /**
     * Searches.
     *
     * @param count of the source's keys
     * @param place from 0, below that
     * @param copiedMax so many keys may be copied
     */
    RankSearch(Source source, long count, long place, int copiedMax) {
        this.source = source;
        this.within = count;
        this.rank = place;
        this.key = find(copiedMax);
    }

    /** All keys of a source that has so many, in any order. */
    static long[] copy(Source source, int count) {
        Copy copy = new Copy(Long.MIN_VALUE, Long.MAX_VALUE, count);
        source.forEach(copy);
        return copy.found;
    }

    long key() {
        return key;
    }

    /** The key one place earlier; empty if it takes a search of its own. */
    OptionalLong keyBefore() {
        if (rank == 0) {
            return OptionalLong.empty();
        }
        long before = copied == null ? key : copied[0];
        for (int at = 1; copied != null && at < rank; at++) {
            before = Math.max(before, copied[at]);
        }
        return OptionalLong.of(before);
    }

    private long find(int copiedMax) {
        if (within > copiedMax && within <= Bracket.KEYS_MAX && copiesBySample()) {
            return Selection.select(copied, (int) rank);
        }
        if (within > copiedMax) {
            narrow(KeyHistogram.ofAll(source));
        }
        while (within > copiedMax && least < greatest) {
            narrow(KeyHistogram.of(source, least, greatest));
        }
        if (least == greatest) {
            return least;
        }
        Copy copy = new Copy(least, greatest, (int) within);
        source.forEach(copy);
        copied = copy.found;
        return Selection.select(copied, (int) rank);
    }

    private boolean copiesBySample() {
        long[] sample = source.sample();
        if (sample.length == 0) {
            return false;
        }
        Bracket bracket = new Bracket(sample, within, rank);
        source.forEach(bracket);
        copied = bracket.keysAround(rank).orElse(null);
        rank -= copied == null ? 0 : bracket.before();
        return copied != null;
    }

    private void narrow(KeyHistogram histogram) {
        int part = 0;
        while (rank >= histogram.count(part)) {
            rank -= histogram.count(part++);
        }
        within = histogram.count(part);
        least = histogram.least(part);
        greatest = histogram.greatest(part);
    }

    /** Whether a key is in a range, by one comparison: which side it is on cannot be predicted. */
    static boolean isWithin(long key, long least, long greatest) {
        return key - least + Long.MIN_VALUE <= greatest - least + Long.MIN_VALUE;
    }

    private static final class Copy implements Sink {
        private final long least;
        private final long greatest;
        private final long[] found;
        private int size;

        Copy(long least, long greatest, int count) {
            this.least = least;
            this.greatest = greatest;
            this.found = new long[count];
        }

        @Override
        public void listed(long[] keys, int length) {
            for (int at = 0; at < length; at++) {
                if (isWithin(keys[at], least, greatest)) {
                    found[size++] = keys[at];
                }
            }
        }

        @Override
        public void counted(long[] pairs, int length) {
            for (int at = 0; at < length; at += 2) {
                if (isWithin(pairs[at], least, greatest)) {
                    Arrays.fill(found, size, size + (int) pairs[at + 1], pairs[at]);
                    size += (int) pairs[at + 1];
                }
            }
        }
    }
}
