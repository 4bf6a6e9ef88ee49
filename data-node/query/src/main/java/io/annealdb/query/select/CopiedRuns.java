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
}
