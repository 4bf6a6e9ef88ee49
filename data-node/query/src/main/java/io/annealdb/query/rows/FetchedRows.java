package io.annealdb.query.rows;

import io.annealdb.points.RowPicker;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.query.SeriesSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * A shard whose rows for a scan are in memory. It serves that scan, and the same of some of its
 * series; any other goes to the shard.
 */
final class FetchedRows implements SeriesSource {
    private final SeriesSource shard;
    private final ShardContent.Scan fetched;
    private final HeldRuns<SeriesColumns> runs;

    FetchedRows(SeriesSource shard, ShardContent.Scan fetched, List<SeriesColumns> runs) {
        this.shard = shard;
        this.fetched = fetched;
        this.runs = new HeldRuns<>(runs, SeriesColumns::series);
    }

    SeriesSource shard() {
        return shard;
    }

    boolean isEmpty() {
        return runs.all().isEmpty();
    }

    /** Only those that have rows in the scan. */
    @Override
    public List<SeriesKey> series(SeriesPredicate predicate) {
        List<SeriesKey> series = new ArrayList<>();
        for (SeriesColumns run : runs(predicate)) {
            if (series.isEmpty() || !series.getLast().equals(run.series())) {
                series.add(run.series());
            }
        }
        return series;
    }

    /**
     * @param scan of no other series than were fetched
     */
    @Override
    public Iterator<SeriesColumns> scan(ShardContent.Scan scan) {
        boolean covered =
                scan.minTime() == fetched.minTime()
                        && scan.maxTime() == fetched.maxTime()
                        && scan.ascending() == fetched.ascending()
                        && picker(scan).equals(picker(fetched))
                        && scan.filteredRowsMax() <= fetched.filteredRowsMax()
                        && scan.filteredRanking().equals(fetched.filteredRanking())
                        && scan.fields().equals(fetched.fields())
                        && scan.ranges().equals(fetched.ranges());
        return covered ? runs(scan.series()).iterator() : shard.scan(scan);
    }

    private static Optional<RowPicker> picker(ShardContent.Scan scan) {
        return scan.filter().map(ShardContent.Filter::picker);
    }

    private List<SeriesColumns> runs(SeriesPredicate predicate) {
        return isEmpty() || predicate.equals(fetched.series()) ? runs.all() : runs.of(predicate);
    }
}
