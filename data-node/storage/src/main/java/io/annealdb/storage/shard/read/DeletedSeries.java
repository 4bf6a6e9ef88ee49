package io.annealdb.storage.shard.read;

import io.annealdb.points.Delete;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import org.roaringbitmap.RoaringBitmap;

/** Finds the series of block files that deletes may hide rows of. Reads no block. */
final class DeletedSeries {
    private DeletedSeries() {}

    /**
     * @param from the first of the snapshot's deletes that counts, unless a file has it applied
     */
    static RoaringBitmap of(Snapshot snapshot, int from, SeriesIndex index) {
        RoaringBitmap found = new RoaringBitmap();
        for (int i = from; i < snapshot.kept().size(); i++) {
            Delete delete = snapshot.deletes().get(i);
            RoaringBitmap held = new RoaringBitmap();
            for (ShardFile file : snapshot.files()) {
                if (i >= file.entry().deletesApplied()
                        && file.file().summary().isReachedBy(delete)) {
                    held.or(file.file().ids());
                }
            }
            if (!held.isEmpty()) {
                found.or(index.select(delete.series(), held));
            }
        }
        return found;
    }
}
