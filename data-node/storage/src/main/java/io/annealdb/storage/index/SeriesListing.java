package io.annealdb.storage.index;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSketch;
import io.annealdb.storage.series.FileSubset;
import io.annealdb.storage.series.KeyRange;
import io.annealdb.storage.series.KeyVisitor;
import io.annealdb.storage.series.KeyWalk;
import io.annealdb.storage.series.SeriesFile;
import io.annealdb.storage.series.SortedSeries;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.roaringbitmap.RoaringBitmap;

/**
 * The series of a database as they were at a moment: their order, and their keys. Nobody is kept
 * from writing. For any thread.
 */
public final class SeriesListing implements Closeable {
    private final List<KeysInMemory> newest;
    private final List<SeriesFile> files;
    private final RecentKeys recent;

    /**
     * @param files pinned for it
     */
    SeriesListing(List<KeysInMemory> newest, List<SeriesFile> files, RecentKeys recent) {
        this.recent = recent;
        this.newest = newest;
        this.files = files;
    }

    /** As {@link SeriesCatalog#forEachKey}. */
    void forEach(RoaringBitmap some, SeriesKey after, KeyVisitor visitor) {
        // Files first: they are sorted, so whoever wants the first keys learns soon where these
        // end.
        files.forEach(file -> file.forEach(some, after, visitor));
        newest.forEach(keys -> keys.forEach(some, visitor));
    }

    /** As {@link SeriesCatalog#forEachToRead}. */
    void forEachToRead(RoaringBitmap some, KeyVisitor visitor) {
        files.forEach(file -> file.forEach(some, null, visitor));
        newest.forEach(keys -> keys.forEachInOrder(some, visitor));
    }

    /** The keys of a few series, by their numbers; without those that came later. */
    public Map<Integer, SeriesKey> keysOfFew(RoaringBitmap few) {
        Map<Integer, SeriesKey> keys = new HashMap<>();
        RoaringBitmap missing = new RoaringBitmap();
        few.forEach((int number) -> {
            SeriesKey known = recent.get(number);
            if (known == null) {
                missing.add(number);
            } else {
                keys.put(number, known);
            }
        });
        if (!missing.isEmpty()) {
            forEach(
                    missing,
                    null,
                    (key, number) -> {
                        keys.put(number, key);
                        recent.put(number, key);
                        return true;
                    });
        }
        return keys;
    }

    /** How many some series are, in a form that can be merged with the counts of other nodes. */
    public SeriesSketch sketch(RoaringBitmap some) {
        SeriesSketch sketch = new SeriesSketch();
        // Files first: they have most series, which leave few hashes of the others to be sorted.
        files.forEach(file -> file.count(some, sketch));
        newest.forEach(keys -> keys.count(some, sketch));
        return sketch;
    }

    /** Some series, in the order of their keys; without those that came later. */
    public OrderedSeries inOrder(RoaringBitmap some) {
        return inOrder(some, subsets(some));
    }

    /**
     * The same, where the keys of those in files come from the caller.
     *
     * @param stored together those of the series that are {@link #inFiles}
     */
    public OrderedSeries inOrder(RoaringBitmap some, List<? extends SortedSeries> stored) {
        int[] inMemory = {};
        for (KeysInMemory keys : newest) {
            inMemory = KeyOrder.merged(inMemory, keys.inOrder(some), this::key);
        }
        return new OrderedSeries(List.copyOf(stored), inMemory, this::key);
    }

    /** Those of some series whose keys are not in memory; a bitmap of the caller's own. */
    public RoaringBitmap inFiles(RoaringBitmap some) {
        RoaringBitmap stored = some.clone();
        newest.forEach(keys -> stored.remove(keys.first(), (long) keys.first() + keys.size()));
        return stored;
    }

    /** Of each file that has any of some series. */
    public List<FileSubset> subsets(RoaringBitmap some) {
        List<FileSubset> subsets = new ArrayList<>();
        files.forEach(file -> file.subset(some).ifPresent(subsets::add));
        return subsets;
    }

    /** Heap of its keys that have been written to a file since it was made. */
    public long writtenBytes() {
        return Each.sum(newest, KeysInMemory::writtenBytes);
    }

    /** The key of a number that is here. */
    public SeriesKey key(int number) {
        for (KeysInMemory keys : newest) {
            if (keys.has(number)) {
                return keys.key(number);
            }
        }
        return Iterables.find(files, file -> file.numbers().contains(number)).key(number);
    }

    /**
     * Gives the keys of some series to one thread: fastest if each is asked for, in their order.
     */
    public IntFunction<SeriesKey> keysInOrder(RoaringBitmap some) {
        List<FileSubset> subsets = subsets(some);
        List<KeyWalk> walks = Each.map(subsets, subset -> subset.walk(KeyRange.ALL));
        return number -> {
            for (int file = 0; file < walks.size(); file++) {
                KeyWalk walk = walks.get(file);
                if (subsets.get(file).has(number) && walk.next() && walk.number() == number) {
                    return walk.series();
                }
            }
            return key(number);
        };
    }

    @Override
    public void close() {
        files.forEach(SeriesFile::unpin);
    }
}
