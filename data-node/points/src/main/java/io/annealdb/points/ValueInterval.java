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

    private final long least;
    private final long greatest;

    private ValueInterval(long flipped, long least, long greatest) {
        this.flipped = flipped;
        this.least = least;
        this.greatest = greatest;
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
     * @param size how many rows there are
     */
    public long rowsOfWord(long[] values, int size, int word) {
        int from = word * Long.SIZE;
        int to = least > greatest ? from : Math.min(size, from + Long.SIZE);
        long width = greatest - least;
        long rows = 0;
        for (int row = from; row < to; row++) {
            long offset = key(values[row], flipped) - least;
            // The sign bit of the borrow of width - offset, both unsigned.
            long outside = ~width & offset | (~width | offset) & width - offset;
            rows |= ~outside >>> (Long.SIZE - 1) << row;
        }
        return rows;
    }
}
