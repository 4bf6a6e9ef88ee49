package io.annealdb.points;

/** Takes in what an aggregate reads, series by series. For one thread. */
public interface RowSink {
    /**
     * Takes rows in by what they come to.
     *
     * @return false if the rows themselves are needed; then nothing was taken
     */
    boolean takes(SeriesSummary summary);

    /**
     * @param rows good until this returns
     */
    void take(SeriesColumns rows);

    /** The row of a series that may be all that is needed of it. */
    enum Edge {
        NONE,
        FIRST,
        LAST
    }

    default Edge edge() {
        return Edge.NONE;
    }

    /**
     * Takes in the row at the {@link #edge} of a series, in place of all its rows.
     *
     * @return false if others are needed too; then nothing was taken
     */
    default boolean takesEdge(SeriesColumns row) {
        return false;
    }
}
