package io.annealdb.storage.shard.read;

import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.FileSummary;
import io.annealdb.storage.cache.RowCache;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.function.Predicate;

/**
 * The cells of a shard that may hold something above a clock value, or not above: coarse, since a
 * file or cache with such a stamp counts in all cells that it touches, but without a read.
 */
public final class OpenCells {
    private OpenCells() {}

    public static CellSet of(Snapshot snapshot, GridGeometry grid, long hlc) {
        return touched(
                        snapshot,
                        grid,
                        file -> Long.compareUnsigned(file.maxStamp().hlc(), hlc) > 0,
                        cache -> Long.compareUnsigned(cache.highestStamp().hlc(), hlc) > 0)
                .plus(snapshot.kept().cellsAbove(hlc));
    }

    /** Those that may hold a value at or below it. */
    public static CellSet withValuesUpTo(Snapshot snapshot, GridGeometry grid, long hlc) {
        return touched(
                snapshot,
                grid,
                file -> Long.compareUnsigned(file.minStamp().hlc(), hlc) <= 0,
                cache -> cache.holdsBelow(Stamp.lastAt(hlc)));
    }

    private static CellSet touched(
            Snapshot snapshot,
            GridGeometry grid,
            Predicate<FileSummary> files,
            Predicate<RowCache> caches) {
        CellSet.Builder cells = CellSet.builder();
        for (ShardFile file : snapshot.files()) {
            if (files.test(file.file().summary())) {
                cells.add(touched(file.file(), grid));
            }
        }
        ItemHash hash = new ItemHash(grid.key());
        for (Snapshot.Part part : snapshot.caches()) {
            if (caches.test(part.cache())) {
                addTouched(part.cache(), grid, hash, cells);
            }
        }
        return cells.build();
    }

    private static CellSet touched(BlockFile file, GridGeometry grid) {
        boolean sameGrid = file.summary().geometry() == FileSummary.geometryCheck(grid);
        return sameGrid ? file.digest().cells() : CellSet.ALL;
    }

    private static void addTouched(
            RowCache cache, GridGeometry grid, ItemHash hash, CellSet.Builder open) {
        cache.forEachSeries(series -> {
            if (series.minTime() <= series.maxTime()) {
                open.addBucket(
                        GridGeometry.bucket(hash.series(series.key())),
                        grid.window(series.minTime()),
                        grid.window(series.maxTime()));
            }
        });
    }
}
