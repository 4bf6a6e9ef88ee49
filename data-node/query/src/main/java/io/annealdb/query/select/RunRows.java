package io.annealdb.query.select;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.RowBlock;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRows;
import io.annealdb.query.StoredRun;
import io.annealdb.query.partial.Values;
import io.annealdb.query.rows.Runs;
import java.util.NoSuchElementException;

/** The rows of one run that has a column for each of the answer. For one thread. */
final class RunRows implements StoredRows {
    private final SeriesColumns run;
    private final StoredColumns shown;
    private StoredRun byRow; // null until it is needed
    private int row;

    RunRows(SeriesColumns run, StoredColumns shown) {
        this.run = run;
        this.shown = shown;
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
        Column[] columns = run.columns();
        Object[] values = new Object[1 + columns.length];
        values[0] = run.times()[row];
        for (int i = 0; i < columns.length; i++) {
            values[1 + i] = OutputRows.shown(Values.of(columns[i], row));
        }
        row++;
        return values;
    }

    @Override
    public RowBlock nextBlock(int rowsMax) {
        int size = Math.min(rowsMax, run.size() - row);
        if (byRow == null) {
            byRow = Runs.rowByRow(0, run, run.size(), shown);
        }
        StoredRun[] runs = new StoredRun[size];
        int[] offsets = new int[size];
        for (int i = 0; i < size; i++) {
            runs[i] = byRow;
            offsets[i] = row++;
        }
        return new RowBlock(size, runs, offsets);
    }

    /** All rows at once, for a caller who has taken none. */
    SeriesColumns takeAll() {
        row = run.size();
        return run;
    }
}
