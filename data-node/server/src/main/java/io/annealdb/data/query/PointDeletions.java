package io.annealdb.data.query;

import io.annealdb.data.write.DeleteOutcome;
import io.annealdb.data.write.DeleteWriter;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.ast.DeletingStatement;
import io.annealdb.query.plan.TimeSplit;
import io.annealdb.query.statement.DeleteCheck;
import io.annealdb.query.statement.DeletePlan;
import java.util.SortedMap;

/**
 * DELETE, and what comes to the same: a series and a measurement are there as long as a point of
 * theirs is, so dropping them removes all points.
 */
final class PointDeletions {
    private final DeleteWriter deletes;

    PointDeletions(DeleteWriter deletes) {
        this.deletes = deletes;
    }

    /**
     * @param readings those of the check
     */
    void execute(
            DeletingStatement statement,
            DeleteCheck check,
            ShardReadings readings,
            QueryContext context) {
        if (statement instanceof DeletingStatement.DropMeasurement drop) {
            SeriesPredicate series = new SeriesPredicate.MeasurementIs(drop.name());
            delete(context.database(), new DeletePlan(series, Long.MIN_VALUE, Long.MAX_VALUE));
            return;
        }
        DeletingStatement.Delete points =
                statement instanceof DeletingStatement.DropSeries drop
                        ? points(drop, context.now())
                        : (DeletingStatement.Delete) statement;
        if (check.passes(points)) {
            DeletePlan plan = DeletePlan.of(points, context.now());
            if (plan.selectsByMissingTag()) {
                requireAllChecked(readings.incomplete());
            }
            delete(context.database(), plan);
        }
    }

    /** A shard that is away would get the delete as a hint, whatever fields it has. */
    private static void requireAllChecked(SortedMap<ShardId, String> incomplete) {
        if (!incomplete.isEmpty()) {
            ShardId shard = incomplete.firstKey();
            throw QueryException.passing(
                    ("nothing is deleted: shard %s: %s, so it is unknown whether WHERE names a field"
                                    + " there, which would delete all series. Repeat it later, or"
                                    + " name the values to delete with =")
                            .formatted(shard, incomplete.get(shard)),
                    null);
        }
    }

    private static DeletingStatement.Delete points(DeletingStatement.DropSeries drop, long now) {
        TimeSplit where = TimeSplit.of(drop.condition(), now);
        if (where.min() != null || where.max() != null) {
            throw new QueryException("DROP SERIES doesn't support time in WHERE clause");
        }
        return new DeletingStatement.Delete(drop.sources(), drop.condition());
    }

    private void delete(String database, DeletePlan plan) {
        if (plan.isEmpty()) {
            return;
        }
        DeleteOutcome outcome =
                deletes.delete(database, null, plan.series(), plan.minTime(), plan.maxTime());
        if (outcome instanceof DeleteOutcome.DatabaseNotFound missing) {
            throw new QueryException(missing.message());
        }
        if (outcome instanceof DeleteOutcome.PolicyNotFound missing) {
            throw new QueryException(missing.message());
        }
        if (outcome instanceof DeleteOutcome.Failed failed) {
            throw QueryException.passing(failed.message(), null);
        }
    }
}
