package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.series.SeriesFile;
import io.annealdb.storage.series.SeriesSet;
import java.util.ArrayList;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/**
 * The number of each key and the key of each number: of the newest series in memory, of all others
 * in files, with what was asked for lately in front of these. Guarded by the index that it belongs
 * to.
 */
final class SeriesNumbers {
    private final StoredLookup stored;

    private SeriesHead newest;

    /** Those that are on their way into a file; null if there are none. */
    private SeriesHead leaving;

    private List<SeriesFile> files = List.of();
    private long filesVersion;

    SeriesNumbers(long tableBytesMax, StorageMetrics metrics) {
        this.stored = new StoredLookup(tableBytesMax, this::holds, metrics);
    }

    /** What there is at the start. */
    void begin(SeriesHead head, List<SeriesFile> others) {
        newest = head;
        files = List.copyOf(others);
    }

    SeriesHead newest() {
        return newest;
    }

    SeriesHead leaving() {
        return leaving;
    }

    List<SeriesFile> files() {
        return files;
    }

    /** Changes whenever {@link #files} do. */
    long filesVersion() {
        return filesVersion;
    }

    /** The newest are to leave; those to come are others. */
    void beginLeaving() {
        leaving = newest;
        newest = new SeriesHead(leaving.end());
    }

    /** Those that were leaving are in a file. */
    void endLeaving(List<SeriesFile> others) {
        leaving.markWritten();
        leaving = null;
        files = List.copyOf(others);
        filesVersion++;
    }

    /**
     * Other files with the same series.
     *
     * @param dropped those that are in none of them any more
     */
    void replaceFiles(List<SeriesFile> others, RoaringBitmap dropped) {
        files = List.copyOf(others);
        filesVersion++;
        stored.filesReplaced(files, dropped);
    }

    /** All that hold series, the newest first. */
    List<SeriesSet> sets() {
        List<SeriesSet> sets = new ArrayList<>();
        sets.add(newest);
        if (leaving != null) {
            sets.add(leaving);
        }
        sets.addAll(files);
        return sets;
    }

    long size() {
        long size = 0;
        for (SeriesSet set : sets()) {
            size += set.numbers().getLongCardinality();
        }
        return size;
    }

    /** Whether it is one of theirs: others are forgotten. */
    boolean holds(int number) {
        return sets().stream().anyMatch(set -> set.numbers().contains(number));
    }

    /** The number of a key, -1 if it has none. */
    int find(SeriesKey key) {
        int number = newest.find(key);
        if (number < 0 && leaving != null) {
            number = leaving.find(key);
        }
        return number < 0 && !files.isEmpty() ? stored.find(key, files) : number;
    }

    /** What finds those in files. */
    StoredLookup stored() {
        return stored;
    }

    /** The key of a number. */
    SeriesKey key(int number) {
        for (SeriesSet set : sets()) {
            if (set.numbers().contains(number)) {
                return set.key(number);
            }
        }
        throw new IllegalStateException("series " + number + " is gone with its shards");
    }

    /** But for what does not grow with their number. */
    long heapBytes() {
        long bytes = stored.heapBytes() + newest.heapBytes();
        bytes += leaving == null ? 0 : leaving.heapBytes();
        for (SeriesFile file : files) {
            bytes += file.heapBytes();
        }
        return bytes;
    }
}
