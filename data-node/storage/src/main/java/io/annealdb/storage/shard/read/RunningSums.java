package io.annealdb.storage.shard.read;

import io.annealdb.points.Delete;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.FileSummary;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.cache.RowCache;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.merge.GridSum;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.roaringbitmap.RoaringBitmap;

/**
 * The sums over what a {@link ShardDigest} has counted of its shard, and the cells in which they
 * may be wrong. Begun with the own sums of the files' footers; guarded by the digest.
 */
final class RunningSums {
    /** Where more than one of so many series overlap, reading their cells costs less. */
    private static final int SHARED_PART = 16;

    /** One walk reads so many under the digest's lock, where cells would be read without it. */
    private static final int SHARED_BLOCKS_MAX = 1_024;

    /** Or so many, where few rows of each are summed: a few seconds, in place of whole windows. */
    private static final int BRIEF_BLOCKS_MAX = 1 << 18;

    /** Deleted series are read twice: where more than one of so many is, cells are read once. */
    private static final int DELETED_PART = 2;

    private final GridGeometry geometry;
    private final SeriesIndex index;
    private final DigestGrid grid = new DigestGrid();
    private final GridSum sum;
    private final DirtyCells dirty;
    private final CachedSum cached;
    private final int seriesMax;
    private SharedSums shared; // of one walk over a cache; null until a series needs it
    private TimeCollisions collisions; // of one walk too
    private boolean overlapsPending;
    private long sharedLeft; // how many more series that walk corrects one by one
    private long sharedBlocksLeft; // and how many of their blocks it reads
    private long briefBlocksLeft;

    // How many of the shard's first deletes the sums account for, in rows of files and of caches.
    private int deletesInFiles;
    private int deletesInCaches;

    /**
     * @param kept of the same files, and of the first of its deletes
     * @param seriesMax of a shard whose cells are read where many series overlap; in one with more
     *     all of these are corrected one by one
     */
    RunningSums(
            Snapshot snapshot,
            Optional<RestingSums> kept,
            GridGeometry geometry,
            SeriesIndex index,
            int seriesMax) {
        this.seriesMax = seriesMax;
        this.geometry = geometry;
        this.index = index;
        this.deletesInCaches = snapshot.kept().size();
        this.sum = new GridSum(geometry);
        this.cached = new CachedSum(sum);
        this.dirty = new DirtyCells(geometry, index, sum.hash());
        for (Snapshot.Part part : snapshot.caches()) {
            part.cache().digestedUpTo(-1);
            part.cache().forEachSeries(CachedSeries::forgetDigest);
        }
        if (kept.isPresent()) {
            grid.add(kept.get().grid());
            deletesInFiles = kept.get().deletes();
        } else {
            beginWithFooters(snapshot);
        }
    }

    private void beginWithFooters(Snapshot snapshot) {
        for (ShardFile file : snapshot.files()) {
            grid.add(file.file().digest());
            if (file.file().summary().geometry() != FileSummary.geometryCheck(geometry)) {
                dirty.markAll();
            }
        }
        overlapsPending = true;
    }

    /**
     * Whether the {@link FileOverlaps} of the snapshot that it began with are still to be added.
     */
    boolean needsOverlaps() {
        return overlapsPending;
    }

    void addOverlaps(FileOverlaps overlaps) {
        grid.add(overlaps.correction());
        dirty.mark(overlaps.dirty());
        overlapsPending = false;
    }

    private void beginCorrections(Snapshot snapshot) {
        collisions = new TimeCollisions(snapshot);
        sharedLeft = 0;
        briefBlocksLeft = BRIEF_BLOCKS_MAX;
        for (ShardFile each : snapshot.files()) {
            BlockFile file = each.file();
            boolean large = !file.isLoaded() || file.seriesCount() > seriesMax;
            sharedLeft =
                    Math.max(sharedLeft, large ? Long.MAX_VALUE : file.seriesCount() / SHARED_PART);
        }
        sharedBlocksLeft = sharedLeft == Long.MAX_VALUE ? Long.MAX_VALUE : SHARED_BLOCKS_MAX;
    }

    private SharedSums shared(Snapshot snapshot) {
        if (shared == null) {
            shared = new SharedSums(snapshot, sum);
        }
        return shared;
    }

    private void endCorrections() {
        collisions = null;
        if (shared != null) {
            shared.correct(grid);
            shared = null;
        }
    }

    /** To be read; cells that were dirty are empty once they were taken. */
    DigestGrid grid() {
        return grid;
    }

    /** Whether the grid is right as it is, with so many deletes. */
    boolean hasCounted(int deletes) {
        return deletesInFiles == deletes && !overlapsPending && dirty.isEmpty();
    }

    /**
     * Empties the dirty cells, and counts the deletes as applied to the files. The caller reads
     * what that takes, and adds it.
     *
     * @param snapshot the one that was just added
     */
    PendingReads takePending(Snapshot snapshot) {
        PendingReads deletes = takePendingDeletes(snapshot);
        PendingReads all =
                new PendingReads(dirty.take(), deletes.deleted(), deletes.deletesCounted());
        all.emptyCells(grid);
        return all;
    }

    /** The same without the dirty cells, which any later snapshot can give. */
    PendingReads takePendingDeletes(Snapshot snapshot) {
        int appliedToAll =
                snapshot.files().stream()
                        .mapToInt(file -> file.entry().deletesApplied())
                        .min()
                        .orElse(0);
        deletesInFiles = Math.max(deletesInFiles, appliedToAll);
        RoaringBitmap deleted = DeletedSeries.of(snapshot, deletesInFiles, index);
        if (!deleted.isEmpty()
                && deleted.getLongCardinality()
                        > snapshot.ids().getLongCardinality() / DELETED_PART) {
            dirty.markHidden(snapshot, deletesInFiles);
            deleted.clear();
        }
        PendingReads pending = new PendingReads(new BitSet(), deleted, deletesInFiles);
        deletesInFiles = snapshot.kept().size();
        return pending;
    }

    void add(DigestGrid read) {
        grid.add(read);
    }

    /** Counts what came to the shard since the last time. */
    void add(Snapshot snapshot) {
        applyDeletesToCaches(snapshot);
        for (Snapshot.Part part : snapshot.caches()) {
            addCache(snapshot, part.cache(), part.mark());
        }
    }

    /**
     * Marks what a merge drops and the sums still count, since it cannot be read afterwards.
     *
     * @param merged its inputs, and the deletes that it has applied
     */
    void markDropped(Snapshot merged) {
        dirty.markHidden(merged, deletesInFiles);
    }

    /**
     * Counts the rest of the cache that was flushed; if nothing of it was counted yet, by the sums
     * of its files.
     */
    void addFlushed(Snapshot snapshot, List<ShardFile> written) {
        applyDeletesToCaches(snapshot);
        RowCache cache = snapshot.flushing();
        if (cache.digestedMark() < 0) {
            beginCorrections(snapshot);
            cache.forEachSeries(series -> markUnlessApart(snapshot, cache, series));
            endCorrections();
            written.forEach(file -> grid.add(file.file().digest()));
            cache.digestedUpTo(snapshot.flushingMark());
        }
        addCache(snapshot, cache, snapshot.flushingMark());
    }

    /** Marks where rows of a cache may meet others of their series that were counted before. */
    private void markUnlessApart(Snapshot snapshot, RowCache cache, CachedSeries series) {
        long before = newestBefore(snapshot, cache, series);
        if (before != Long.MIN_VALUE && series.minTime() <= before) {
            CacheRuns late =
                    CacheRuns.gather(
                            cache, series, snapshot.flushingMark(), Long.MIN_VALUE, before);
            if (!late.isEmpty() && !standsAlone(snapshot, series, late)) {
                overlapping(snapshot, series, late, true);
            }
        }
        series.digestedAll();
    }

    /** Adds the rows of a cache that came since the last time. */
    private void addCache(Snapshot snapshot, RowCache cache, long mark) {
        if (cache.digestedMark() == mark) {
            return;
        }
        cached.beginWalk();
        beginCorrections(snapshot);
        cache.forEachSeries(series -> {
            CacheRuns fresh =
                    CacheRuns.gather(
                            cache,
                            series,
                            mark,
                            series.digestedTo(),
                            Long.MIN_VALUE,
                            Long.MAX_VALUE);
            if (!fresh.isEmpty()) {
                addFresh(snapshot, cache, series, fresh);
            }
        });
        cached.endWalk();
        endCorrections();
        cache.digestedUpTo(mark);
    }

    /**
     * Rows of a cache of which the series may have others of the same times.
     *
     * @param added whether their own sum is in the grid
     */
    private void overlapping(
            Snapshot snapshot, CachedSeries series, CacheRuns rows, boolean added) {
        if (snapshot.deletesFor(series.key(), rows.minTime(), rows.maxTime()).isEmpty()
                && affords(snapshot, series, rows)) {
            shared(snapshot).merge(series, rows, added);
        } else {
            dirty.mark(rows, dirty.bucketOf(series.key()));
        }
    }

    /** Whether this walk corrects one more series by itself; counts it if so. */
    private boolean affords(Snapshot snapshot, CachedSeries series, CacheRuns rows) {
        if (briefBlocksLeft > 0 && SharedSums.isBrief(geometry, rows.maxTime() - rows.minTime())) {
            briefBlocksLeft -= blocksAmong(snapshot, series, rows);
            return true;
        }
        if (sharedLeft > 0 && sharedBlocksLeft > 0) {
            sharedLeft--;
            sharedBlocksLeft -= blocksAmong(snapshot, series, rows);
            return true;
        }
        return false;
    }

    /** Late rows apart from the others: hours that neither touches may lie between them. */
    private void addFresh(Snapshot snapshot, RowCache cache, CachedSeries series, CacheRuns fresh) {
        long before = newestBefore(snapshot, cache, series);
        if (before == Long.MIN_VALUE || fresh.minTime() > before) {
            addRows(snapshot, series, fresh, fresh.unique());
        } else {
            CacheRuns late = fresh.between(Long.MIN_VALUE, before);
            addRows(snapshot, series, late, late.unique() && standsAlone(snapshot, series, late));
            if (fresh.maxTime() > before) {
                CacheRuns newer = fresh.between(before + 1, Long.MAX_VALUE);
                addRows(snapshot, series, newer, newer.unique());
            }
        }
        series.digested(fresh.lastPlace(), Math.max(series.digestedMax(), fresh.maxTime()));
    }

    /**
     * @param alone whether no other row of the series has the time of one
     */
    private void addRows(Snapshot snapshot, CachedSeries series, CacheRuns rows, boolean alone) {
        if (alone) {
            List<Delete> deletes =
                    snapshot.deletesFor(series.key(), rows.minTime(), rows.maxTime());
            cached.add(
                    rows,
                    rows.anyBelow(deletes) ? deletes : List.of(),
                    sum.hash().series(series.key()),
                    grid);
        } else {
            overlapping(snapshot, series, rows, false);
        }
    }

    /**
     * Whether late rows, of writers that overtook each other, have times that nothing counted has.
     */
    private boolean standsAlone(Snapshot snapshot, CachedSeries series, CacheRuns fresh) {
        // Dirty cells are read anyway, whatever is added to them.
        if (!dirty.isEmpty() && dirty.has(fresh, dirty.bucketOf(series.key()))) {
            return true;
        }
        if (collisions.meet(series.id(), fresh)) {
            return false;
        }
        for (Snapshot.Part part : snapshot.caches()) {
            CachedSeries held = part.held(series.key());
            if (held != null
                    && held.digestedMax() >= fresh.minTime()
                    && fresh.sharesTime(
                            CacheRuns.counted(
                                    part.cache(), held, fresh.minTime(), fresh.maxTime()))) {
                return false;
            }
        }
        return true;
    }

    private static int blocksAmong(Snapshot snapshot, CachedSeries series, CacheRuns rows) {
        int count = 0;
        for (ShardFile file : snapshot.files()) {
            BlockFile blocks = file.file();
            if (blocks.summary().maxTime() >= rows.minTime()) {
                count += blocks.blocksIn(series.id(), rows.minTime(), rows.maxTime());
            }
        }
        return count;
    }

    /**
     * The newest time of a series in files and in what was counted of caches; files that end before
     * all its rows in the cache are left out.
     */
    private static long newestBefore(Snapshot snapshot, RowCache cache, CachedSeries series) {
        long newest = series.digestedMax();
        for (Snapshot.Part part : snapshot.caches()) {
            if (part.cache() != cache) {
                CachedSeries other = part.held(series.key());
                if (other != null) {
                    newest = Math.max(newest, other.digestedMax());
                }
            }
        }
        for (ShardFile file : snapshot.files()) {
            BlockFile blocks = file.file();
            if (blocks.summary().maxTime() >= series.minTime()) {
                newest = Math.max(newest, blocks.blocksOf(series.id()).newest());
            }
        }
        return newest;
    }

    /** Takes out what new deletes hide of the rows that were counted in caches. */
    private void applyDeletesToCaches(Snapshot snapshot) {
        if (snapshot.kept().size() > deletesInCaches && snapshot.hasCachedRows()) {
            beginCorrections(snapshot);
            HiddenSums hidden = new HiddenSums(snapshot, deletesInCaches, geometry);
            RoaringBitmap done = new RoaringBitmap(); // a series may be in both caches
            for (Snapshot.Part part : snapshot.caches()) {
                part.cache()
                        .forEachSeries(series -> {
                            List<SeriesReader.Wanted> reach = hidden.reach(series.key());
                            if (!reach.isEmpty() && done.checkedAdd(series.id())) {
                                reach.forEach(
                                        times -> applyDeletes(snapshot, series, times, hidden));
                            }
                        });
            }
            hidden.correct(grid);
            endCorrections();
        }
        deletesInCaches = Math.max(deletesInCaches, snapshot.kept().size());
    }

    private void applyDeletes(
            Snapshot snapshot, CachedSeries series, SeriesReader.Wanted reach, HiddenSums hidden) {
        List<CacheRuns> counted = SharedSums.counted(snapshot, series.key(), reach);
        if (counted.stream().anyMatch(rows -> collisions.meet(series.id(), rows))) {
            int bucket = dirty.bucketOf(series.key());
            counted.forEach(rows -> dirty.mark(rows, bucket));
        } else if (!counted.isEmpty()) {
            hidden.addCached(series, counted, reach);
        }
    }
}
