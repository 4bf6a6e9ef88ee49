package io.annealdb.data.query;

import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.PointsWriter;
import io.annealdb.data.write.WriteOutcome;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryResult;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.ast.Source;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * SELECT … INTO: the rows of an answer become points, the tags that they are grouped by tags, their
 * columns fields, but for the tags of top() and bottom(). A row that has no value is no point.
 *
 * <pre>
 *   QueryResult ─▶ batches of points ─▶ PointsWriter ─▶ how many were written
 * </pre>
 */
final class SelectInto {
    private static final int BATCH_ROWS = 10_000;

    /** A batch with long texts has fewer rows. */
    private static final long BATCH_HEAP_BYTES = 4 << 20;

    private static final List<String> COLUMNS = List.of("time", "written");

    private final PointsWriter points;

    SelectInto(PointsWriter points) {
        this.points = points;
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
        String named = context.policyOr(target.retentionPolicy());
        String policy = named == null ? "" : named;
        Outcome outcome = new Outcome();
        Rows.Builder batch = new Rows.Builder();
        while (answer.hasNext()) {
            ResultSeries series = answer.next();
            String name = target.name().isEmpty() ? series.name() : target.name();
            SeriesKey ofSeries = SeriesKey.of(name, series.tags());
            outcome.from(series.name());
            Iterator<Object[]> rows = series.rows();
            Long before = null;
            while (rows.hasNext()) {
                Object[] row = rows.next();
                if (series.pointTags() == 0 && row[0].equals(before)) {
                    outcome.replaced++;
                }
                before = (Long) row[0];
                Map<String, FieldValue> fields = fields(series, row);
                if (!fields.isEmpty()) {
                    SeriesKey key = series.pointTags() == 0 ? ofSeries : key(name, series, row);
                    batch.add(key, (Long) row[0], Stamp.NONE, fields);
                }
                if (batch.size() == BATCH_ROWS || batch.heapBytes() >= BATCH_HEAP_BYTES) {
                    store(database, policy, batch.build(), outcome);
                    batch = new Rows.Builder();
                }
            }
        }
        if (batch.size() > 0) {
            store(database, policy, batch.build(), outcome);
        }
        outcome.tell(context, target.name().isEmpty());
        Object[] written = {0L, outcome.written};
        return QueryResult.of(
                List.of(
                        new ResultSeries(
                                "result",
                                Map.of(),
                                COLUMNS,
                                true,
                                List.<Object[]>of(written).iterator())));
    }

    /** What has become of the rows so far. */
    private static final class Outcome {
        private long written;
        private long dropped;
        private String whyDropped;
        private long replaced; // rows that share series and time with the one before
        private String source;
        private boolean severalSources;

        void from(String measurement) {
            severalSources |= source != null && !source.equals(measurement);
            source = measurement;
        }

        /**
         * @throws QueryException if points were refused
         */
        void tell(QueryContext context, boolean copies) {
            if (dropped > 0) {
                throw new QueryException("partial write: " + whyDropped + " dropped=" + dropped);
            }
            if (replaced > 0) {
                context.note(
                        replaced
                                + " rows have the time of another row in their series: of each"
                                + " field the last value stays. Tags that are not grouped by are"
                                + " written as fields; GROUP BY * keeps them, and their series"
                                + " apart");
            }
            if (severalSources && !copies) {
                context.note(
                        "several measurements were written into one: of points with the same tags,"
                                + " time and field the last one stays. INTO …:MEASUREMENT keeps them"
                                + " apart");
            }
        }
    }

    /** Of a point that has tags of its own. */
    private static SeriesKey key(String name, ResultSeries series, Object[] row) {
        Map<String, String> tags = new HashMap<>(series.tags());
        for (int i = row.length - series.pointTags(); i < row.length; i++) {
            if (row[i] != null) {
                tags.put(series.columns().get(i), (String) row[i]);
            }
        }
        return SeriesKey.of(name, tags);
    }

    /** A column that is named time, as the first one is, can be no field. */
    private static Map<String, FieldValue> fields(ResultSeries series, Object[] row) {
        Map<String, FieldValue> fields = new LinkedHashMap<>();
        for (int i = 1; i < row.length - series.pointTags(); i++) {
            String column = series.columns().get(i);
            if (row[i] != null && !column.equals("time")) {
                fields.put(column, value(row[i]));
            }
        }
        return fields;
    }

    private static FieldValue value(Object value) {
        if (value instanceof Double number) {
            return new FieldValue.FloatValue(number);
        }
        if (value instanceof Long number) {
            return new FieldValue.IntegerValue(number);
        }
        return value instanceof Boolean truth
                ? new FieldValue.BooleanValue(truth)
                : new FieldValue.StringValue((String) value);
    }

    private void store(String database, String policy, Rows rows, Outcome sum) {
        WriteOutcome outcome = points.write(database, policy, rows, Consistency.EACH_LIVE);
        if (outcome instanceof WriteOutcome.Written all) {
            sum.written += rows.size() - all.dropped();
            sum.dropped += all.dropped();
            if (sum.whyDropped == null) {
                sum.whyDropped = all.whyDropped().orElse(null);
            }
            return;
        }
        if (outcome instanceof WriteOutcome.DatabaseNotFound) {
            throw new QueryException("database not found: " + database);
        }
        if (outcome instanceof WriteOutcome.PolicyNotFound missing) {
            throw new QueryException(missing.message());
        }
        throw QueryException.passing(
                outcome instanceof WriteOutcome.NotEnoughOwners few
                        ? few.message()
                        : ((WriteOutcome.Unavailable) outcome).message(),
                null);
    }
}
