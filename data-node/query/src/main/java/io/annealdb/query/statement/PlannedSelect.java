package io.annealdb.query.statement;

import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryResult;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.exec.Assumptions;
import io.annealdb.query.exec.Inquiry;
import io.annealdb.query.exec.OutdatedPlanException;
import io.annealdb.query.exec.ReadBudget;
import io.annealdb.query.exec.ShardCatalog;
import io.annealdb.query.select.SelectStart;
import java.util.List;

/**
 * A SELECT whose first round trip is shared with other statements. For one thread.
 *
 * <pre>
 *   {@link #plan} ─▶ the caller asks ─▶ {@link #result}
 *     └──── anything fails ──┴─▶ {@link #abandon}
 * </pre>
 */
public final class PlannedSelect {
    private final SelectStatement statement;
    private final QueryContext attempt;
    private final SelectStart start;

    /**
     * @param readBudget of all of them
     */
    public PlannedSelect(
            SelectStatement statement,
            ShardCatalog shards,
            ReadBudget readBudget,
            QueryContext context) {
        this.statement = statement;
        this.attempt = context.part();
        this.start = new SelectStart(shards, Assumptions.of(shards), readBudget, attempt);
    }

    /**
     * @param statements how many share the round trip
     * @return what shards are to be asked
     * @throws QueryException or {@link OutdatedPlanException} if it is to be executed by itself
     */
    public List<Inquiry<?>> plan(int statements) {
        return start.beginWithOthers(statement, statements);
    }

    /**
     * As {@link SelectExecutor#prepare}, once shards have answered.
     *
     * @throws OutdatedPlanException if it is to be executed by itself
     */
    public QueryResult result() {
        return start.answered();
    }

    /** Gives back all that it holds. */
    public void abandon() {
        start.abandon();
        attempt.room().close();
    }
}
