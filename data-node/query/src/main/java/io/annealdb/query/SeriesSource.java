package io.annealdb.query;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import java.util.Iterator;
import java.util.List;

/** Series that a SELECT reads: stored in a shard, or the answer to a subquery. For one thread. */
public interface SeriesSource {
    /** Series with a visible point, sorted by key. */
    List<SeriesKey> series(SeriesPredicate predicate);

    /**
     * The same for one who scans them next.
     *
     * @param held rows that are buffered for those scans count in its room, and go with it
     */
    default List<SeriesKey> series(SeriesPredicate predicate, QueryContext held) {
        return series(predicate);
    }

    /**
     * Runs of at most some thousand rows, series by series, each in order of time. A field that the
     * source does not have is a column without values. May be an {@link OpenScan}.
     */
    Iterator<SeriesColumns> scan(ShardContent.Scan scan);

    /** The same, for one who reads other sources first: the work may begin at once. */
    default Iterator<SeriesColumns> scanSoon(ShardContent.Scan scan) {
        return scan(scan);
    }
}
