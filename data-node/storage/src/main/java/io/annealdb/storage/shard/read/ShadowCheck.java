package io.annealdb.storage.shard.read;

import com.google.common.collect.Iterables;
import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.storage.block.FileSummary;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.cache.RowCache;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.merge.MergedRows;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Whether a fresh batch would stay unseen (rules.md S3): the shard holds a value of the same
 * series, time and field under a higher stamp, or a delete above the batch hides a row. Of a cache
 * it reads only the batches that have overtaken this one, and of the files those with a higher
 * stamp. Under the shard's lock.
 */
public final class ShadowCheck {
    private final Snapshot snapshot;
    private final SeriesIndex index;
    private final Rows rows;
    private final Stamp stamp;

    /** Those that may hold something above the batch among its times; mostly there are none. */
    private final List<RowCache> caches = new ArrayList<>();

    private final List<ShardFile> files;

    /** Both are null until they are needed. */
    private BatchPoints points;

    private SeriesReader reader;

    public ShadowCheck(Snapshot snapshot, SeriesIndex index, Rows rows) {
        this.snapshot = snapshot;
        this.index = index;
        this.rows = rows;
        this.stamp = rows.stampAt(0);
        this.files = Each.filter(snapshot.files(), file -> mayShadow(file.file().summary()));
        for (Snapshot.Part part : snapshot.caches()) {
            if (part.cache().mayHoldAbove(stamp, rows.minTime(), rows.maxTime())) {
                caches.add(part.cache());
            }
        }
    }

    public boolean shadowed() {
        return hiddenByDelete() || !(caches.isEmpty() && files.isEmpty()) && belowValue();
    }

    private boolean mayShadow(FileSummary file) {
        return file.maxStamp().compareTo(stamp) > 0
                && file.overlaps(rows.minTime(), rows.maxTime());
    }

    private boolean hiddenByDelete() {
        if (snapshot.deletes().stream().noneMatch(this::isAbove)) {
            return false;
        }
        Delete[][] above = new Delete[rows.seriesCount()][];
        for (int row = 0; row < rows.size(); row++) {
            int series = rows.seriesIndex(row);
            if (above[series] == null) {
                above[series] = deletesAbove(rows.seriesAt(series));
            }
            long time = rows.time(row);
            for (Delete delete : above[series]) {
                if (delete.minTime() <= time && time <= delete.maxTime()) {
                    return true;
                }
            }
        }
        return false;
    }

    private Delete[] deletesAbove(SeriesKey series) {
        return snapshot.deletesFor(series, rows.minTime(), rows.maxTime()).stream()
                .filter(this::isAbove)
                .toArray(Delete[]::new);
    }

    private boolean isAbove(Delete delete) {
        return delete.stamp().compareTo(stamp) > 0;
    }

    private boolean belowValue() {
        long[] from = new long[rows.seriesCount()];
        long[] to = new long[rows.seriesCount()];
        Arrays.fill(from, Long.MAX_VALUE);
        Arrays.fill(to, Long.MIN_VALUE);
        for (int row = 0; row < rows.size(); row++) {
            int series = rows.seriesIndex(row);
            from[series] = Math.min(from[series], rows.time(row));
            to[series] = Math.max(to[series], rows.time(row));
        }
        for (int series = 0; series < from.length; series++) {
            if (from[series] <= to[series]
                    && (isBelowCached(series, from[series], to[series])
                            || isBelowStored(series, from[series], to[series]))) {
                return true;
            }
        }
        return false;
    }

    private boolean isBelowCached(int series, long from, long to) {
        for (RowCache cache : caches) {
            CachedSeries held = cache.held(rows.seriesAt(series));
            if (held != null
                    && held.minTime() <= to
                    && from <= held.maxTime()
                    && cache.holdsAbove(
                            held, stamp, from, to, (time, shape) -> writes(series, time, shape))) {
                return true;
            }
        }
        return false;
    }

    private boolean writes(int series, long time, Shape fields) {
        return points().has(series, time)
                && Iterables.any(
                        fields.columns(), field -> points().has(series, time, field.name()));
    }

    private boolean isBelowStored(int series, long from, long to) {
        if (files.isEmpty()) {
            return false;
        }
        SeriesKey key = rows.seriesAt(series);
        int id = index.idOf(key);
        if (!Iterables.any(files, file -> file.file().ids().contains(id))) {
            return false;
        }
        if (reader == null) {
            reader = new SeriesReader(Snapshot.ofFiles(files, snapshot.kept()));
        }
        reader.startAll(key, id, SeriesReader.Wanted.versions(from, to), List.of());
        while (reader.next()) {
            MergedRows held = reader.rows();
            for (int row = 0; row < held.size(); row++) {
                if (points().has(series, held.times()[row]) && isAbove(held, row, series)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isAbove(MergedRows held, int row, int series) {
        for (int i = 0; i < held.filledCount(); i++) {
            int lane = held.filledLane(i);
            if (held.has(lane, row)
                    && held.stamps().get(held.stampOf(lane)[row]).compareTo(stamp) > 0
                    && points().has(series, held.times()[row], held.lanes()[lane].name())) {
                return true;
            }
        }
        return false;
    }

    private BatchPoints points() {
        if (points == null) {
            points = new BatchPoints(rows);
        }
        return points;
    }
}
