package io.annealdb.storage.shard.read;

import com.google.common.collect.AbstractIterator;
import com.google.common.math.LongMath;
import io.annealdb.points.SeriesColumns;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.Iterator;
import java.util.function.Function;
import java.util.function.Predicate;
import org.roaringbitmap.RoaringBitmap;

/**
 * Narrows a scan for the newest or oldest rows of a measurement to the time that has them. Where
 * series come and go, most have no row in that time, and are not looked at. For one search.
 */
final class EdgeSearch {
    /** The shortest step is this part of the time. */
    private static final int STEPS = 4_096;

    /** Steps grow so many times, and shrink twice as fast where they meet many series at once. */
    private static final int GROWTH = 4;

    private static final int TRIES_MAX = 32;

    /** A step that brings in less than this part of the series is not too long. */
    private static final int STEP_SHARE = 64;

    /** All tries together read at most this part of the series, in vain if rows are rare. */
    private static final int READ_SHARE = 4;

    /** And at most so many rows: the search cannot be cancelled, and has one thread. */
    private static final long ROWS_MAX = 1 << 19;

    private final Snapshot snapshot;
    private final ShardView.Scan scan;
    private final boolean earliest;
    private final long first;
    private final long last;
    private long rowsLeft = ROWS_MAX;

    EdgeSearch(Snapshot snapshot, ShardView.Scan scan, boolean earliest) {
        this.snapshot = snapshot;
        this.scan = scan;
        this.earliest = earliest;
        this.first = Math.max(scan.minTime(), snapshot.minTime());
        this.last = Math.min(scan.maxTime(), snapshot.maxTime());
    }

    /**
     * @param series that the whole scan would look for
     * @param suffices whether some rows that the filter has picked make all farther ones needless
     * @return the scan itself if no shorter time was found
     */
    ShardView.Scan narrow(
            RoaringBitmap series,
            Function<ShardView.Scan, Iterator<SeriesColumns>> reader,
            Predicate<Iterator<SeriesColumns>> suffices) {
        long total = first < last ? LongMath.saturatedSubtract(last, first) : 0;
        long all = count(series, scan);
        long shortest = total / STEPS + 1;
        long step = shortest;
        long covered = 0;
        long read = 0;
        for (int tries = 0; tries < TRIES_MAX && covered < total && rowsLeft > 0; tries++) {
            step = Math.min(step, total - covered);
            ShardView.Scan shorter = spanning(covered + step);
            long count = count(series, shorter);
            if (step > shortest && count > Math.max(all / STEP_SHARE, GROWTH * read)) {
                step = Math.max(shortest, step / GROWTH / 2);
                continue;
            }
            read += count;
            if (read >= all / READ_SHARE) {
                break;
            }
            if (count > 0 && suffices.test(picked(reader.apply(shorter.unranked())))) {
                return shorter;
            }
            covered += step;
            step = LongMath.saturatedMultiply(step, GROWTH);
        }
        return scan;
    }

    /** Ends when enough rows were read. */
    private Iterator<SeriesColumns> picked(Iterator<SeriesColumns> runs) {
        return new AbstractIterator<>() {
            @Override
            protected SeriesColumns computeNext() {
                while (rowsLeft > 0 && runs.hasNext()) {
                    SeriesColumns run = runs.next();
                    SeriesColumns picked =
                            scan.filter().map(filter -> filter.picker().pick(run)).orElse(run);
                    if (picked.size() > 0) {
                        rowsLeft -= picked.size();
                        return picked;
                    }
                    rowsLeft -= SnapshotScan.LEFT_OUT_MAX;
                }
                return endOfData();
            }
        };
    }

    private ShardView.Scan spanning(long nanos) {
        return earliest ? scan.between(first, first + nanos) : scan.between(last - nanos, last);
    }

    private long count(RoaringBitmap series, ShardView.Scan of) {
        return snapshot.idsBetween(series, of.minTime(), of.maxTime()).getLongCardinality();
    }

    /** Whether it is known here which rows count, and all count for the same result. */
    static boolean fits(ShardView.Scan scan) {
        return (scan.filter().isPresent() || scan.ranges().isEmpty())
                && scan.series().onlyMeasurement().isPresent();
    }

    /** Whether there are so many at least. */
    static boolean hasRows(Iterator<SeriesColumns> runs, long rows) {
        long left = rows;
        while (left > 0 && runs.hasNext()) {
            left -= runs.next().size();
        }
        return left <= 0;
    }
}
