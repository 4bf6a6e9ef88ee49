package io.annealdb.storage.shard.read;

import io.annealdb.points.Delete;
import io.annealdb.points.Shape;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.merge.MergedRows;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.HashSet;
import java.util.Set;

/** The fields and types that a delete leaves to its series in a shard's caches. */
public final class CachedColumns {

    private final Delete delete;
    private final SeriesReader reader;
    private final Set<Shape.Column> found = new HashSet<>();

    private CachedColumns(Delete delete, Snapshot snapshot) {
        this.delete = delete;
        this.reader = new SeriesReader(snapshot.withoutFiles());
    }

    /**
     * Under the shard's lock. Reads rows only where a cache holds a higher stamp.
     *
     * @param delete of all times, and among those of the snapshot
     */
    public static Set<Shape.Column> after(Delete delete, Snapshot snapshot) {
        CachedColumns columns = new CachedColumns(delete, snapshot);
        for (Snapshot.Part part : snapshot.caches()) {
            if (part.cache().mayHoldAbove(delete.stamp(), Long.MIN_VALUE, Long.MAX_VALUE)) {
                part.cache().forEachSeries(columns::add);
            }
        }
        return columns.found;
    }

    private void add(CachedSeries series) {
        if (!delete.series().matches(series.key())) {
            return;
        }
        reader.startAll(series.key(), series.id(), SeriesReader.Wanted.ALL_VALUES);
        while (reader.next()) {
            MergedRows rows = reader.rows();
            for (int i = 0; i < rows.filledCount(); i++) {
                found.add(rows.lanes()[rows.filledLane(i)]);
            }
        }
    }
}
