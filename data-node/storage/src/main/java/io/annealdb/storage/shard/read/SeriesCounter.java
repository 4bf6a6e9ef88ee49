package io.annealdb.storage.shard.read;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.SeriesCount;
import io.annealdb.storage.merge.MergedRows;
import io.annealdb.storage.merge.Run;
import io.annealdb.storage.merge.SeriesMerge;
import java.util.Optional;

/**
 * Counts the visible points of series in a range of time. A block that nothing overlaps or hides is
 * not read if it lies in the range; of a long one that the range cuts only the times are decoded.
 * For one thread.
 */
final class SeriesCounter {
    private final SeriesReader reader;
    private final SeriesReader.Wanted wanted;
    private final SeriesMerge.Shortcut wholeRuns = this::addWhole;

    // Of the series that is being counted.
    private long points;
    private long values;
    private long first;
    private long last;

    /** Both times are included. */
    SeriesCounter(SeriesReader reader, long minTime, long maxTime) {
        this.reader = reader;
        this.wanted = new SeriesReader.Wanted(minTime, maxTime, true, false);
    }

    /** Empty without a point. */
    Optional<SeriesCount> count(SeriesKey key, int id) {
        points = 0;
        values = 0;
        first = Long.MAX_VALUE;
        last = Long.MIN_VALUE;
        reader.startAll(key, id, wanted, wholeRuns);
        while (addNext()) {}
        return points == 0
                ? Optional.empty()
                : Optional.of(new SeriesCount(key, points, values, first, last));
    }

    private boolean addWhole(Run run) {
        add(run.rows(), (long) run.rows() * run.width(), run.minTime(), run.maxTime());
        return true;
    }

    private boolean addNext() {
        Run alone = reader.nextAlone(false);
        if (alone != null) {
            long[] times = alone.times(true);
            int rows = times.length;
            add(rows, (long) rows * alone.width(), times[0], times[rows - 1]);
            return true;
        }
        if (!reader.next()) {
            return false;
        }
        MergedRows rows = reader.rows();
        add(rows.size(), rows.values(), rows.time(0), rows.time(rows.size() - 1));
        return true;
    }

    private void add(int rows, long moreValues, long minTime, long maxTime) {
        points += rows;
        values += moreValues;
        first = Math.min(first, minTime);
        last = Math.max(last, maxTime);
    }
}
