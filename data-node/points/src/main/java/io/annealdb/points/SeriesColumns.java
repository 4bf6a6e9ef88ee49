package io.annealdb.points;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A run of points of one series as a read sees them: merged by stamp, deletes applied, one row a
 * timestamp. {@code columns} stand in the order in which the fields were asked for.
 *
 * @param times ns, strictly ascending or strictly descending as asked
 */
public record SeriesColumns(SeriesKey series, long[] times, Column[] columns) {
    /** What an array or a small object takes beside its values. */
    private static final int OBJECT_BYTES = 24;

    /**
     * The values of one field.
     *
     * @param type the type that a read takes here, null if the field has no value in this run
     * @param bits as in {@link Rows}; for a string an index into texts
     * @param present which rows have a value; null if all have
     * @param texts UTF-8 bytes of strings; null for other types
     */
    public record Column(FieldType type, long[] bits, boolean[] present, byte[][] texts) {
        /** Of a field without a value, in a run of any length. */
        public static final Column MISSING = new Column(null, new long[0], null, null);

        public boolean has(int row) {
            return type != null && (present == null || present[row]);
        }

        private Column rows(int[] places, int count) {
            if (type == null) {
                return this;
            }
            long[] pickedBits = new long[count];
            boolean[] pickedPresent = present == null ? null : new boolean[count];
            for (int i = 0; i < count; i++) {
                pickedBits[i] = bits[places[i]];
                if (present != null) {
                    pickedPresent[i] = present[places[i]];
                }
            }
            Column picked = new Column(type, pickedBits, pickedPresent, texts);
            return texts != null && count < texts.length / 2 ? picked.withOwnTexts() : picked;
        }

        /** Few rows must not keep the strings of all others on the heap; changes the bits. */
        private Column withOwnTexts() {
            byte[][] own = new byte[bits.length][];
            int count = 0;
            for (int row = 0; row < bits.length; row++) {
                if (has(row)) {
                    own[count] = texts[(int) bits[row]];
                    bits[row] = count++;
                }
            }
            return new Column(type, bits, present, Arrays.copyOf(own, count));
        }

        /** Of its table, or of a copy that shares only the strings of neighbouring rows. */
        private long textBytes(int rows) {
            long table = 0;
            for (byte[] text : texts) {
                table += text == null ? 0 : OBJECT_BYTES + text.length;
            }
            long copy = 0;
            long last = -1;
            for (int row = 0; row < rows && texts.length < rows; row++) {
                if (has(row) && bits[row] != last) {
                    last = bits[row];
                    copy += OBJECT_BYTES + texts[(int) last].length;
                }
            }
            return Math.max(table, copy);
        }

        public FieldValue value(int row) {
            return switch (type) {
                case FLOAT -> new FieldValue.FloatValue(Double.longBitsToDouble(bits[row]));
                case INTEGER, UNSIGNED -> new FieldValue.IntegerValue(bits[row]);
                case BOOLEAN -> new FieldValue.BooleanValue(bits[row] != 0);
                case STRING ->
                        new FieldValue.StringValue(
                                new String(texts[(int) bits[row]], StandardCharsets.UTF_8));
            };
        }
    }

    /** What it takes, about: here, or on a node that it is sent to. */
    public long heapBytes() {
        long bytes = series.heapBytes() + 3 * OBJECT_BYTES + 8L * size();
        for (Column column : columns) {
            if (column.type() != null) {
                bytes += 2 * OBJECT_BYTES + 8L * size();
                bytes += column.present() == null ? 0 : size();
                bytes += column.texts() == null ? 0 : column.textBytes(size());
            }
        }
        return bytes;
    }

    /** Itself unless it has more rows than so many. */
    public SeriesColumns first(long count) {
        if (size() <= count) {
            return this;
        }
        return between(0, (int) count);
    }

    /** The rows {@code [from, to)}. */
    public SeriesColumns between(int from, int to) {
        int[] places = new int[to - from];
        Arrays.setAll(places, row -> from + row);
        return rows(places, places.length);
    }

    /** The rows at some places, in that order; tables of texts are shared. */
    public SeriesColumns rows(int[] places, int count) {
        long[] pickedTimes = new long[count];
        for (int i = 0; i < count; i++) {
            pickedTimes[i] = times[places[i]];
        }
        Column[] picked = new Column[columns.length];
        for (int column = 0; column < picked.length; column++) {
            picked[column] = columns[column].rows(places, count);
        }
        return new SeriesColumns(series, pickedTimes, picked);
    }

    public int size() {
        return times.length;
    }
}
