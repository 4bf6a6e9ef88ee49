package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.keyed.KeyList;
import io.annealdb.storage.series.DamagedSeriesException;
import io.annealdb.storage.series.SeriesFile;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.ToIntFunction;

/** Finds the numbers of many keys with at most one pass over each series file. */
final class BulkLookup {
    /** So many keys are tried on a file's filter, to estimate how many of all it has. */
    private static final int SAMPLES = 512;

    /**
     * A file that fits the table is scanned again only for one in so many of its keys. Shards
     * mostly have the same series, and {@link StoredLookup} keeps what it has found for the next.
     */
    private static final int RESCANNED_SHARE = 3;

    private final List<SeriesFile> files;
    private final long tableCapacity;
    private final ToIntFunction<SeriesKey> others;

    /**
     * @param files pinned by the caller
     * @param tableCapacity as {@link StoredLookup#tableCapacity}
     * @param others numbers a key that no pass has found
     */
    BulkLookup(List<SeriesFile> files, long tableCapacity, ToIntFunction<SeriesKey> others) {
        this.tableCapacity = tableCapacity;
        this.files = files;
        this.others = others;
    }

    /** Of ascending keys: a merge join. */
    int[] ofSorted(int count, Iterator<SeriesKey> keys) {
        int[] found = new int[count];
        List<SeriesFile.Finder> finders = files.stream().map(SeriesFile::finder).toList();
        int last = 0; // neighbours are mostly in one file
        for (int at = 0; at < count; at++) {
            SeriesKey key = keys.next();
            found[at] = -1;
            for (int tried = 0; tried < finders.size() && found[at] < 0; tried++) {
                last = tried == 0 ? last : (last + 1) % finders.size();
                found[at] = finders.get(last).find(key);
            }
            if (found[at] < 0) {
                found[at] = others.applyAsInt(key);
            }
        }
        return found;
    }

    /** Of keys in any order: a hash join with the files that have many of them. */
    int[] ofUnsorted(KeyList keys) {
        int[] found = new int[keys.size()];
        Arrays.fill(found, -1);
        for (SeriesFile file : files) {
            try {
                if (isWorthScanning(file, keys)) {
                    file.findAll(keys, found);
                }
            } catch (DamagedSeriesException e) {
                // The file has reported it. Only a key from the damaged part waits for the repair.
            }
        }
        for (int at = 0; at < found.length; at++) {
            if (found[at] < 0) {
                found[at] = others.applyAsInt(keys.key(at));
            }
        }
        return found;
    }

    private boolean isWorthScanning(SeriesFile file, KeyList keys) {
        long series = file.numbers().getLongCardinality();
        int share =
                file.wasScanned() && series <= tableCapacity
                        ? RESCANNED_SHARE
                        : StoredLookup.SEARCHED_SHARE;
        long needed = series / share;
        if (keys.size() <= needed) {
            return false;
        }
        int step = keys.size() / SAMPLES + 1;
        long expected = 0;
        for (int at = 0; at < keys.size(); at += step) {
            expected += file.mayHold(keys.key(at).bytes()) ? step : 0;
        }
        return expected > needed;
    }
}
