package io.annealdb.points;

/**
 * What a stretch of rows of one series comes to, without the rows.
 *
 * @param minTime of the first row, ns
 * @param maxTime of the last row, ns
 * @param fields those that have values here, by their offsets among the fields that were asked for;
 *     every row has a value in each of them
 * @param columns one for each of these
 * @param earliest true only if the scan has no earlier row of the series; a sink may be offered a
 *     summary before it is given earlier rows
 */
public record SeriesSummary(
        SeriesKey series,
        long minTime,
        long maxTime,
        int rows,
        int[] fields,
        Column[] columns,
        boolean earliest) {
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
