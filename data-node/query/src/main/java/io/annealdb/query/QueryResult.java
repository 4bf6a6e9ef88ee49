package io.annealdb.query;

import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * The answer to one statement: series by series, computed as they are asked for. Any call may throw
 * {@link QueryException}. Closed by the caller, read to the end or not.
 */
public interface QueryResult extends Iterator<ResultSeries>, AutoCloseable {
    /**
     * The first series of the answer, mostly all, many at a time, where they have few rows each,
     * stored ones or results of aggregates; empty if all must be asked for one by one. To be called
     * before that, if at all. Series that follow the last block are asked for one by one.
     */
    default Optional<Iterator<SeriesBlock>> blocks() {
        return Optional.empty();
    }

    @Override
    void close();

    /** An answer that is known already. */
    static QueryResult of(List<ResultSeries> series) {
        return of(series.iterator(), () -> {});
    }

    /**
     * @param whenClosed may be called more than once
     */
    static QueryResult of(Iterator<ResultSeries> each, Runnable whenClosed) {
        return new QueryResult() {
            @Override
            public boolean hasNext() {
                return each.hasNext();
            }

            @Override
            public ResultSeries next() {
                if (!each.hasNext()) {
                    throw new NoSuchElementException("no more series");
                }
                return each.next();
            }

            @Override
            public void close() {
                whenClosed.run();
            }
        };
    }
}
