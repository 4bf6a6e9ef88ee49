package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSketch;
import io.annealdb.storage.series.KeyReader;
import io.annealdb.storage.series.KeyVisitor;
import io.annealdb.storage.series.SeriesFile;
import java.io.Closeable;
import java.util.List;
import java.util.function.IntFunction;
import org.roaringbitmap.RoaringBitmap;

/**
 * The series of a database as they were at a moment: their order, and their keys. Nobody is kept
 * from writing. For any thread.
 */
public final class SeriesListing implements Closeable {
    private final List<KeysInMemory> newest;
    private final List<SeriesFile> files;

    /**
     * @param files pinned for it
     */
    SeriesListing(List<KeysInMemory> newest, List<SeriesFile> files) {
        this.newest = newest;
        this.files = files;
    }

    /** As {@link SeriesIndex#forEachKey}. */
    void forEach(RoaringBitmap some, SeriesKey after, KeyVisitor visitor) {
        newest.forEach(keys -> keys.forEach(some, visitor));
        files.forEach(file -> file.forEach(some, after, visitor));
    }

    /** How many some series are, in a form that can be merged with the counts of other nodes. */
    public SeriesSketch sketch(RoaringBitmap some) {
        SeriesSketch sketch = new SeriesSketch();
        newest.forEach(keys -> keys.count(some, sketch));
        files.forEach(file -> file.count(some, sketch));
        return sketch;
    }

    /** Some series, in the order of their keys; without those that came later. */
    public OrderedSeries inOrder(RoaringBitmap some) {
        return new OrderedSeries(newest, files, some);
    }

    /** Gives the keys of numbers that are here, fastest in their order. For one thread. */
    public IntFunction<SeriesKey> keys() {
        return new Keys()::of;
    }

    private final class Keys {
        private final List<KeyReader> readers = files.stream().map(SeriesFile::keyReader).toList();
        private KeyReader last;

        SeriesKey of(int number) {
            if (last != null && last.isNext(number)) {
                return last.key(number);
            }
            for (int file = 0; file < readers.size(); file++) {
                if (files.get(file).numbers().contains(number)) {
                    last = readers.get(file);
                    return last.key(number);
                }
            }
            return newest.stream()
                    .filter(keys -> keys.has(number))
                    .findFirst()
                    .orElseThrow()
                    .key(number);
        }
    }

    @Override
    public void close() {
        files.forEach(SeriesFile::unpin);
    }
}
