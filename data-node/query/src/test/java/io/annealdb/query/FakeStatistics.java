package io.annealdb.query;

import com.google.common.primitives.Longs;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesSummary;
import java.util.Arrays;
import java.util.stream.IntStream;

/** The statistics that a block of some rows would have. */
final class FakeStatistics {
    private FakeStatistics() {}

    /** Null where a column has values in some rows alone: no block is like that. */
    static SeriesSummary of(SeriesColumns run, boolean earliest) {
        int[] fields =
                IntStream.range(0, run.columns().length)
                        .filter(field -> run.columns()[field].type() != null)
                        .toArray();
        SeriesSummary.Column[] columns = new SeriesSummary.Column[fields.length];
        long first = run.times()[0];
        long last = run.times()[run.size() - 1];
        for (int i = 0; i < columns.length; i++) {
            Column column = run.columns()[fields[i]];
            if (column.present() != null) {
                return null;
            }
            columns[i] = summary(column, first <= last);
        }
        return new SeriesSummary(
                run.series(),
                Math.min(first, last),
                Math.max(first, last),
                run.size(),
                fields,
                columns,
                earliest);
    }

    private static SeriesSummary.Column summary(Column column, boolean ascending) {
        long[] bits = column.bits();
        boolean floats = column.type() == FieldType.FLOAT;
        double[] values =
                Arrays.stream(bits)
                        .mapToDouble(each -> floats ? Double.longBitsToDouble(each) : each)
                        .toArray();
        double sum = Arrays.stream(values).sum();
        double min = Arrays.stream(values).min().orElseThrow();
        double max = Arrays.stream(values).max().orElseThrow();
        long first = bits[ascending ? 0 : bits.length - 1];
        long last = bits[ascending ? bits.length - 1 : 0];
        return new SeriesSummary.Column(
                column.type(),
                floats ? Double.doubleToRawLongBits(min) : Longs.min(bits),
                floats ? Double.doubleToRawLongBits(max) : Longs.max(bits),
                floats ? Double.doubleToRawLongBits(sum) : (long) sum,
                first,
                last);
    }
}
