package io.annealdb.query.select;

import com.google.common.collect.ForwardingMap;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.RowBlock;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRows;
import io.annealdb.query.StoredRun;
import io.annealdb.query.partial.Values;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.RowExpr;
import io.annealdb.query.rows.Runs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.stream.IntStream;

/**
 * Shows each run of a {@link SeriesCopy} as a series, without the columns in which it has no value:
 * a measurement may have thousands of fields, and each series a few of them. For one thread.
 */
final class CopiedRuns {
    private final List<String> header;

    /** By output: its column in a run. */
    private final int[] offsets;

    /** By output, in the last run; null for one without values. */
    private final FieldType[] types;

    // Of the outputs that have a type.
    private int[] shownOffsets;
    private List<String> shownHeader;
    private StoredColumns shown; // null before the first run

    CopiedRuns(BoundSelect bound) {
        this.header = bound.header();
        this.offsets = Each.toInts(bound.outputs(), output -> ((RowExpr.Place) output).at());
        this.types = new FieldType[offsets.length];
    }

    ResultSeries of(SeriesColumns run) {
        boolean changed = shown == null;
        for (int output = 0; output < offsets.length; output++) {
            FieldType type = run.columns()[offsets[output]].type();
            if (types[output] != type) {
                types[output] = type;
                changed = true;
            }
        }
        if (changed) {
            narrow();
        }
        Column[] columns = new Column[shownOffsets.length];
        Arrays.setAll(columns, column -> run.columns()[shownOffsets[column]]);
        SeriesKey series = run.series();
        Rows rows = new Rows(new SeriesColumns(series, run.times(), columns), shown);
        return new ResultSeries(series.measurement(), tagsOf(series), shownHeader, true, rows);
    }

    /** Parsed when they are read: who writes points takes the key. */
    private static Map<String, String> tagsOf(SeriesKey series) {
        return new ForwardingMap<>() {
            @Override
            protected Map<String, String> delegate() {
                return series.tags();
            }
        };
    }

    private void narrow() {
        int[] outputs = IntStream.range(0, types.length).filter(i -> types[i] != null).toArray();
        List<String> names = new ArrayList<>(header.subList(0, 1));
        FieldType[] shownTypes = new FieldType[outputs.length];
        shownOffsets = new int[outputs.length];
        for (int column = 0; column < outputs.length; column++) {
            names.add(header.get(1 + outputs[column]));
            shownTypes[column] = types[outputs[column]];
            shownOffsets[column] = offsets[outputs[column]];
        }
        shownHeader = List.copyOf(names);
        int[] inOrder = IntStream.range(0, outputs.length).toArray();
        shown = new StoredColumns(new String[outputs.length], null, inOrder, shownTypes);
    }

    private static final class Rows implements StoredRows {
        private final SeriesColumns run;
        private final StoredRun byRow;
        private int row;

        Rows(SeriesColumns run, StoredColumns columns) {
            this.run = run;
            this.byRow = Runs.rowByRow(0, run, run.size(), columns);
        }

        @Override
        public SeriesKey series() {
            return run.series();
        }

        @Override
        public boolean hasNext() {
            return row < run.size();
        }

        @Override
        public Object[] next() {
            if (!hasNext()) {
                throw new NoSuchElementException("no more rows");
            }
            Object[] values = new Object[1 + run.columns().length];
            values[0] = run.times()[row];
            for (int column = 1; column < values.length; column++) {
                values[column] = OutputRows.shown(Values.of(run.columns()[column - 1], row));
            }
            row++;
            return values;
        }

        @Override
        public RowBlock nextBlock(int rowsMax) {
            int size = Math.min(rowsMax, run.size() - row);
            StoredRun[] runs = new StoredRun[size];
            int[] rows = new int[size];
            for (int i = 0; i < size; i++) {
                runs[i] = byRow;
                rows[i] = row++;
            }
            return new RowBlock(size, runs, rows);
        }
    }
}
