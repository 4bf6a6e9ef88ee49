package io.annealdb.query.select;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.RowBlock;
import io.annealdb.query.StoredRows;
import io.annealdb.query.StoredRun;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.partial.Values;
import io.annealdb.query.plan.RowExpr;
import io.annealdb.query.rows.Runs;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * The rows of one group of a {@link NumericSelect}, computed a run at a time: those of {@link
 * RawRows} or {@link AggregateRows}, without an object for each value.
 */
final class ComputedRows implements StoredRows {
    /** The inputs of the rows, LIMIT and OFFSET applied. */
    interface Source {
        boolean hasNext();

        /** Adds the next rows, at least one; only after {@link #hasNext}. */
        void moveTo(RunBuilder out, int rowsMax);
    }

    private final NumericSelect select;
    private final SeriesKey series;
    private final Source source;

    /** By input: the bits that fill() gives a row without a value; null for none. */
    private final Long[] fillers;

    private SeriesColumns run; // null once all its rows were given
    private StoredRun shown; // the same; null until it is needed
    private int row;

    ComputedRows(NumericSelect select, GroupKey group, Source source) {
        this.select = select;
        this.series = group.series();
        this.source = source;
        this.fillers = new Long[select.inputs().length];
        if (select.bound().select().fill() instanceof Fill.Number number) {
            Arrays.setAll(fillers, input -> Values.bits(select.inputs()[input], number.value()));
        }
    }

    @Override
    public SeriesKey series() {
        return series;
    }

    @Override
    public boolean hasNext() {
        return run != null || source.hasNext();
    }

    @Override
    public Object[] next() {
        Column[] columns = current().columns();
        Object[] values = new Object[1 + columns.length];
        values[0] = run.times()[row];
        for (int i = 0; i < columns.length; i++) {
            values[1 + i] = OutputRows.shown(Values.of(columns[i], row));
        }
        skip(1);
        return values;
    }

    @Override
    public RowBlock nextBlock(int rowsMax) {
        int size = Math.min(rowsMax, current().size() - row);
        if (shown == null) {
            shown = Runs.rowByRow(0, run, run.size(), select.outputs());
        }
        StoredRun[] runs = new StoredRun[size];
        int[] offsets = new int[size];
        for (int i = 0; i < size; i++) {
            runs[i] = shown;
            offsets[i] = row + i;
        }
        skip(size);
        return new RowBlock(size, runs, offsets);
    }

    /** For a caller who takes rows in no other way. A float that is not finite stands for null. */
    SeriesColumns nextRun() {
        SeriesColumns next = current();
        skip(next.size());
        return next;
    }

    /** Whether one block can have all rows that are left; there must be some. */
    boolean fitOneBlock() {
        current();
        return !source.hasNext();
    }

    private void skip(int rows) {
        row += rows;
        if (row == run.size()) {
            run = null;
            shown = null;
            row = 0;
        }
    }

    private SeriesColumns current() {
        if (!hasNext()) {
            throw new NoSuchElementException("no more rows");
        }
        if (run == null) {
            run = outputs(inputs());
        }
        return run;
    }

    private SeriesColumns inputs() {
        int rowsMax = RunLength.of(select.bound());
        RunBuilder rows = new RunBuilder(select.inputs(), rowsMax);
        do {
            source.moveTo(rows, rowsMax - rows.size());
        } while (rows.size() < rowsMax && source.hasNext());
        SeriesColumns inputs = rows.build(series);
        for (int input = 0; input < fillers.length; input++) {
            fill(input, inputs.columns()[input]);
        }
        return inputs;
    }

    private void fill(int input, Column column) {
        boolean repeats = OutputRows.repeatsPrevious(select.bound());
        boolean known = fillers[input] != null;
        if (!repeats && !known) {
            return;
        }
        long filler = known ? fillers[input] : 0;
        for (int at = 0; at < column.bits().length; at++) {
            if (!column.has(at)) {
                column.bits()[at] = filler;
                column.present()[at] = known;
            } else if (repeats) {
                filler = column.bits()[at];
                known = true;
            }
        }
        fillers[input] = known ? filler : null;
    }

    private SeriesColumns outputs(SeriesColumns inputs) {
        List<RowExpr> outputs = select.bound().outputs();
        Column[] columns = new Column[outputs.size()];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = outputs.get(i).of(inputs.columns(), inputs.size());
        }
        return new SeriesColumns(series, inputs.times(), columns);
    }
}
