package io.annealdb.query.select;

import com.google.common.collect.ForwardingMap;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.RowExpr;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Shows each run of a {@link SeriesCopy} as a series, without the columns in which it has no value:
 * a measurement may have thousands of fields, and each series a few of them. For one thread.
 */
final class CopiedRuns {
    private final List<String> header;

    /** By output: its column in a run. */
    private final int[] offsets;

    /** The outputs that have values in the run at hand; longer than needed. */
    private final int[] filled;

    // Of those in the last run.
    private int[] shownOutputs = {};
    private List<String> shownHeader;
    private StoredColumns shown; // null before the first run

    CopiedRuns(BoundSelect bound) {
        this.header = bound.header();
        this.offsets = Each.toInts(bound.outputs(), output -> ((RowExpr.Place) output).at());
        this.filled = new int[offsets.length];
    }

    ResultSeries of(SeriesColumns run) {
        Column[] all = run.columns();
        int count = 0;
        for (int output = 0; output < offsets.length; output++) {
            if (all[offsets[output]].type() != null) {
                filled[count++] = output;
            }
        }
        Column[] columns = new Column[count];
        Arrays.setAll(columns, column -> all[offsets[filled[column]]]);
        if (!areShown(columns)) {
            narrow(columns);
        }
        SeriesKey series = run.series();
        RunRows rows = new RunRows(new SeriesColumns(series, run.times(), columns), shown);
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

    /** Whether the last run had the same outputs, in the same types. */
    private boolean areShown(Column[] columns) {
        if (shown == null
                || !Arrays.equals(
                        filled, 0, columns.length, shownOutputs, 0, shownOutputs.length)) {
            return false;
        }
        for (int column = 0; column < columns.length; column++) {
            if (columns[column].type() != shown.types()[column]) {
                return false;
            }
        }
        return true;
    }

    private void narrow(Column[] columns) {
        shownOutputs = Arrays.copyOf(filled, columns.length);
        List<String> names = new ArrayList<>(header.subList(0, 1));
        FieldType[] types = new FieldType[columns.length];
        int[] inOrder = new int[columns.length];
        for (int column = 0; column < columns.length; column++) {
            names.add(header.get(1 + shownOutputs[column]));
            types[column] = columns[column].type();
            inOrder[column] = column;
        }
        shownHeader = List.copyOf(names);
        shown = new StoredColumns(new String[columns.length], null, inOrder, types);
    }
}
