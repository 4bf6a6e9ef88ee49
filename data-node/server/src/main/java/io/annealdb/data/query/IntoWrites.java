package io.annealdb.data.query;

import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.PointsWriter;
import io.annealdb.data.write.WriteOutcome;
import io.annealdb.points.Rows;
import io.annealdb.points.parallel.SharedWork;
import io.annealdb.query.QueryException;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Writes the batches of one SELECT … INTO. A helper writes one while the statement reads the next.
 * Only one is under way at a time, so a later point has the higher stamp. For one thread.
 */
final class IntoWrites implements AutoCloseable {
    private record Done(int rows, WriteOutcome outcome) {}

    private final PointsWriter points;
    private final Executor helpers;
    private final String database;
    private final String policy;
    private SharedWork<Done> underWay; // null if none is
    private long written;
    private long dropped;
    private String whyDropped;

    /**
     * @param policy empty for the database's default
     */
    IntoWrites(PointsWriter points, Executor helpers, String database, String policy) {
        this.points = points;
        this.helpers = helpers;
        this.database = database;
        this.policy = policy;
    }

    /**
     * Waits for the batch before, and begins this one.
     *
     * @throws QueryException if the one before has failed
     */
    void begin(Rows batch) {
        await();
        underWay = new SharedWork<>(List.of(() -> write(batch)));
        helpers.execute(underWay::help);
    }

    /**
     * @param last may be empty
     * @return how many points were written in all
     * @throws QueryException if a write has failed, or points were refused
     */
    long finish(Rows last) {
        await();
        if (!last.isEmpty()) {
            count(write(last));
        }
        if (dropped > 0) {
            throw new QueryException("partial write: " + whyDropped + " dropped=" + dropped);
        }
        return written;
    }

    /** A statement that fails does not answer while one of its batches is being written. */
    @Override
    public void close() {
        await();
    }

    private Done write(Rows batch) {
        return new Done(batch.size(), points.write(database, policy, batch, Consistency.EACH_LIVE));
    }

    private void await() {
        SharedWork<Done> work = underWay;
        underWay = null;
        if (work != null) {
            work.finish().forEach(this::count);
        }
    }

    private void count(Done done) {
        if (!(done.outcome instanceof WriteOutcome.Written all)) {
            throw failure(done.outcome);
        }
        written += done.rows - all.dropped();
        dropped += all.dropped();
        if (whyDropped == null) {
            whyDropped = all.whyDropped().orElse(null);
        }
    }

    private QueryException failure(WriteOutcome outcome) {
        if (outcome instanceof WriteOutcome.DatabaseNotFound) {
            return new QueryException("database not found: " + database);
        }
        if (outcome instanceof WriteOutcome.PolicyNotFound missing) {
            return new QueryException(missing.message());
        }
        return QueryException.passing(
                outcome instanceof WriteOutcome.NotEnoughOwners few
                        ? few.message()
                        : ((WriteOutcome.Unavailable) outcome).message(),
                null);
    }
}
