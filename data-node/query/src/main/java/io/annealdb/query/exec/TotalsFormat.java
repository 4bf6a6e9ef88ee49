package io.annealdb.query.exec;

/** The newest form of totals that a caller reads; it reads those before it too. */
public enum TotalsFormat {
    /** Each bucket has a state of each call. */
    DENSE,

    /** A bucket may leave out the calls without values. */
    SPARSE,

    /** The values of a median or percentile may come as a counter for each number of a range. */
    COUNTERS
}
