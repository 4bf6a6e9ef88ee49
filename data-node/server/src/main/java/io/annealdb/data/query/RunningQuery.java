package io.annealdb.data.query;

import io.annealdb.query.QueryException;
import io.annealdb.query.QueryMemory;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A query that counts as running until it is closed. */
public interface RunningQuery extends AutoCloseable {
    /** From any thread: the query ends at its next look, or at once if it waits for a peer. */
    void cancel();

    /**
     * What loops ask: whether to stop. Past its time the question itself throws {@link
     * QueryException}.
     */
    BooleanSupplier cancelled();

    /**
     * @throws QueryException if the query is to end
     */
    default void check() {
        if (cancelled().getAsBoolean()) {
            throw new QueryException("query interrupted");
        }
    }

    /** Whether it was cancelled, or is ended for the heap; for any thread. */
    default boolean isEnded() {
        return false;
    }

    /** Tells the log whose it is: a user's, "" if nobody has logged in, at an address. */
    default void askedBy(String user, String address) {}

    /** Tells the log how many more rows the client was sent. */
    default void answered(long rows) {}

    /** What it may hold in memory; closed with it. */
    QueryMemory.Room room();

    /** Makes calls to peers, which break off when the query is to end. */
    <T> T call(Supplier<T> peers);

    @Override
    void close();
}
