package io.annealdb.query.rows;

/** The rows of one group in the order of the answer. For one thread. */
public interface OrderedRows {
    /** The row that comes next; null at the end. It stays where it is until {@link #advance}. */
    SeriesCursor head();

    void advance();
}
