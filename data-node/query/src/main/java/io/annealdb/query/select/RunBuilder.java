package io.annealdb.query.select;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import java.util.Arrays;

/** Puts rows of numbers together, column by column. */
final class RunBuilder {
    private static final long[] NONE = {};

    private final FieldType[] types;
    private final long[][] bits;
    private final boolean[][] present; // null for a column without a gap
    private final int rowsMax;
    private long[] times = NONE;
    private int size;

    /** The first of the rows that were added last. */
    private int added;

    RunBuilder(FieldType[] types, int rowsMax) {
        this.types = types;
        this.rowsMax = rowsMax;
        this.bits = new long[types.length][];
        this.present = new boolean[types.length][];
        Arrays.fill(bits, NONE);
    }

    int size() {
        return size;
    }

    /** Each of their columns is to be {@link #set} next. */
    void addRows(long[] from, int row, int count) {
        if (size + count > times.length) {
            resize(Math.min(rowsMax, 4 * size + count));
        }
        added = size;
        size += count;
        copy(from, row, times);
    }

    /** Gives the rows that were added last the values from a row on. */
    void set(int column, Column from, int row) {
        if (from.type() != null) {
            copy(from.bits(), row, bits[column]);
        }
        if (present[column] == null && (from.type() == null || from.present() != null)) {
            present[column] = new boolean[times.length];
            Arrays.fill(present[column], 0, added, true);
        }
        for (int at = added; present[column] != null && at < size; at++) {
            present[column][at] = from.has(row + at - added);
        }
    }

    /** Series that take turns come a row at a time, which is not worth a call. */
    private void copy(long[] from, int row, long[] to) {
        if (size - added == 1) {
            to[added] = from[row];
        } else {
            System.arraycopy(from, row, to, added, size - added);
        }
    }

    private void resize(int rows) {
        times = Arrays.copyOf(times, rows);
        for (int column = 0; column < bits.length; column++) {
            bits[column] = Arrays.copyOf(bits[column], rows);
            present[column] = present[column] == null ? null : Arrays.copyOf(present[column], rows);
        }
    }

    /** Its arrays are the caller's. Each column has its type, also one without a value. */
    SeriesColumns build(SeriesKey series) {
        if (size < times.length) {
            resize(size);
        }
        Column[] columns = new Column[types.length];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = new Column(types[i], bits[i], present[i], null);
        }
        return new SeriesColumns(series, times, columns);
    }
}
