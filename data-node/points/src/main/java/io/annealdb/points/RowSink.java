package io.annealdb.points;

/** Takes in what an aggregate reads, series by series. For one thread. */
public interface RowSink {
    /**
     * Takes rows in by what they come to.
     *
     * @return false if the rows themselves are needed; then nothing was taken
     */
    boolean takes(SeriesSummary summary);

    /** False if it {@link #takes} no summary of these times, so that none need be read. */
    default boolean mayTake(long minTime, long maxTime) {
        return true;
    }

    /**
     * @param rows good until this returns
     */
    void take(SeriesColumns rows);

    /** How the values of a series have to come; each piece is in order of time in any case. */
    enum Order {
        /** As whole rows, in order of time. */
        ROWS,
        /** Those of each field in order of time; a row's fields may be in different pieces. */
        FIELDS,
        ANY
    }

    default Order order() {
        return Order.ROWS;
    }

    /**
     * The row of a series that may be all that is needed of it; else the value of each field at
     * that edge is.
     */
    enum Edge {
        NONE,
        FIRST,
        LAST
    }

    default Edge edge() {
        return Edge.NONE;
    }

    /**
     * Whether no row of a series is needed, since others of its group have given each field nearer
     * to the {@link #edge}.
     *
     * @param time no row of the series is nearer
     */
    default boolean hasNearerRows(SeriesKey series, long time) {
        return false;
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
