package io.annealdb.storage.shard.read;

import io.annealdb.points.Delete;
import io.annealdb.points.Shape;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.merge.GridSum;
import io.annealdb.storage.merge.LaneUnions;
import io.annealdb.storage.merge.MergedRows;
import io.annealdb.storage.merge.Run;
import io.annealdb.storage.merge.SeriesMerge;
import java.util.ArrayList;
import java.util.List;

/** Adds rows of caches to the cells of a grid, as they show where nothing else has their times. */
final class CachedSum {
    private final GridSum sum;
    private final MergedRows merged = new MergedRows();
    private final SeriesMerge merge = new SeriesMerge(merged);
    private LaneUnions unions; // of one walk over a cache: a shard may live to see many shapes

    CachedSum(GridSum sum) {
        this.sum = sum;
    }

    void beginWalk() {
        unions = new LaneUnions();
    }

    void endWalk() {
        unions = null;
    }

    void add(CacheRuns rows, SeriesHash hash, DigestGrid grid) {
        add(rows, List.of(), hash, grid);
    }

    /**
     * @param deletes that may hide some of them
     */
    void add(CacheRuns rows, List<Delete> deletes, SeriesHash hash, DigestGrid grid) {
        Shape.Column[] lanes = unions.of(rows.shapes());
        List<Run> runs = new ArrayList<>();
        rows.addRuns(lanes, unions.columns(), runs);
        merge.start(lanes, runs, deletes, true, true, Long.MIN_VALUE, Long.MAX_VALUE);
        while (merge.next()) {
            sum.add(grid, hash, merged);
        }
    }
}
