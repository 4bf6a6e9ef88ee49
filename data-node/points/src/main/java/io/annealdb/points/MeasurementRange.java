package io.annealdb.points;

/**
 * The first measurements after one, of a database that may have more than a heap holds. With their
 * tags or fields they end sooner: with the one that brings them to {@link #keysMax}.
 *
 * <p>No node stops sooner than by this rule, so the union of their answers is complete as far as
 * the rule takes it, and none has to say whether it has more. That makes the rule a part of the
 * protocol.
 *
 * @param after null to begin with the first
 * @param max how many, at most
 */
public record MeasurementRange(String after, int max) {
    public static final MeasurementRange ALL = new MeasurementRange(null, Integer.MAX_VALUE);

    private static final long KEYS_PER_MEASUREMENT = 16;

    public MeasurementRange {
        if (max < 1) {
            throw new IllegalArgumentException("a range of " + max + " measurements");
        }
    }

    public boolean isAll() {
        return after == null && max == Integer.MAX_VALUE;
    }

    /** Whether a name comes before the range. */
    public boolean isBefore(String name) {
        return after != null && name.compareTo(after) <= 0;
    }

    /** Tags or fields of all its measurements, with which the range is full. */
    public long keysMax() {
        return KEYS_PER_MEASUREMENT * max;
    }
}
