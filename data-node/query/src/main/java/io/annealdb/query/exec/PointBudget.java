package io.annealdb.query.exec;

import io.annealdb.query.QueryException;
import java.util.function.Supplier;

/**
 * Holds a statement to {@code max-select-point}: it counts the stored rows that meet the condition,
 * whether they come here or shards aggregate them. For one thread.
 */
public final class PointBudget {
    private final long pointsMax;
    private long points;

    /**
     * @param pointsMax 0 for any number
     */
    public PointBudget(long pointsMax) {
        this.pointsMax = pointsMax;
    }

    /** The same as shards are asked for it: with the number of its rows, where that matters. */
    public TotalsQuestion counting(TotalsQuestion question) {
        return pointsMax == 0
                ? question
                : new TotalsQuestion(question.series(), question.what().countingTo(pointsMax));
    }

    /**
     * @throws QueryException if these are more than the statement may read
     */
    public void add(long count) {
        points += count;
        if (pointsMax > 0 && points > pointsMax) {
            throw QueryException.overLimit(
                    "max-select-point limit exceeed: (" + points + "/" + pointsMax + ")");
        }
    }

    /** Reads rows that count at another time. */
    public <T> T uncounted(Supplier<T> read) {
        long before = points;
        points = 0;
        try {
            return read.get();
        } finally {
            points = before;
        }
    }

    /** For {@link #rewind}. */
    public long mark() {
        return points;
    }

    /** What was counted since a mark will be read again, and counts then. */
    public void rewind(long mark) {
        points = mark;
    }
}
