package io.annealdb.query.select;

import io.annealdb.points.SeriesKey;
import io.annealdb.query.RowBlock;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRows;
import io.annealdb.query.StoredRun;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.rows.OrderedRows;
import io.annealdb.query.rows.SeriesCursor;

/** The rows of one group where each column of the answer is a field or a tag as it is stored. */
final class PlainRows implements StoredRows {
    /** Of a block as text, about. */
    private static final long BLOCK_BYTES = 1 << 20;

    private static final int VALUE_BYTES = 16;

    private final GroupKey group;
    private final StoredColumns columns;
    private final RawRows rows;
    private final OrderedRows merged;

    /**
     * @param rows of the series merged
     */
    PlainRows(GroupKey group, StoredColumns columns, RawRows rows, OrderedRows merged) {
        this.group = group;
        this.columns = columns;
        this.rows = rows;
        this.merged = merged;
    }

    @Override
    public SeriesKey series() {
        return group.series();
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
        return block(columns, rows, merged, rowsMax, BLOCK_BYTES);
    }

    /**
     * The next rows.
     *
     * @param bytesMax it ends with the row that makes it so large as text
     */
    static RowBlock block(
            StoredColumns columns, RawRows rows, OrderedRows merged, int rowsMax, long bytesMax) {
        long rowBytes = (long) VALUE_BYTES * columns.tags().length; // beside its strings
        int wanted = (int) Math.min(rowsMax, rows.left());
        StoredRun[] runs = new StoredRun[wanted];
        int[] at = new int[wanted];
        int size = 0;
        for (long bytes = 0; size < wanted && bytes < bytesMax && rows.hasNext(); ) {
            SeriesCursor head = merged.head();
            StoredRun run = head.shown(columns);
            int row = head.row();
            for (int end = row + merged.consecutive(wanted - size);
                    row < end && bytes < bytesMax;
                    row++) {
                bytes += rowBytes + run.textBytes(row);
                runs[size] = run;
                at[size++] = row;
            }
            rows.pass(row - head.row());
        }
        return new RowBlock(size, runs, at);
    }
}
