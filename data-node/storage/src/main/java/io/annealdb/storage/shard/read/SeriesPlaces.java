package io.annealdb.storage.shard.read;

import io.annealdb.points.SeriesKey;
import io.annealdb.storage.block.BlockCursor;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.SeriesFinder;
import io.annealdb.storage.shard.state.Snapshot;
import org.roaringbitmap.RoaringBitmap;

/** Where one series after the other stands in each file of a snapshot. For one thread. */
final class SeriesPlaces {
    /** Fewer are searched for one by one: to find where they begin takes some keys from disk. */
    private static final int FOLLOWED_MIN = 4_096;

    /** The same of a file of which fewer than one series in so many is asked for. */
    private static final int SHARE_MIN = 8;

    private final BlockFile[] files;
    private final int[] places;
    private final BlockCursor[] cursors;
    private SeriesFinder[] finders; // null until a series is looked for
    private int current = -1;

    SeriesPlaces(Snapshot snapshot) {
        this.files = new BlockFile[snapshot.files().size()];
        this.cursors = new BlockCursor[files.length];
        for (int file = 0; file < files.length; file++) {
            files[file] = snapshot.files().get(file).file();
            cursors[file] = new BlockCursor(files[file]);
        }
        this.places = new int[files.length];
    }

    /** For series each of which is looked for, in their order. */
    static SeriesPlaces of(Snapshot snapshot, Candidates series) {
        SeriesPlaces places = new SeriesPlaces(snapshot);
        if (series.size() >= FOLLOWED_MIN && series instanceof SortedCandidates sorted) {
            places.follow(sorted);
        }
        return places;
    }

    private void follow(SortedCandidates series) {
        open();
        RoaringBitmap numbers = series.numbers();

        SeriesKey begin = series.begin();
        for (int file = 0; file < finders.length; file++) {
            int shared = RoaringBitmap.andCardinality(numbers, files[file].ids());
            if (shared >= files[file].seriesCount() / SHARE_MIN) {
                finders[file].follow(
                        numbers, id -> begin != null && series.key(id).compareTo(begin) < 0);
            }
        }
    }

    private void open() {
        finders = new SeriesFinder[places.length];
        for (int file = 0; file < finders.length; file++) {
            finders[file] = files[file].finder();
        }
    }

    /** Looks for a series in all files. */
    void find(int id) {
        if (id == current) {
            return;
        }
        if (finders == null) {
            open();
        }
        for (int file = 0; file < places.length; file++) {
            places[file] = finders[file].place(id);
        }
        current = id;
    }

    /**
     * As {@link BlockCursor#select}, of the series that was looked for last; valid until the next
     * call.
     */
    BlockCursor blocks(int file, long from, long to) {
        boolean inTime = files[file].summary().overlaps(from, to);
        return cursors[file].select(inTime ? places[file] : -1, from, to);
    }

    BlockCursor allBlocks(int file) {
        return blocks(file, Long.MIN_VALUE, Long.MAX_VALUE);
    }
}
