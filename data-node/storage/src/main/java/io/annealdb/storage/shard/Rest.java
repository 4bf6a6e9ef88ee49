package io.annealdb.storage.shard;

import io.annealdb.points.Stamp;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.Fence;
import java.util.Optional;
import org.roaringbitmap.RoaringBitmap;

/**
 * What is known of a shard that is closed: enough for whoever looks at all of them now and then.
 *
 * @param root empty if it was not asked for since the shard was last changed
 * @param deletes whether it has any
 * @param highest of its rows and deletes
 * @param files how many block files it has
 * @param series their numbers; empty if they were not asked for since the shard was opened
 * @param merged whether even a cold shard would have no files merged, and no deletes purged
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
        Optional<RoaringBitmap> series,
        boolean merged) {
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
                    Optional.of(new RoaringBitmap()),
                    true);

    /** Series that lie scattered take up to two bytes each. */
    private static final int SMALL_SERIES_BYTES = 1_024;

    /** Without what is large, and can be read from the shard's files again. */
    Rest light() {
        boolean large =
                series.filter(ids -> ids.getLongSizeInBytes() > SMALL_SERIES_BYTES).isPresent();
        return large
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
                        merged)
                : this;
    }
}
