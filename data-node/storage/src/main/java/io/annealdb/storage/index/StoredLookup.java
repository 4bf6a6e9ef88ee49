package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.series.DamagedSeriesException;
import io.annealdb.storage.series.SeriesFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds the numbers of series that are in files. Guarded by the index that it belongs to.
 *
 * <pre>
 *   table on the heap ─▶ map off the heap, of what the table had no room for ─▶ files
 * </pre>
 */
final class StoredLookup {
    /**
     * Once such a part of a file's series was searched for, all of it is read into the table: a
     * search costs about as much as reading that many keys in a row.
     */
    static final int SEARCHED_SHARE = 24;

    /** A table that has had no room so many times its size holds series that nobody writes. */
    private static final int REFUSALS_PER_ENTRY = 4;

    private final StorageMetrics metrics;
    private final IntPredicate isHeld;
    private final AskedNumbers table;

    /** Since the table was empty: how many series of each file were searched for. */
    private final Map<SeriesFile, Integer> searched = new HashMap<>();

    private long refusals;
    private SeriesMap map; // null if there is none
    private Runnable whenMapIsWanted = () -> {};

    /**
     * @param isHeld whether a number still is that of a series
     */
    StoredLookup(long tableBytesMax, IntPredicate isHeld, StorageMetrics metrics) {
        this.table = new AskedNumbers(tableBytesMax);
        this.isHeld = isHeld;
        this.metrics = metrics;
    }

    /** The number of a key, -1 if no file has it. */
    int find(SeriesKey key, List<SeriesFile> files) {
        int number = table.get(key.bytes());
        if (number >= 0) {
            return number;
        }
        metrics.seriesTableMisses.inc();
        if (map != null) {
            metrics.seriesMapLookups.inc();
            number = map.get(key);
        }
        if (number >= 0 && isHeld.test(number)) {
            putInTable(key, number);
            return number;
        }
        number = SeriesFile.find(key, files);
        if (number >= 0) {
            if (!putInTable(key, number) && (map == null || !map.put(key, number))) {
                whenMapIsWanted.run();
            }
            countSearch(number, files);
        }
        return number;
    }

    private boolean putInTable(SeriesKey key, int number) {
        if (table.put(key.bytes(), number)) {
            return true;
        }
        if (++refusals > REFUSALS_PER_ENTRY * table.capacity()) {
            clear();
        }
        return false;
    }

    private void countSearch(int number, List<SeriesFile> files) {
        for (SeriesFile file : files) {
            if (file.numbers().contains(number)) {
                long series = file.numbers().getLongCardinality();
                if (searched.merge(file, 1, Integer::sum) == series / SEARCHED_SHARE + 1
                        && table.size() + series <= table.capacity()) {
                    readAll(file);
                }
                return;
            }
        }
    }

    private void readAll(SeriesFile file) {
        try {
            file.forEach(file.numbers(), null, (key, number) -> table.put(key.bytes(), number));
        } catch (DamagedSeriesException e) {
            // The file has reported it. It fails those alone who ask for a series from there.
        }
    }

    /**
     * Other files have the series.
     *
     * @param dropped those that are in none of them
     */
    void filesReplaced(List<SeriesFile> files, RoaringBitmap dropped) {
        searched.keySet().retainAll(files);
        table.remove(dropped);
        if (table.isMostlyDead()) {
            clear(); // or it would grow with all series that ever were
        }
    }

    /**
     * @param wanted called, under the index's lock, when more keys are asked for than the table, or
     *     the map there is, has room for
     */
    void whenMapIsWanted(Runnable wanted) {
        whenMapIsWanted = wanted;
    }

    /** Uses another map, or none; the one before it. */
    SeriesMap replaceMap(SeriesMap other) {
        SeriesMap before = map;
        map = other;
        return before;
    }

    /** Gives back the heap of what was asked for; it is found in the files again. */
    void clear() {
        table.clear();
        searched.clear();
        refusals = 0;
    }

    /** How many series its table holds at most; for any thread. */
    long tableCapacity() {
        return table.capacity();
    }

    long heapBytes() {
        return table.heapBytes();
    }
}
