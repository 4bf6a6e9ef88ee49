package io.annealdb.query;

import io.annealdb.points.SeriesKey;

/**
 * Rows of one series as they are stored, or the results of aggregates in the same form. Values
 * stand row by row, since rows of many series follow one another in an answer. Immutable: any
 * thread may read it.
 *
 * @param number of the series among those it is merged with, from 0; later in the same answer
 *     another series may have it
 * @param columns what an answer shows of the rows; null where it computes something
 * @param times ns; at least one
 * @param bits the fields of each row, row by row; as in {@link io.annealdb.points.Rows}
 * @param present whether there is such a value; null if all are there
 * @param texts by field, UTF-8: what bits of strings number; null for other types, and if there are
 *     none
 */
public record StoredRun(
        int number,
        SeriesKey series,
        StoredColumns columns,
        long[] times,
        long[] bits,
        boolean[] present,
        byte[][][] texts) {
    /** How many fields a row has. */
    public int width() {
        return bits.length / times.length;
    }

    /** Of the strings of all rows; one that repeats counts each time. */
    public long textBytes() {
        long bytes = 0;
        for (int row = 0; texts != null && row < times.length; row++) {
            bytes += textBytes(row);
        }
        return bytes;
    }

    /** Of the strings of one row. */
    public long textBytes(int row) {
        long bytes = 0;
        for (int field = 0; texts != null && field < texts.length; field++) {
            int at = row * texts.length + field;
            if (texts[field] != null && (present == null || present[at])) {
                bytes += texts[field][(int) bits[at]].length;
            }
        }
        return bytes;
    }
}
