package io.annealdb.query.select;

import io.annealdb.query.RowBlock;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRows;
import io.annealdb.query.StoredRun;
import io.annealdb.query.rows.OrderedRows;
import io.annealdb.query.rows.SeriesCursor;

/** The rows of one group where each column of the answer is a field or a tag as it is stored. */
final class PlainRows implements StoredRows {
    private final StoredColumns columns;
    private final RawRows rows;
    private final OrderedRows merged;

    /**
     * @param rows of the series merged
     */
    PlainRows(StoredColumns columns, RawRows rows, OrderedRows merged) {
        this.columns = columns;
        this.rows = rows;
        this.merged = merged;
    }

    @Override
    public boolean hasNext() {
        return rows.hasNext();
    }

    @Override
    public Object[] next() {
        return rows.next();
    }

    @Override
    public RowBlock nextBlock(int rowsMax) {
        int wanted = (int) Math.min(rowsMax, rows.left());
        StoredRun[] runs = new StoredRun[wanted];
        int[] at = new int[wanted];
        int size = 0;
        while (size < wanted && rows.hasNext()) {
            SeriesCursor head = merged.head();
            runs[size] = head.shown(columns);
            at[size++] = head.row();
            rows.pass();
        }
        return new RowBlock(size, runs, at);
    }
}
