package io.annealdb.query.exec;

import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.TimeRange;
import io.annealdb.query.SeriesSource;
import java.util.List;

/**
 * One shard, read from one owner, local or remote; closed after use. Scans go by series in order of
 * their keys, no time comes twice in one, and no row that has none of the fields.
 */
public interface ShardSource extends SeriesSource, AutoCloseable {
    long shard();

    /** The times that the shard may hold: those of its group. */
    TimeRange times();

    /** The series that the shard may hold. */
    default HashSlot slot() {
        return HashSlot.ALL;
    }

    /** Whether all times that the shard may hold lie in a range, its ends included. */
    default boolean isWithin(long minTime, long maxTime) {
        return minTime <= times().start() && times().end() - 1 <= maxTime;
    }

    /** Whether the shard can hold no time of a range, its ends included. */
    default boolean isOutside(long minTime, long maxTime) {
        return times().end() <= minTime || maxTime < times().start();
    }

    <A> A ask(Question<A> question);

    @Override
    default List<SeriesKey> series(SeriesPredicate where) {
        return ask(new NameQuestion.Series(where, Page.Wanted.all())).names();
    }

    @Override
    void close();
}
