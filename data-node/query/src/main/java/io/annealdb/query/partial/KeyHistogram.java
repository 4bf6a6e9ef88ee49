package io.annealdb.query.partial;

/** How many keys of a source lie in each of the equal parts of a range. */
final class KeyHistogram implements RankSearch.Sink {
    private static final int PARTS_BITS = 11;

    /** Stands for the part of a key that is not in the range; above all others. */
    static final int OUTSIDE = 1 << PARTS_BITS;

    private final long least;
    private final long greatest;
    private final int shift;
    private final long[] counts = new long[OUTSIDE + 1];

    private KeyHistogram(long least, long greatest) {
        this.least = least;
        this.greatest = greatest;
        int bits = Long.SIZE - Long.numberOfLeadingZeros(greatest - least);
        this.shift = Math.max(0, bits - PARTS_BITS);
    }

    /** In one pass; both ends are included. */
    static KeyHistogram of(RankSearch.Source source, long least, long greatest) {
        KeyHistogram histogram = new KeyHistogram(least, greatest);
        source.forEach(histogram);
        return histogram;
    }

    /** From its least to its greatest key; it has some. */
    static KeyHistogram ofAll(RankSearch.Source source) {
        Bounds bounds = new Bounds();
        source.forBounds(bounds);
        return of(source, bounds.min, bounds.max);
    }

    int partOf(long key) {
        return RankSearch.isWithin(key, least, greatest) ? (int) (key - least >>> shift) : OUTSIDE;
    }

    long count(int part) {
        return counts[part];
    }

    /** The least key that a part can have, if it has any. */
    long least(int part) {
        return least + ((long) part << shift);
    }

    long greatest(int part) {
        long first = least(part);
        long wide = (1L << shift) - 1;
        return Long.compareUnsigned(greatest - first, wide) <= 0 ? greatest : first + wide;
    }

    @Override
    public void listed(long[] keys, int length) {
        for (int at = 0; at < length; at++) {
            counts[partOf(keys[at])]++;
        }
    }

    @Override
    public void counted(long[] pairs, int length) {
        for (int at = 0; at < length; at += 2) {
            counts[partOf(pairs[at])] += pairs[at + 1];
        }
    }

    private static final class Bounds implements RankSearch.Sink {
        private long min = Long.MAX_VALUE;
        private long max = Long.MIN_VALUE;

        @Override
        public void listed(long[] keys, int length) {
            take(keys, length, 1);
        }

        @Override
        public void counted(long[] pairs, int length) {
            take(pairs, length, 2);
        }

        private void take(long[] keys, int length, int step) {
            for (int at = 0; at < length; at += step) {
                min = Math.min(min, keys[at]);
                max = Math.max(max, keys[at]);
            }
        }
    }
}
