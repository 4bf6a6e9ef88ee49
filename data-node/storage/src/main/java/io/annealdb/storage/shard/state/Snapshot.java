package io.annealdb.storage.shard.state;

import com.google.common.collect.Lists;
import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesKey;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.cache.RowCache;
import io.annealdb.storage.merge.RareFields;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.roaringbitmap.RoaringBitmap;

/**
 * What a shard held at one moment: its files, pinned, its caches up to a mark, its deletes. Taken
 * under the shard's lock, read without it.
 *
 * @param flushing the cache that is on its way into a file; null if there is none
 * @param undeleted by series number; true only if no delete hides any of its rows
 * @param checkpoint run by its readers every few names, series and blocks; ends them by throwing
 */
public record Snapshot(
        List<ShardFile> files,
        RowCache active,
        long activeMark,
        RowCache flushing,
        long flushingMark,
        KeptDeletes kept,
        IntPredicate undeleted,
        Runnable checkpoint)
        implements Closeable {

    public static Snapshot of(
            List<ShardFile> files, RowCache active, RowCache flushing, KeptDeletes kept) {
        files.forEach(file -> file.file().pin());
        return new Snapshot(
                List.copyOf(files),
                active,
                active.mark(),
                flushing,
                flushing == null ? 0 : flushing.mark(),
                kept,
                id -> false,
                () -> {});
    }

    /** Itself, to be closed once more. */
    public Snapshot retain() {
        files.forEach(file -> file.file().pin());
        return this;
    }

    /** Files alone, which the caller keeps open. */
    public static Snapshot ofFiles(List<ShardFile> files, KeptDeletes deletes) {
        return new Snapshot(files, new RowCache(), 0, null, 0, deletes, id -> false, () -> {});
    }

    /**
     * The same without its caches, to be closed in its place. Work that takes long keeps only this:
     * a cache that it referred to would stay in the heap after its flush, counted by nobody.
     */
    public Snapshot withoutCaches() {
        return ofFiles(files, kept);
    }

    /** The same for a reader who knows series that no delete reaches; not to be closed. */
    public Snapshot withUndeleted(IntPredicate series) {
        return new Snapshot(
                files, active, activeMark, flushing, flushingMark, kept, series, checkpoint);
    }

    /** The same for one view, to be closed in its place. */
    public Snapshot withCheckpoint(Runnable check) {
        return new Snapshot(
                files, active, activeMark, flushing, flushingMark, kept, undeleted, check);
    }

    /** The same with some of its files and deletes; not to be closed. */
    public Snapshot with(List<ShardFile> some, KeptDeletes deletes) {
        return new Snapshot(
                some, active, activeMark, flushing, flushingMark, deletes, undeleted, checkpoint);
    }

    /** The same without its files; not to be closed. */
    public Snapshot withoutFiles() {
        return with(List.of(), kept);
    }

    /**
     * The same without the files, and the caches, that have no row in a range of time, both ends
     * included; itself if there are none such. Not to be closed.
     */
    public Snapshot between(long from, long to) {
        return reaching((first, last) -> first <= to && from <= last);
    }

    /** Some times. */
    @FunctionalInterface
    public interface Times {
        /** Whether one lies in that range, both ends included. */
        boolean anyIn(long first, long last);
    }

    /** As {@link #between}, of any times. */
    public Snapshot reaching(Times times) {
        List<ShardFile> within =
                Each.filter(
                        files,
                        each ->
                                times.anyIn(
                                        each.file().summary().minTime(),
                                        each.file().summary().maxTime()));
        if (hasCachedRows() && !overlaps(active, times) && !overlaps(flushing, times)) {
            return ofFiles(within, kept).withCheckpoint(checkpoint);
        }
        return within.size() == files.size() ? this : with(within, kept);
    }

    private static boolean overlaps(RowCache cache, Times times) {
        return cache != null && times.anyIn(cache.minTime(), cache.maxTime());
    }

    public List<Delete> deletes() {
        return kept.all();
    }

    /** A cache and the place up to which it is read. */
    public record Part(RowCache cache, long mark) {
        public CachedSeries held(SeriesKey key) {
            return mark == 0 ? null : cache.held(key);
        }

        /** By the number of the series, which is faster. */
        public CachedSeries held(int id) {
            return mark == 0 ? null : cache.held(id);
        }
    }

    public boolean hasCachedRows() {
        return activeMark > 0 || flushingMark > 0;
    }

    public List<Part> caches() {
        List<Part> parts = new ArrayList<>(2);
        if (flushing != null) {
            parts.add(new Part(flushing, flushingMark));
        }
        parts.add(new Part(active, activeMark));
        return parts;
    }

    /** Loads the indexes of all files. Several threads that come here share the work. */
    public void load() {
        files.forEach(file -> file.file().loadUnlessBusy());
        files.forEach(file -> file.file().seriesCount());
    }

    /**
     * Makes the series of all files known to the series index, so that they are found by their
     * names; as {@link #load} for the files whose series are not known yet.
     */
    public void loadIds() {
        for (ShardFile file : files) {
            if (!file.file().knowsIds()) {
                file.file().loadUnlessBusy();
            }
        }
        files.forEach(file -> file.file().ids());
    }

    /** No row is older; above {@link #maxTime} if there is none. */
    public long minTime() {
        long min = Long.MAX_VALUE;
        for (ShardFile file : files) {
            min = Math.min(min, file.file().summary().minTime());
        }
        for (Part part : caches()) {
            min = Math.min(min, part.cache().minTime());
        }
        return min;
    }

    /** No row is newer. */
    public long maxTime() {
        long max = Long.MIN_VALUE;
        for (ShardFile file : files) {
            max = Math.max(max, file.file().summary().maxTime());
        }
        for (Part part : caches()) {
            max = Math.max(max, part.cache().maxTime());
        }
        return max;
    }

    /** Numbers of all series that a file or a cache has. */
    public RoaringBitmap ids() {
        RoaringBitmap ids = new RoaringBitmap();
        for (ShardFile file : files) {
            ids.or(file.file().ids());
        }
        for (Part part : caches()) {
            ids.or(part.cache().ids());
        }
        return ids;
    }

    /** Those of some series that may have a row in a range of time, both ends included. */
    public RoaringBitmap idsBetween(RoaringBitmap series, long from, long to) {
        Snapshot within = between(from, to);
        RoaringBitmap found = new RoaringBitmap();
        for (Part part : within.caches()) {
            found.or(part.cache().idsBetween(series, from, to));
        }
        // The newest first: they are the smallest, and leave only series that have ended.
        for (ShardFile file : Lists.reverse(within.files)) {
            found.or(file.file().idsBetween(RoaringBitmap.andNot(series, found), from, to));
        }
        return found;
    }

    /** Those of some series that may have a value of one of some fields. */
    public RoaringBitmap idsWith(RoaringBitmap series, RareFields fields) {
        RoaringBitmap found = new RoaringBitmap();
        for (Part part : caches()) {
            found.or(part.cache().idsWith(series, fields));
        }
        for (ShardFile file : files) {
            found.or(file.file().idsWith(series, fields));
        }
        return found;
    }

    /** The deletes that may hide something of a series in a stretch of time. */
    public List<Delete> deletesFor(SeriesKey key, long from, long to) {
        return kept.reaching(key, from, to);
    }

    /** The same of a series whose number is known. */
    public List<Delete> deletesFor(SeriesKey key, int id, long from, long to) {
        return undeleted.test(id) ? List.of() : deletesFor(key, from, to);
    }

    @Override
    public void close() {
        files.forEach(file -> file.file().unpin());
    }
}
