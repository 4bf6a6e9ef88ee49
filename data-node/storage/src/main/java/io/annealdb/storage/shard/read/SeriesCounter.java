package io.annealdb.storage.shard.read;

import io.annealdb.points.digest.SeriesCount;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.merge.MergedRows;
import io.annealdb.storage.merge.Run;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/**
 * Counts the visible points of series in a range of time. Of a long block that nothing overlaps or
 * hides only the times are decoded. For one thread.
 */
final class SeriesCounter {
    private final Snapshot snapshot;
    private final SeriesIndex index;
    private final SeriesReader reader;
    private final SeriesReader.Wanted wanted;

    // Of the series that is being counted.
    private long points;
    private long values;
    private long first;
    private long last;

    /** Both times are included. */
    SeriesCounter(Snapshot all, SeriesIndex index, long minTime, long maxTime) {
        this.snapshot = all.between(minTime, maxTime);
        this.index = index;
        this.reader = new SeriesReader(snapshot);
        this.wanted = new SeriesReader.Wanted(minTime, maxTime, true, false);
    }

    /** Those of some series that have a point, sorted by key. */
    List<SeriesCount> count(RoaringBitmap series) {
        List<SeriesCount> counts = new ArrayList<>();
        index.catalog()
                .forEachToRead(
                        new SeriesInTime(snapshot, index, wanted.from(), wanted.to())
                                .among(series.clone()),
                        (key, id) -> {
                            points = 0;
                            values = 0;
                            reader.startAll(key, id, wanted);
                            while (addNext()) {}
                            if (points > 0) {
                                counts.add(new SeriesCount(key, points, values, first, last));
                            }
                        });
        counts.sort(Comparator.comparing(SeriesCount::series));
        return counts;
    }

    private boolean addNext() {
        Run alone = reader.nextAlone(false);
        if (alone != null) {
            long[] times = alone.times(true);
            addTimes(times, times.length);
            values += (long) times.length * alone.width();
            return true;
        }
        if (!reader.next()) {
            return false;
        }
        MergedRows rows = reader.rows();
        addTimes(rows.times(), rows.size());
        values += rows.values();
        return true;
    }

    private void addTimes(long[] times, int size) {
        first = points == 0 ? times[0] : first;
        last = times[size - 1];
        points += size;
    }
}
