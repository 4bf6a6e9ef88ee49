package io.annealdb.storage.shard.read;

import io.annealdb.storage.block.BlockCursor;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import org.roaringbitmap.PeekableIntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds the series whose times in one file overlap those in another. Reads no key, and no block.
 */
final class OverlappingSeries {
    private final BlockFile[] files;
    private final SeriesPlaces places;

    /** Of the series that is looked at, in the files that have it. */
    private final long[] first;

    private final long[] last;

    private OverlappingSeries(Snapshot snapshot) {
        files = snapshot.files().stream().map(ShardFile::file).toArray(BlockFile[]::new);
        places = new SeriesPlaces(snapshot);
        first = new long[files.length];
        last = new long[files.length];
    }

    static RoaringBitmap of(Snapshot snapshot) {
        RoaringBitmap found = new RoaringBitmap();
        if (snapshot.files().size() > 1) {
            OverlappingSeries search = new OverlappingSeries(snapshot);
            PeekableIntIterator each = search.inTwoFiles().getIntIterator();
            while (each.hasNext()) {
                int id = each.next();
                if (search.overlaps(id)) {
                    found.add(id);
                }
            }
        }
        return found;
    }

    /** Those of files whose own times overlap. */
    private RoaringBitmap inTwoFiles() {
        RoaringBitmap shared = new RoaringBitmap();
        for (int file = 1; file < files.length; file++) {
            RoaringBitmap others = new RoaringBitmap();
            for (int other = 0; other < file; other++) {
                if (files[file].summary().minTime() <= files[other].summary().maxTime()
                        && files[other].summary().minTime() <= files[file].summary().maxTime()) {
                    others.or(files[other].ids());
                }
            }
            others.and(files[file].ids());
            shared.or(others);
        }
        return shared;
    }

    private boolean overlaps(int id) {
        places.find(id);
        int count = 0;
        for (int file = 0; file < files.length; file++) {
            if (!readTimes(file, count)) {
                continue;
            }
            for (int other = 0; other < count; other++) {
                if (first[count] <= last[other] && first[other] <= last[count]) {
                    return true;
                }
            }
            count++;
        }
        return false;
    }

    /** False if the file has nothing of the series. */
    private boolean readTimes(int file, int into) {
        BlockCursor blocks = places.allBlocks(file);
        first[into] = blocks.oldest();
        last[into] = blocks.newest();
        return blocks.first() < blocks.end();
    }
}
