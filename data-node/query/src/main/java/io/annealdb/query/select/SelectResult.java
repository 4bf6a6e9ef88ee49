package io.annealdb.query.select;

import io.annealdb.query.QueryResult;

/** The answer to a SELECT, which can begin before it is asked for. */
interface SelectResult extends QueryResult {
    /**
     * Announces the short reads that it will begin with, as far as they are known; reads nothing.
     */
    void expectReads();

    /** Reads what must be known before the first row, and gives nothing. */
    void readAhead();
}
