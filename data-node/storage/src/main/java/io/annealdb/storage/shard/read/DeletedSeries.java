package io.annealdb.storage.shard.read;

import io.annealdb.points.Delete;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.ArrayList;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/** Finds the series of block files that deletes may hide rows of. Reads no block. */
public final class DeletedSeries {
    private DeletedSeries() {}

    /**
     * @param from the first of the snapshot's deletes that counts, unless a file has it applied
     */
    static RoaringBitmap of(Snapshot snapshot, int from, SeriesIndex index) {
        RoaringBitmap found = new RoaringBitmap();
        for (int i = from; i < snapshot.kept().size(); i++) {
            Delete delete = snapshot.deletes().get(i);
            List<BlockFile> reached = new ArrayList<>();
            for (ShardFile file : snapshot.files()) {
                if (i >= file.entry().deletesApplied()
                        && file.file().summary().isReachedBy(delete)) {
                    reached.add(file.file());
                }
            }
            found.or(in(reached, delete, index));
        }
        return found;
    }

    /** The same of one delete, in files that it reaches. */
    public static RoaringBitmap in(List<BlockFile> files, Delete delete, SeriesIndex index) {
        RoaringBitmap held = new RoaringBitmap();
        files.forEach(file -> held.or(file.ids())); // known to the index from here on
        if (held.isEmpty()) {
            return held;
        }
        RoaringBitmap named = index.catalog().selectHeld(delete.series(), held);
        RoaringBitmap found = new RoaringBitmap();
        files.forEach(file -> found.or(file.idsBetween(named, delete.minTime(), delete.maxTime())));
        return found;
    }
}
