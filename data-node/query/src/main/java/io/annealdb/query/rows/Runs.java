package io.annealdb.query.rows;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRun;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Parts of runs, and runs in other forms. */
public final class Runs {
    private Runs() {}

    /** The first rows of a run, without the texts of the others. */
    static SeriesColumns first(SeriesColumns run, int count) {
        if (count == run.size()) {
            return run;
        }
        SeriesColumns rows = run.rows(IntStream.range(0, count).toArray(), count);
        Column[] columns = rows.columns();
        for (int c = 0; c < columns.length; c++) {
            Column column = columns[c];
            if (column.texts() != null) {
                byte[][] texts = ownTexts(column.texts(), column.bits(), column.present(), 0, 1);
                columns[c] = new Column(column.type(), column.bits(), column.present(), texts);
            }
        }
        return rows;
    }

    /** The first rows of a run, without the texts of the others. */
    static StoredRun first(StoredRun run, int count) {
        if (count == run.times().length) {
            return run;
        }
        int width = run.width();
        long[] bits = Arrays.copyOf(run.bits(), count * width);
        boolean[] present =
                run.present() == null ? null : Arrays.copyOf(run.present(), count * width);
        byte[][][] texts = run.texts() == null ? null : new byte[width][][];
        for (int field = 0; texts != null && field < width; field++) {
            if (run.texts()[field] != null) {
                texts[field] = ownTexts(run.texts()[field], bits, present, field, width);
            }
        }
        return new StoredRun(
                run.number(),
                run.series(),
                run.columns(),
                Arrays.copyOf(run.times(), count),
                bits,
                present,
                texts);
    }

    /** The texts that every width-th value names, which are numbered anew. */
    private static byte[][] ownTexts(
            byte[][] all, long[] bits, boolean[] present, int from, int width) {
        byte[][] own = new byte[(bits.length + width - 1 - from) / width][];
        for (int at = from, row = 0; at < bits.length; at += width, row++) {
            if (present == null || present[at]) {
                own[row] = all[(int) bits[at]];
                bits[at] = row;
            }
        }
        return own;
    }

    /**
     * The first rows of a run, each with its values side by side.
     *
     * @param number of the series among those merged
     * @param columns what an answer shows of them; null where it computes something
     */
    public static StoredRun rowByRow(
            int number, SeriesColumns run, int rows, StoredColumns columns) {
        Column[] from = run.columns();
        int width = from.length;
        long[] bits = new long[rows * width];
        byte[][][] texts = null;
        boolean full = true;
        for (int field = 0; field < width; field++) {
            if (from[field].texts() != null) {
                texts = texts == null ? new byte[width][][] : texts;
                texts[field] = from[field].texts();
            }
            full &= from[field].type() != null && from[field].present() == null;
            if (from[field].type() != null) {
                long[] values = from[field].bits();
                for (int row = 0, at = field; row < rows; row++, at += width) {
                    bits[at] = values[row];
                }
            }
        }
        boolean[] present = full ? null : new boolean[bits.length];
        for (int field = 0; !full && field < width; field++) {
            Column column = from[field];
            for (int row = 0, at = field; column.type() != null && row < rows; row++, at += width) {
                present[at] = column.has(row);
            }
        }
        long[] times = rows == run.size() ? run.times() : Arrays.copyOf(run.times(), rows);
        return new StoredRun(number, run.series(), columns, times, bits, present, texts);
    }

    /**
     * The same rows column by column.
     *
     * @param types of the columns wanted; those that conditions need stand after them
     */
    static List<SeriesColumns> byColumn(List<StoredRun> runs, FieldType[] types) {
        List<SeriesColumns> columns = new ArrayList<>(runs.size());
        runs.forEach(run -> columns.add(byColumn(run, types)));
        return columns;
    }

    static SeriesColumns byColumn(StoredRun run, FieldType[] types) {
        int rows = run.times().length;
        Column[] columns = new Column[types.length];
        for (int field = 0; field < columns.length; field++) {
            long[] bits = new long[rows];
            boolean[] present = run.present() == null ? null : new boolean[rows];
            for (int row = 0, at = field; row < rows; row++, at += run.width()) {
                bits[row] = run.bits()[at];
                if (present != null) {
                    present[row] = run.present()[at];
                }
            }
            byte[][] texts = run.texts() == null ? null : run.texts()[field];
            columns[field] = new Column(types[field], bits, present, texts);
        }
        return new SeriesColumns(run.series(), run.times(), columns);
    }
}
