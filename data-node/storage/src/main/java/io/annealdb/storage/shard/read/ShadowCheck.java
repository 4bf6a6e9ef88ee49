package io.annealdb.storage.shard.read;

import io.annealdb.points.Delete;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.storage.block.FileSummary;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.merge.MergedRows;
import io.annealdb.storage.merge.StampTable;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.Arrays;
import java.util.List;

/**
 * Whether a fresh batch would stay unseen (rules.md S3): the shard holds a value of the same
 * series, time and field under a higher stamp, or a delete above the batch hides a row. Cheap where
 * rows come in order: only a time that is not newer than the series' newest can be shadowed by a
 * value, and only if its file or cache holds a stamp above the batch's. Under the shard's lock.
 */
public final class ShadowCheck {
    private final Snapshot snapshot;
    private final SeriesIndex index;
    private final Rows rows;
    private final Stamp stamp;

    public ShadowCheck(Snapshot snapshot, SeriesIndex index, Rows rows) {
        this.snapshot = snapshot;
        this.index = index;
        this.rows = rows;
        this.stamp = rows.stampAt(0);
    }

    public boolean shadowed() {
        return hiddenByDelete() || mayShareTimes() && belowValue();
    }

    /** Whether anything above the batch has times among its own: mostly what came since has not. */
    private boolean mayShareTimes() {
        long from = rows.minTime();
        long to = rows.maxTime();
        for (Snapshot.Part part : snapshot.caches()) {
            if (part.cache().mayHoldAbove(stamp, from, to)) {
                return true;
            }
        }
        for (ShardFile file : snapshot.files()) {
            FileSummary summary = file.file().summary();
            if (summary.maxStamp().compareTo(stamp) > 0
                    && summary.minTime() <= to
                    && from <= summary.maxTime()) {
                return true;
            }
        }
        return false;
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
        SeriesReader reader = null;
        for (int series = 0; series < from.length; series++) {
            SeriesKey key = rows.seriesAt(series);
            if (from[series] <= to[series] && mayBeBelow(key, from[series], to[series])) {
                reader = reader == null ? new SeriesReader(snapshot) : reader;
                if (isBelow(reader, series, key, from[series], to[series])) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean mayBeBelow(SeriesKey key, long from, long to) {
        for (Snapshot.Part part : snapshot.caches()) {
            CachedSeries held = part.held(key);
            if (held != null
                    && part.cache().highestStamp().compareTo(stamp) > 0
                    && held.minTime() <= to
                    && from <= held.maxTime()
                    && part.cache().holdsAbove(held, stamp, from, to)) {
                return true;
            }
        }
        for (ShardFile file : snapshot.files()) {
            if (file.file().summary().maxStamp().compareTo(stamp) > 0
                    && file.file().summary().overlaps(from, to)
                    && file.file().ids().contains(index.idOf(key))) {
                return true;
            }
        }
        return false;
    }

    private boolean isBelow(SeriesReader reader, int series, SeriesKey key, long from, long to) {
        reader.startAll(key, index.idOf(key), SeriesReader.Wanted.versions(from, to), List.of());
        while (reader.next()) {
            MergedRows held = reader.rows();
            for (int row = 0; row < rows.size(); row++) {
                if (rows.seriesIndex(row) == series) {
                    int at = Arrays.binarySearch(held.times(), 0, held.size(), rows.time(row));
                    if (at >= 0 && holdsAbove(held, at, rows.shape(row))) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private boolean holdsAbove(MergedRows held, int at, Shape shape) {
        StampTable stamps = held.stamps();
        for (int lane = 0; lane < held.lanes().length; lane++) {
            if (!held.has(lane, at)) {
                continue;
            }
            int number = held.stampOf(lane)[at];
            if (stamps.get(number).compareTo(stamp) > 0 && names(shape, held.lanes()[lane])) {
                return true;
            }
        }
        return false;
    }

    private static boolean names(Shape shape, Shape.Column lane) {
        for (Shape.Column column : shape.columns()) {
            if (column.name().equals(lane.name())) {
                return true;
            }
        }
        return false;
    }
}
