package io.annealdb.points.line;

import com.google.common.primitives.Ints;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Writes what a scan of some fields gives as line protocol. */
public final class ColumnLines {
    private static final int FIRST_FIELDS = 16;

    private final byte[][] names;

    /**
     * @param fields in the order of the scan
     */
    public ColumnLines(List<String> fields) {
        names =
                fields.stream()
                        .map(LineWriter::escaped)
                        .map(name -> name.getBytes(StandardCharsets.UTF_8))
                        .toArray(byte[][]::new);
    }

    public void write(SeriesColumns run, LineBuffer into) {
        byte[] series = run.series().bytes();
        int[] filled = filled(run);
        for (int row = 0; row < run.size(); row++) {
            into.begin(series);
            for (int field : filled) {
                SeriesColumns.Column column = run.columns()[field];
                if (column.has(row)) {
                    long bits = column.bits()[row];
                    byte[] text =
                            column.type() == FieldType.STRING ? column.texts()[(int) bits] : null;
                    into.field(names[field], column.type(), bits, text);
                }
            }
            into.end(run.times()[row]);
        }
    }

    /** A series may have few of the fields of its measurement. */
    private int[] filled(SeriesColumns run) {
        int[] fields = new int[Math.min(names.length, FIRST_FIELDS)];
        int count = 0;
        for (int field = 0; field < names.length; field++) {
            if (run.columns()[field].type() != null) {
                fields = Ints.ensureCapacity(fields, count + 1, count);
                fields[count++] = field;
            }
        }
        return Arrays.copyOf(fields, count);
    }
}
