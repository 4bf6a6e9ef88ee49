package io.annealdb.storage.shard.read;

import io.annealdb.points.Each;
import io.annealdb.storage.block.BlockCursor;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.BitSet;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/** Finds the series of which two files have rows of one time. Reads no key. */
final class OverlappingSeries {
    private final BlockFile[] files;
    private final SeriesPlaces places;
    private final TimeCollisions collisions;

    /** Of the series that is looked at, in the files that have it. */
    private final long[] first;

    private final long[] last;

    private OverlappingSeries(Snapshot snapshot) {
        List<ShardFile> byTime =
                Each.sorted(snapshot.files(), each -> each.file().summary().minTime());
        files = byTime.stream().map(ShardFile::file).toArray(BlockFile[]::new);
        places = new SeriesPlaces(Snapshot.ofFiles(byTime, snapshot.kept()));
        collisions = new TimeCollisions(snapshot);
        first = new long[files.length];
        last = new long[files.length];
    }

    static RoaringBitmap of(Snapshot snapshot) {
        return snapshot.files().size() > 1
                ? new OverlappingSeries(snapshot).search()
                : new RoaringBitmap();
    }

    /** In the order of keys, which is that of the pages of each index. */
    private RoaringBitmap search() {
        RoaringBitmap found = new RoaringBitmap();
        RoaringBitmap left = inTwoFiles();
        for (int file = 0; file < files.length && !left.isEmpty(); file++) {
            BitSet inFile = files[file].places(RoaringBitmap.and(left, files[file].ids()));
            for (int place = inFile.nextSetBit(0);
                    place >= 0;
                    place = inFile.nextSetBit(place + 1)) {
                int id = files[file].idAt(place);
                if (overlaps(id) && !collisions.inFiles(id).isEmpty()) {
                    found.add(id);
                }
            }
            left.andNot(files[file].ids());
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
        long newest = Long.MIN_VALUE;
        for (int file = 0; file < files.length; file++) {
            if (!readTimes(file, count)) {
                continue;
            }
            for (int other = 0; first[count] <= newest && other < count; other++) {
                if (first[count] <= last[other] && first[other] <= last[count]) {
                    return true;
                }
            }
            newest = Math.max(newest, last[count++]);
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
