package io.annealdb.points;

/**
 * The numbers of one type between two, both included. It tests the values of a column without a
 * branch: which of them meet a condition cannot be predicted.
 */
public final class ValueInterval {
    /** From here on, several integers are the same float. */
    public static final double EXACT_INTEGERS_END = 0x1p53;

    /** The bits that are flipped in a negative value, so that values sort as longs. */
    private final long flipped;

    /** Whether the keys that are tested for are those outside of it: these are fewer. */
    private final boolean inverted;

    /** The first of those keys, and how many follow it: less than half of all, -1 without any. */
    private final long first;

    private final long width;

    private ValueInterval(long flipped, long least, long greatest) {
        this.flipped = flipped;
        boolean empty = least > greatest;
        this.inverted = !empty && greatest - least < 0;
        this.first = inverted ? greatest + 1 : least;
        this.width = empty ? -1 : inverted ? least - 1 - first : greatest - least;
    }

    public static ValueInterval ofIntegers(long least, long greatest) {
        return new ValueInterval(0, least, greatest);
    }

    /**
     * The values that lie between two numbers as floats. Of integers it may have a few more, beside
     * a bound that is {@link #EXACT_INTEGERS_END} or more from zero.
     *
     * @param type any but that of floats has integers
     */
    public static ValueInterval of(FieldType type, double least, double greatest) {
        if (type != FieldType.FLOAT) {
            return ofIntegers(
                    (long) (isExact(least) ? Math.ceil(least) : Math.nextDown(least)),
                    (long) (isExact(greatest) ? Math.floor(greatest) : Math.nextUp(greatest)));
        }
        return new ValueInterval(
                Long.MAX_VALUE,
                key(Double.doubleToRawLongBits(least == 0 ? -0.0 : least), Long.MAX_VALUE),
                key(Double.doubleToRawLongBits(greatest == 0 ? 0.0 : greatest), Long.MAX_VALUE));
    }

    private static boolean isExact(double bound) {
        return Math.abs(bound) < EXACT_INTEGERS_END;
    }

    private static long key(long bits, long flipped) {
        return bits ^ (bits >> (Long.SIZE - 1) & flipped);
    }

    /**
     * A bit for each of the 64 rows of a word whose value is in it.
     *
     * @param values as a column has them
     * @param size how many rows there are; the word has one of them
     */
    public long rowsOfWord(long[] values, int size, int word) {
        int from = word * Long.SIZE;
        int to = Math.min(size, from + Long.SIZE);
        long outside = 0;
        for (int row = to - 1; row >= from; row--) {
            long offset = key(values[row], flipped) - first;
            outside = 2 * outside + ((offset | width - offset) >>> (Long.SIZE - 1));
        }
        return inverted ? outside : ~outside & -1L >>> (Long.SIZE - (to - from));
    }
}
