package io.annealdb.query.rows;

/** The rows of one group in the order of the answer. For one thread. */
public interface OrderedRows {
    /** The row that comes next; null at the end. It stays where it is until {@link #advance}. */
    SeriesCursor head();

    void advance();

    /**
     * How many rows of the head's run are known to come next, its own included: 1 to {@code
     * rowsMax}.
     */
    default int consecutive(int rowsMax) {
        return 1;
    }

    /** Goes on after some {@link #consecutive} rows, at least one. */
    default void advance(int rows) {
        if (rows > 1) {
            head().skip(rows - 1);
        }
        advance();
    }
}
