package io.annealdb.cli.backup;

import com.google.common.primitives.Booleans;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.points.line.ColumnLines;
import io.annealdb.points.line.LineBuffer;
import io.annealdb.points.line.LineWriter;
import io.annealdb.transfer.lines.PointSink;
import io.annealdb.transfer.lines.Tally;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/**
 * Gives the points of one shard to a sink, and counts them. Long runs with the same fields in each
 * row go as rows, of which neither side makes text. Others go as lines: a node parses one for each
 * series and each shape of a batch of rows anyway. For one thread.
 */
final class RestoredPoints {
    /** Of a run that goes as rows. */
    private static final int ROWS_MIN = 8;

    /** A field that a run has. */
    private record Field(Shape.Column key, SeriesColumns.Column values) {}

    private final String database;
    private final String policy;
    private final PointSink sink;
    private final Tally tally;
    private final int batchBytes;
    private final boolean prefersLines;
    private final LineBuffer lines;
    private Rows.Builder rows = Rows.builder();

    /**
     * @param batchBytes of lines, or of the heap that rows take, after which the sink gets them
     * @param prefersLines whether only series that no line can name go as rows
     */
    RestoredPoints(
            String database,
            String policy,
            PointSink sink,
            Tally tally,
            int batchBytes,
            boolean prefersLines) {
        this.database = database;
        this.policy = policy;
        this.sink = sink;
        this.tally = tally;
        this.batchBytes = batchBytes;
        this.prefersLines = prefersLines;
        this.lines = new LineBuffer(2 * batchBytes);
    }

    /**
     * @param runs of a scan of these fields, ascending by time
     */
    void add(String measurement, List<String> fields, Iterator<SeriesColumns> runs)
            throws IOException {
        ColumnLines writer = new ColumnLines(fields);
        Tally.Name name = new Tally.Name(database, policy, measurement);
        while (runs.hasNext()) {
            SeriesColumns run = runs.next();
            if (!prefersLines && run.size() >= ROWS_MIN && hasOneShape(run)) {
                addRows(run, fieldsOf(run, fields), 0, run.size());
            } else if (LineWriter.canWrite(run.series())) {
                writer.write(run, lines);
                if (lines.size() >= batchBytes) {
                    flushLines();
                }
            } else {
                addRowByRow(run, fieldsOf(run, fields));
            }
            tally.add(name, run);
        }
    }

    /** Gives the sink what is left. */
    void finish() throws IOException {
        flushLines();
        flushRows();
    }

    private static boolean hasOneShape(SeriesColumns run) {
        for (SeriesColumns.Column column : run.columns()) {
            if (column.present() != null && Booleans.contains(column.present(), false)) {
                return false;
            }
        }
        return true;
    }

    /** In the order of a shape. */
    private static List<Field> fieldsOf(SeriesColumns run, List<String> names) {
        List<Field> fields = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            SeriesColumns.Column column = run.columns()[i];
            if (column.type() != null) {
                fields.add(new Field(new Shape.Column(names.get(i), column.type()), column));
            }
        }
        fields.sort(Comparator.comparing(Field::key));
        return fields;
    }

    /** Rows {@code [from, to)}, of which each has just these fields. */
    private void addRows(SeriesColumns run, List<Field> fields, int from, int to)
            throws IOException {
        Shape shape = new Shape(fields.stream().map(Field::key).toList());
        SeriesColumns.Column[] columns =
                fields.stream().map(Field::values).toArray(SeriesColumns.Column[]::new);
        for (int row = from; row < to; ) {
            int seriesIndex = rows.series(run.series());
            int shapeIndex = rows.shape(shape);
            int stampIndex = rows.stamp(Stamp.NONE);
            do {
                rows.row(seriesIndex, run.times()[row], shapeIndex, stampIndex);
                addValues(columns, row++);
            } while (row < to && rows.heapBytes() < batchBytes);
            if (rows.heapBytes() >= batchBytes) {
                flushRows();
            }
        }
    }

    private void addValues(SeriesColumns.Column[] columns, int row) {
        for (SeriesColumns.Column column : columns) {
            long bits = column.bits()[row];
            rows.value(
                    column.type() == FieldType.STRING
                            ? rows.text(column.texts()[(int) bits])
                            : bits);
        }
    }

    private void addRowByRow(SeriesColumns run, List<Field> fields) throws IOException {
        for (int row = 0; row < run.size(); row++) {
            int at = row;
            addRows(run, Each.filter(fields, field -> field.values.has(at)), row, row + 1);
        }
    }

    private void flushRows() throws IOException {
        if (rows.size() > 0) {
            sink.take(database, policy, rows.build());
            rows = Rows.builder();
        }
    }

    private void flushLines() throws IOException {
        if (lines.size() > 0) {
            sink.take(database, policy, lines);
            lines.clear();
        }
    }
}
