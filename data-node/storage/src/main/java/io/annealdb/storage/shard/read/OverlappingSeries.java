package io.annealdb.storage.shard.read;

import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.SeriesFinder;
import io.annealdb.storage.shard.state.ShardFile;
import java.util.List;
import org.roaringbitmap.PeekableIntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds the series whose times in one file overlap those in another. Reads no key, and no block.
 */
final class OverlappingSeries {
    private final BlockFile[] files;
    private final SeriesFinder[] finders;

    /** Of the series that is looked at, in the files that have it. */
    private final long[] first;

    private final long[] last;

    private OverlappingSeries(List<ShardFile> of) {
        files = of.stream().map(ShardFile::file).toArray(BlockFile[]::new);
        finders = of.stream().map(file -> file.file().finder()).toArray(SeriesFinder[]::new);
        first = new long[files.length];
        last = new long[files.length];
    }

    static RoaringBitmap of(List<ShardFile> files) {
        RoaringBitmap found = new RoaringBitmap();
        if (files.size() > 1) {
            OverlappingSeries search = new OverlappingSeries(files);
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
        int count = 0;
        for (int file = 0; file < files.length; file++) {
            int place = finders[file].place(id);
            if (place < 0) {
                continue;
            }
            readTimes(files[file], place, count);
            for (int other = 0; other < count; other++) {
                if (first[count] <= last[other] && first[other] <= last[count]) {
                    return true;
                }
            }
            count++;
        }
        return false;
    }

    private void readTimes(BlockFile file, int place, int into) {
        first[into] = Long.MAX_VALUE;
        last[into] = Long.MIN_VALUE;
        int end = file.firstBlockAt(place + 1);
        for (int block = file.firstBlockAt(place); block < end; block++) {
            first[into] = Math.min(first[into], file.minTime(block));
            last[into] = Math.max(last[into], file.maxTime(block));
        }
    }
}
