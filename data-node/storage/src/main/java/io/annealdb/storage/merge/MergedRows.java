package io.annealdb.storage.merge;

import io.annealdb.points.FieldType;
import io.annealdb.points.Shape;
import java.util.Arrays;

/**
 * A piece of a merge: rows in order, strictly by time, and for each lane the value that won there,
 * with its stamp. Filled and cleared again and again; for one thread.
 *
 * <p>A piece costs time by the lanes that it has values in: a series may have thousands of fields,
 * and few in each row. All other lanes are {@link #ABSENT} throughout, and stay so.
 */
public final class MergedRows {
    /** Most rows of a piece. */
    public static final int ROWS_MAX = 4096;

    /** A piece ends behind the row with which its strings reach so many bytes. */
    static final long TEXT_BYTES_MAX = 1 << 20;

    /** Of a piece with many lanes, which has fewer rows. */
    private static final int VALUES_MAX = 1 << 17;

    private static final int FIRST_ROWS = 64;
    static final int ABSENT = -1;

    Shape.Column[] lanes = new Shape.Column[0];
    int size;
    int rowsMax = ROWS_MAX;
    long[] times = new long[FIRST_ROWS];
    long[][] bits = new long[0][];
    int[][] stampOf = new int[0][];
    private int[] present = new int[0];
    private int[] filled = new int[0];
    private int filledCount;

    /** No row from here on has been written to, even by a merge that has failed. */
    private int reserved;

    final StampTable stamps = new StampTable(64);
    private byte[][] texts = new byte[16][];
    private int textCount;
    long textBytes;

    void start(Shape.Column[] newLanes) {
        clear();
        rowsMax = Math.min(ROWS_MAX, 1 + VALUES_MAX / Math.max(1, newLanes.length));
        // Arrays are kept from series to series, unless they would be both long and many.
        if (times.length > rowsMax
                || (long) bits.length * rowsMax > 4L * VALUES_MAX
                        && bits.length > newLanes.length) {
            times = new long[Math.min(FIRST_ROWS, rowsMax)];
            bits = new long[0][];
            stampOf = new int[0][];
        }
        if (bits.length < newLanes.length) {
            int had = bits.length;
            bits = Arrays.copyOf(bits, newLanes.length);
            stampOf = Arrays.copyOf(stampOf, newLanes.length);
            present = new int[newLanes.length];
            filled = new int[newLanes.length];
            for (int lane = had; lane < newLanes.length; lane++) {
                bits[lane] = new long[times.length];
                stampOf[lane] = new int[times.length];
                Arrays.fill(stampOf[lane], ABSENT);
            }
        }
        lanes = newLanes;
    }

    void clear() {
        size = 0;
        textCount = 0;
        textBytes = 0;
        stamps.clear();
        for (int i = 0; i < filledCount; i++) {
            present[filled[i]] = 0;
            Arrays.fill(stampOf[filled[i]], 0, reserved, ABSENT);
        }
        filledCount = 0;
        reserved = 0;
    }

    /** Makes room for more rows. */
    void reserve(int more) {
        int needed = size + more;
        if (needed > times.length) {
            grow(Math.min(rowsMax, Math.max(needed, 2 * times.length)));
        }
        reserved = needed;
    }

    private void grow(int capacity) {
        for (int lane = 0; lane < bits.length; lane++) {
            bits[lane] = Arrays.copyOf(bits[lane], capacity);
            stampOf[lane] = Arrays.copyOf(stampOf[lane], capacity);
            Arrays.fill(stampOf[lane], times.length, capacity, ABSENT);
        }
        times = Arrays.copyOf(times, capacity);
    }

    /**
     * To be called before so many values, one at least, are put into rows that have none in the
     * lane.
     */
    void addValues(int lane, int count) {
        if (present[lane] == 0) {
            filled[filledCount++] = lane;
        }
        present[lane] += count;
    }

    /** The piece has all its rows. */
    void finish() {
        Arrays.sort(filled, 0, filledCount);
    }

    int addText(byte[] text) {
        if (textCount == texts.length) {
            texts = Arrays.copyOf(texts, 2 * textCount);
        }
        texts[textCount] = text;
        textBytes += text.length;
        return textCount++;
    }

    public Shape.Column[] lanes() {
        return lanes;
    }

    /** How many lanes have values in this piece, or had until these were dropped. */
    public int filledCount() {
        return filledCount;
    }

    /** One of these; they ascend. */
    public int filledLane(int index) {
        return filled[index];
    }

    /** Of all lanes. */
    public int values() {
        int values = 0;
        for (int i = 0; i < filledCount; i++) {
            values += present[filled[i]];
        }
        return values;
    }

    public int size() {
        return size;
    }

    public long time(int row) {
        return times[row];
    }

    public long[] times() {
        return times;
    }

    /** Values of a lane; valid where {@link #has}. */
    public long[] bits(int lane) {
        return bits[lane];
    }

    public boolean has(int lane, int row) {
        return stampOf[lane][row] != ABSENT;
    }

    /** Takes a value out, as if it had never been there. */
    public void drop(int lane, int row) {
        if (has(lane, row)) {
            stampOf[lane][row] = ABSENT;
            present[lane]--;
        }
    }

    /** How many rows have a value in that lane. */
    public int present(int lane) {
        return present[lane];
    }

    /** Numbers into {@link #stamps()}; negative where there is no value. */
    public int[] stampOf(int lane) {
        return stampOf[lane];
    }

    public StampTable stamps() {
        return stamps;
    }

    public byte[] text(long textBits) {
        return texts[(int) textBits];
    }

    public boolean isText(int lane) {
        return lanes[lane].type() == FieldType.STRING;
    }
}
