package io.annealdb.query.statement;

import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.QueryResult;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.RunSink;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.exec.Assumptions;
import io.annealdb.query.exec.OutdatedPlanException;
import io.annealdb.query.exec.ShardCatalog;
import io.annealdb.query.select.SelectStart;
import java.util.List;

/**
 * Answers SELECT from shards; what INTO says is the caller's to do with the answer. Stateless: any
 * number of threads may use one.
 */
public final class SelectExecutor {
    private final ShardCatalog shards;

    public SelectExecutor(ShardCatalog shards) {
        this.shards = shards;
    }

    /**
     * Begins to answer. What is wrong with the statement is thrown here; what goes wrong while
     * shards are read, by the result.
     *
     * @throws QueryException with InfluxDB's text
     */
    public QueryResult execute(SelectStatement statement, QueryContext context) {
        QueryContext attempt = context.part();
        try {
            return new SelectStart(shards, Assumptions.of(shards), attempt).begin(statement);
        } catch (OutdatedPlanException e) {
            attempt.room().close(); // with what its subqueries hold
            return prepare(statement, context);
        }
    }

    /** As {@link #execute}, but assumes nothing, and reads no rows before the result is read. */
    public QueryResult prepare(SelectStatement statement, QueryContext context) {
        return new SelectStart(shards, Assumptions.none(shards), context).begin(statement);
    }

    /**
     * Reads the stored rows of a statement that only names fields, measurements and a condition.
     * Series come in any order, so no tags are planned and no groups are made.
     *
     * @throws QueryException with InfluxDB's text
     */
    public void scan(SelectStatement statement, QueryContext context, RunSink runs) {
        try {
            scan(statement, Assumptions.of(shards), context.part(), runs);
        } catch (OutdatedPlanException e) {
            scan(statement, Assumptions.none(shards), context.part(), runs);
        }
    }

    private void scan(
            SelectStatement statement,
            Assumptions assumptions,
            QueryContext attempt,
            RunSink runs) {
        try (QueryMemory.Room room = attempt.room()) {
            new SelectStart(shards, assumptions, attempt).scan(statement, runs);
        }
    }

    /**
     * EXPLAIN: what the statement would read.
     *
     * @throws QueryException with InfluxDB's text
     */
    public QueryResult explain(SelectStatement statement, QueryContext context) {
        List<Object[]> lines =
                new SelectStart(shards, Assumptions.none(shards), context)
                        .explain(statement).stream().map(line -> new Object[] {line}).toList();
        return QueryResult.of(List.of(ResultSeries.table(null, List.of("QUERY PLAN"), lines)));
    }
}
