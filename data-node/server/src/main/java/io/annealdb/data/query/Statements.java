package io.annealdb.data.query;

import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.ast.Statement;
import java.util.List;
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

    /** Whether it is a SELECT that changes nothing, and whose first read is known with its plan. */
    static boolean mayBePreparedTogether(Statement statement) {
        return statement instanceof SelectStatement select
                && !select.changes()
                && select.seriesLimit() == 0
                && select.seriesOffset() == 0;
    }

    /**
     * As {@link #prepare}, for such SELECTs that follow one another: their first reads share one
     * round trip.
     *
     * @return the answers to some of the first, perhaps to none; the others, as one that fails, are
     *     to be executed by themselves
     */
    default List<StatementAnswer> prepareTogether(
            List<SelectStatement> selects, QueryRequest request, RunningQuery running) {
        return List.of();
    }
}
