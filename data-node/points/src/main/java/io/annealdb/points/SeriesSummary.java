package io.annealdb.points;

/**
 * What a stretch of rows of one series comes to, without the rows.
 *
 * @param minTime of the first row, ns
 * @param maxTime of the last row, ns
 * @param columns in the order in which the fields were asked for; null for one without any value
 *     here, every row has a value in the others
 */
public record SeriesSummary(
        SeriesKey series, long minTime, long maxTime, int rows, Column[] columns) {
    /**
     * Bits as in {@link Rows}; of strings nothing but the type is known.
     *
     * @param sum of integers modulo 2^64, of doubles in order of time
     * @param first in order of time
     */
    public record Column(FieldType type, long min, long max, long sum, long first, long last) {
        /** Whether all rows have one value; the two zeros of floats count as one. */
        public boolean isConstant() {
            return type != FieldType.STRING && min == max;
        }
    }
}
