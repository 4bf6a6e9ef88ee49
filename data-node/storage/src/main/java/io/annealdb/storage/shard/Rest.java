package io.annealdb.storage.shard;

import io.annealdb.points.Each;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.Fence;
import io.annealdb.storage.block.PendingIndex;
import java.util.Map;
import java.util.Optional;
import org.roaringbitmap.RoaringBitmap;

/**
 * What is known of a shard that is closed: enough for whoever looks at all of them now and then.
 *
 * @param root empty if it was not asked for since the shard was last changed
 * @param deletes whether it has any
 * @param highest of its rows and deletes
 * @param files how many block files it has
 * @param seriesByFile the numbers of each file's series, by its name; empty if they were not read
 * @param merged whether even a cold shard would have no files merged, and no deletes purged
 * @param pendingIndex of its files, if it has been open
 */
record Rest(
        Optional<ShardRoot> root,
        boolean deletes,
        Optional<Fence> fence,
        SettledCells settled,
        Stamp highest,
        long bytes,
        long rows,
        int files,
        Optional<Map<String, RoaringBitmap>> seriesByFile,
        boolean merged,
        PendingIndex pendingIndex) {
    /** Of a shard that has nothing. */
    static final Rest EMPTY =
            new Rest(
                    Optional.of(ShardRoot.EMPTY),
                    false,
                    Optional.empty(),
                    SettledCells.NONE,
                    Stamp.NONE,
                    0,
                    0,
                    0,
                    Optional.of(Map.of()),
                    true,
                    PendingIndex.NONE);

    /** Series that lie scattered take up to two bytes each. */
    private static final int SMALL_SERIES_BYTES = 1_024;

    /** The numbers of its series; empty if they were not read. Not to be changed. */
    Optional<RoaringBitmap> series() {
        return seriesByFile
                .map(Map::values)
                .map(all ->
                        all.size() == 1 ? all.iterator().next() : RoaringBitmap.or(all.iterator()));
    }

    /** Without what is large, and can be read from the shard's files again. */
    Rest light() {
        long seriesBytes =
                Each.sum(seriesByFile.orElse(Map.of()).values(), RoaringBitmap::getLongSizeInBytes);
        return seriesBytes > SMALL_SERIES_BYTES
                ? new Rest(
                        root,
                        deletes,
                        fence,
                        settled,
                        highest,
                        bytes,
                        rows,
                        files,
                        Optional.empty(),
                        merged,
                        pendingIndex)
                : this;
    }
}
