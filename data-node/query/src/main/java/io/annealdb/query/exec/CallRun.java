package io.annealdb.query.exec;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.query.partial.Values;
import java.util.Arrays;

/**
 * Consecutive results of one call, at the times that the answer shows. A number costs no object. It
 * is filled first, then read.
 */
public final class CallRun {
    /** Of a result in the arrays, with room to grow. */
    public static final int RESULT_BYTES = 32;

    private final FieldType type;
    private long[] times;
    private long[] bits;
    private boolean[] present; // null until it is needed, as the next two
    private String[] texts;
    private Object[][] beside;
    private int size;

    /**
     * @param capacity how many results are expected
     */
    public CallRun(FieldType type, int capacity) {
        this.type = type;
        this.times = new long[Math.max(1, capacity)];
        this.bits = new long[times.length];
    }

    /** Adds a number or a boolean. */
    public void add(long time, long valueBits) {
        if (size == times.length) {
            grow();
        }
        if (present != null) {
            present[size] = true;
        }
        times[size] = time;
        bits[size++] = valueBits;
    }

    /**
     * @param value null where fill() leaves a bucket empty
     * @param others the values of the columns beside it; null without any
     */
    public void add(long time, Object value, Object[] others) {
        int row = size;
        add(time, value == null || value instanceof String ? 0 : Values.bits(type, value));
        if (value == null) {
            markMissing(row);
        } else if (value instanceof String text) {
            texts = texts == null ? new String[times.length] : texts;
            texts[row] = text;
        }
        if (others != null) {
            beside = beside == null ? new Object[times.length][] : beside;
            beside[row] = others;
        }
    }

    /**
     * Adds the value of another run's row, which has one.
     *
     * @param others as in {@link #add(long, Object, Object[])}
     */
    public void addCopy(long time, CallRun from, int row, Object[] others) {
        if (from.texts == null && others == null) {
            add(time, from.bits[row]);
        } else {
            add(time, from.value(row), others);
        }
    }

    private void markMissing(int row) {
        if (present == null) {
            present = new boolean[times.length];
            Arrays.fill(present, true);
        }
        present[row] = false;
    }

    private void grow() {
        int capacity = 2 * size;
        times = Arrays.copyOf(times, capacity);
        bits = Arrays.copyOf(bits, capacity);
        present = present == null ? null : Arrays.copyOf(present, capacity);
        texts = texts == null ? null : Arrays.copyOf(texts, capacity);
        beside = beside == null ? null : Arrays.copyOf(beside, capacity);
    }

    public int size() {
        return size;
    }

    /** The first {@link #size} count. */
    public long[] times() {
        return times;
    }

    public boolean has(int row) {
        return present == null || present[row];
    }

    public long bits(int row) {
        return bits[row];
    }

    /** Not of strings. */
    public Column column() {
        return new Column(type, bits, present, null);
    }

    /** Null in an empty bucket. */
    public Object value(int row) {
        if (!has(row)) {
            return null;
        }
        return texts == null ? Values.of(type, bits[row], null) : texts[row];
    }

    /** Null without any other columns, and in filled buckets. */
    public Object[] beside(int row) {
        return beside == null ? null : beside[row];
    }
}
