package io.annealdb.storage.shard.write;

import io.annealdb.points.Each;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.read.SurvivingSeries;
import io.annealdb.storage.shard.state.KeptDeletes;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/**
 * Gets many dropped series out of a shard that is written to. Its purge comes only when writes
 * pause, perhaps in a week; until then they would take disk, slow comparisons, and count against
 * the limits that they were dropped for.
 */
final class DroppedSeries {
    /** Fewer are worth neither a rewrite nor a sweep of the index. */
    private static final int MANY = 1_000;

    /** A file is rewritten if one in so many of its series is dropped. */
    private static final int SHARE = 4;

    private DroppedSeries() {}

    /** Whether {@link #needsRewrite} may be true; reads nothing. */
    static boolean mayNeedRewrite(ShardFile file, KeptDeletes deletes) {
        return file.file().summary().rows() >= MANY && file.isReachedByUnapplied(deletes);
    }

    /** Whether a file has enough of them to be rewritten by itself; the caller keeps it open. */
    static boolean needsRewrite(ShardFile file, KeptDeletes deletes, SeriesIndex index) {
        if (!mayNeedRewrite(file, deletes)) {
            return false;
        }
        RoaringBitmap all = file.file().ids();
        RoaringBitmap left =
                SurvivingSeries.of(Snapshot.ofFiles(List.of(file), deletes), index, all).ids();
        return all.getCardinality() - left.getCardinality()
                >= Math.max(MANY, all.getCardinality() / SHARE);
    }

    /** Whether files that were written of so many series have left out enough for a sweep. */
    static boolean wereLeftOut(int series, List<ShardFile> written) {
        return series - Each.sum(written, file -> file.file().seriesCount()) >= MANY;
    }
}
