package io.annealdb.data.query;

import io.annealdb.points.ShardId;
import io.annealdb.query.RunSink;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.ast.Statement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The door to queries. Any thread may use it. */
public interface Statements {
    /**
     * Begins a query; its statements are executed under it.
     *
     * @param text its statements as others may see them, without passwords; made when one looks
     * @param database of the request; may be empty
     * @throws io.annealdb.query.QueryException if too many run
     */
    RunningQuery begin(Supplier<String> text, String database);

    /** As {@link #begin}, however many run: for statements that only show queries or end them. */
    default RunningQuery beginAboutQueries(Supplier<String> text, String database) {
        return begin(text, database);
    }

    /**
     * Executes a statement, or begins to: a SELECT is computed as its answer is read. The answer
     * must be closed.
     *
     * @throws io.annealdb.query.QueryException if it cannot be executed
     */
    StatementAnswer execute(Statement statement, QueryRequest request, RunningQuery running);

    /**
     * As {@link #execute}, for an answer that is read after others: it knows which shards are not
     * whole, but computes and holds no totals until then.
     */
    default StatementAnswer prepare(
            Statement statement, QueryRequest request, RunningQuery running) {
        return execute(statement, request, running);
    }

    /**
     * As {@link io.annealdb.query.statement.SelectExecutor#scan}.
     *
     * @return the shards that no whole owner was read of
     * @throws UnsupportedOperationException unless it serves the node's clients
     */
    default Set<ShardId> scan(
            SelectStatement select, QueryRequest request, RunningQuery running, RunSink runs) {
        throw new UnsupportedOperationException("no scans here: " + select);
    }

    /** Statements that were begun together. For one thread. */
    interface Joint extends AutoCloseable {
        /** Of no statements. */
        Joint NONE = readLater -> Optional.empty();

        /**
         * As {@link #execute} or {@link #prepare}, for the next of them.
         *
         * @return empty after the last
         */
        Optional<StatementAnswer> next(boolean readLater);

        /** Gives back what those hold whose answers were not taken. */
        @Override
        default void close() {}
    }

    /**
     * Begins some of the first of a request's remaining statements, so that their first reads share
     * one round trip; perhaps none. What goes wrong is thrown when its statement is next.
     */
    default Joint beginTogether(
            List<Statement> statements, QueryRequest request, RunningQuery running) {
        return Joint.NONE;
    }
}
