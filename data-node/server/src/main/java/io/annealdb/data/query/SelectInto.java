package io.annealdb.data.query;

import com.google.common.base.Strings;
import io.annealdb.data.write.PointsWriter;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryResult;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.ast.Source;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * SELECT … INTO: writes the rows of an answer as points.
 *
 * <pre>
 *   QueryResult ─▶ AnswerPoints ─▶ IntoWrites ─▶ PointsWriter ─▶ how many were written
 * </pre>
 */
final class SelectInto {
    private static final List<String> COLUMNS = List.of("time", "written");

    private final PointsWriter points;
    private final Executor helpers;

    SelectInto(PointsWriter points, Executor helpers) {
        this.points = points;
        this.helpers = helpers;
    }

    /**
     * Reads the answer to its end. What was written before an error stays: the statement may be run
     * again. Points that are refused, for their type or their age, do not keep the rest from being
     * written: they are an error in the end.
     *
     * @param target its name is empty where each series goes to its own measurement
     * @throws QueryException if the answer or a write fails
     */
    QueryResult write(QueryResult answer, Source.Measurement target, QueryContext context) {
        String database = context.databaseOr(target.database());
        String policy = Strings.nullToEmpty(context.policyOr(target.retentionPolicy()));
        try (IntoWrites writes = new IntoWrites(points, helpers, database, policy)) {
            AnswerPoints batches = new AnswerPoints(target.name(), writes::begin);
            String source = null;
            boolean severalSources = false;
            while (answer.hasNext()) {
                ResultSeries series = answer.next();
                severalSources |= source != null && !source.equals(series.name());
                source = series.name();
                batches.add(series);
            }
            long written = writes.finish(batches.rest());
            noteCollisions(batches.replaced(), severalSources && !target.name().isEmpty(), context);
            List<Object[]> rows = List.<Object[]>of(new Object[] {0L, written});
            return QueryResult.of(
                    List.of(new ResultSeries("result", Map.of(), COLUMNS, true, rows.iterator())));
        }
    }

    private static void noteCollisions(long replaced, boolean merged, QueryContext context) {
        if (replaced > 0) {
            context.note(
                    replaced
                            + " rows have the time of another row in their series: of each"
                            + " field the last value stays. Tags that are not grouped by are"
                            + " written as fields; GROUP BY * keeps them, and their series"
                            + " apart");
        }
        if (merged) {
            context.note(
                    "several measurements were written into one: of points with the same tags,"
                            + " time and field the last one stays. INTO …:MEASUREMENT keeps them"
                            + " apart");
        }
    }
}
