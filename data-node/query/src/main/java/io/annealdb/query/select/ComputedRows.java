package io.annealdb.query.select;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.RowBlock;
import io.annealdb.query.StoredRows;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.partial.Values;
import io.annealdb.query.plan.RowExpr;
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

    private RunRows run; // the last that was computed; null before the first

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
        return hasComputedRows() || source.hasNext();
    }

    private boolean hasComputedRows() {
        return run != null && run.hasNext();
    }

    @Override
    public Object[] next() {
        return current().next();
    }

    @Override
    public RowBlock nextBlock(int rowsMax) {
        return current().nextBlock(rowsMax);
    }

    /** For a caller who takes rows in no other way. A float that is not finite stands for null. */
    SeriesColumns nextRun() {
        return current().takeAll();
    }

    /** Whether one block can have all rows that are left; there must be some. */
    boolean fitOneBlock() {
        current();
        return !source.hasNext();
    }

    private RunRows current() {
        if (!hasNext()) {
            throw new NoSuchElementException("no more rows");
        }
        if (!hasComputedRows()) {
            run = new RunRows(outputs(inputs()), select.outputs());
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
