package io.annealdb.query;

import io.annealdb.points.SeriesColumns;

/** Takes the rows of a statement series by series. Either method may end it by throwing. */
public interface RunSink {
    /** The runs of a series come one after the other, in order of time. */
    void add(SeriesColumns run);

    /** So many rows have been gathered for it, and more may follow before the first is added. */
    default void expect(long rows) {}
}
