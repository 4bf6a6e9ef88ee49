package io.annealdb.query.select;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.QueryResult;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.partial.Values;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Function;

/** Turns the rows of an answer into runs of columns, as a scan of stored series gives them. */
final class AnswerColumns implements Iterator<SeriesColumns> {

    private final QueryResult answer;
    private final Function<String, List<FieldType>> typesOf;
    private List<FieldType> types;
    private ResultSeries series;
    private SeriesKey key;
    private boolean ended;

    /**
     * @param typesOf by measurement: of the columns after time; null for one that has no values
     */
    AnswerColumns(QueryResult answer, Function<String, List<FieldType>> typesOf) {
        this.answer = answer;
        this.typesOf = typesOf;
    }

    @Override
    public boolean hasNext() {
        while (series == null || !series.rows().hasNext()) {
            if (ended || !answer.hasNext()) {
                end();
                return false;
            }
            String before = series == null ? null : series.name();
            series = answer.next();
            if (!series.name().equals(before)) {
                types = typesOf.apply(series.name());
            }
            key =
                    series.rows() instanceof ComputedRows computed
                            ? computed.series()
                            : SeriesKey.of(series.name(), series.tags());
        }
        return true;
    }

    /** What the answer has held is free for the statement that reads it. */
    private void end() {
        ended = true;
        series = null;
        answer.close();
    }

    @Override
    public SeriesColumns next() {
        if (!hasNext()) {
            throw new NoSuchElementException("no more rows");
        }
        if (series.rows() instanceof ComputedRows computed) {
            SeriesColumns run = computed.nextRun();
            Column[] columns = new Column[types.size()];
            Arrays.setAll(columns, i -> finite(run.columns()[i]));
            return new SeriesColumns(key, run.times(), columns);
        }
        List<Object[]> rows = new ArrayList<>();
        int rowsMax = RunLength.of(series.columns().size());
        while (rows.size() < rowsMax && series.rows().hasNext()) {
            rows.add(series.rows().next());
        }
        long[] times = new long[rows.size()];
        for (int row = 0; row < times.length; row++) {
            times[row] = (Long) rows.get(row)[0];
        }
        Column[] columns = new Column[types.size()];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = column(types.get(i), rows, i + 1);
        }
        return new SeriesColumns(key, times, columns);
    }

    private static Column column(FieldType type, List<Object[]> rows, int place) {
        long[] bits = new long[rows.size()];
        boolean[] present = new boolean[bits.length];
        byte[][] texts = type == FieldType.STRING ? new byte[bits.length][] : null;
        boolean any = false;
        for (int row = 0; row < bits.length; row++) {
            Object value = type == null ? null : rows.get(row)[place];
            if (value != null) {
                any = true;
                present[row] = true;
                if (texts != null) {
                    texts[row] = value.toString().getBytes(StandardCharsets.UTF_8);
                    bits[row] = row;
                } else {
                    bits[row] = Values.bits(type, value);
                }
            }
        }
        return new Column(any ? type : null, bits, present, texts);
    }

    /**
     * Always with {@code present}: the shortcuts of aggregates for a column without gaps take each
     * time to come once.
     */
    private static Column finite(Column column) {
        long[] bits = column.bits();
        boolean whole = column.type() != FieldType.FLOAT;
        boolean[] present = new boolean[bits.length];
        boolean any = false;
        for (int row = 0; row < bits.length; row++) {
            present[row] =
                    column.has(row)
                            && (whole || Double.isFinite(Double.longBitsToDouble(bits[row])));
            any |= present[row];
        }
        return new Column(any ? column.type() : null, bits, present, null);
    }
}
