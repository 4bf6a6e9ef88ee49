package io.annealdb.query.partial;

import java.util.Arrays;
import java.util.Optional;

/**
 * Copies the keys around a place in one pass: those between two keys of a sample, chosen so that
 * the place is nearly always between them. For one thread.
 */
final class Bracket implements RankSearch.Sink {
    /** A sample has one key of so many. */
    static final int SAMPLE_STEP = 128;

    /** Bounds the sample, and with it what is copied: some MB each. */
    static final long KEYS_MAX = 1 << 24;

    /** To each side of the place, in standard deviations of its position in a random sample. */
    private static final double MARGIN = 3.5;

    private final long least;
    private final long greatest;
    private final long[] copied;
    private long before;
    private int within;
    private boolean anyCounted;

    /**
     * @param sample not empty; its keys are moved
     * @param count of all keys
     * @param place among them, from 0
     */
    Bracket(long[] sample, long count, long place) {
        double share = (double) place / count;
        int middle = (int) (share * sample.length);
        int margin = 2 + (int) (MARGIN * Math.sqrt(sample.length * share * (1 - share)));
        this.least = middle < margin ? Long.MIN_VALUE : Selection.select(sample, middle - margin);
        this.greatest =
                middle + margin >= sample.length
                        ? Long.MAX_VALUE
                        : Selection.select(sample, middle + margin);
        long expected = 2L * margin * (1 + count / sample.length);
        this.copied = new long[(int) Math.min(count, 2 * expected)];
    }

    @Override
    public void listed(long[] keys, int length) {
        int less = 0;
        int size = within;
        for (int at = 0; at < length; at++) {
            long key = keys[at];
            less += Selection.oneIfLess(key, least);
            if (RankSearch.isWithin(key, least, greatest) && size++ < copied.length) {
                copied[size - 1] = key;
            }
        }
        before += less;
        within = size;
    }

    /** A sample says nothing of counted keys, so a source that has some gives none. */
    @Override
    public void counted(long[] pairs, int length) {
        anyCounted |= length > 0;
    }

    /** How many keys are less than all that were copied. */
    long before() {
        return before;
    }

    /**
     * After the pass: the keys, unless the sample was misleading about the place or their number.
     */
    Optional<long[]> keysAround(long place) {
        boolean found =
                !anyCounted
                        && within <= copied.length
                        && before <= place
                        && place < before + within;
        return found ? Optional.of(Arrays.copyOf(copied, within)) : Optional.empty();
    }
}
