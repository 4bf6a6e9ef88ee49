package io.annealdb.storage.cache;

import io.annealdb.points.AppendOnlyTable;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.keyed.KeyBatch;
import io.annealdb.points.keyed.KeyList;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * The series of a cache that is filled from a log. They get their numbers together, at the end;
 * until then nobody may read the cache. For one thread.
 */
public final class ReplayedSeries implements KeyList {
    private final AppendOnlyTable<CachedSeries> series;
    private final Consumer<CachedSeries> numbered;
    private int next;

    // The steps of a lookup.
    private final int[] hashes = new int[KeyBatch.SIZE_MAX];
    private final CachedSeries[] candidates = new CachedSeries[KeyBatch.SIZE_MAX];
    private final SeriesKey[] candidateKeys = new SeriesKey[KeyBatch.SIZE_MAX];
    private final byte[][] candidateBytes = new byte[KeyBatch.SIZE_MAX][];
    private final int[] lengths = new int[KeyBatch.SIZE_MAX];

    ReplayedSeries(AppendOnlyTable<CachedSeries> series, Consumer<CachedSeries> numbered) {
        this.series = series;
        this.numbered = numbered;
    }

    /**
     * Reads a key, and adds its series if that is new. Agents send their series in the same order
     * each time, so the one that first came after the last is tried before any key is hashed.
     */
    public CachedSeries read(ByteReader in) {
        if (next >= series.size() || !in.skipSeries(series.get(next).key())) {
            SeriesKey key = in.readSeries();
            next = indexOf(key);
            if (next < 0) {
                next = series.size();
                series.add(key.hashCode(), new CachedSeries(key, CachedSeries.NO_ID));
            }
        }
        return series.get(next++);
    }

    @Override
    public int size() {
        return series.size();
    }

    @Override
    public SeriesKey key(int index) {
        return series.get(index).key();
    }

    private int indexOf(SeriesKey key) {
        int first = series.indexOf(key.hashCode(), null);
        return first < 0 || key(first).equals(key)
                ? first
                : series.indexOf(key.hashCode(), other -> other.key().equals(key));
    }

    /**
     * The way from a slot to a key's bytes misses the processor's cache at each step. So each step
     * is taken for all keys in a short loop, whose misses overlap.
     */
    @Override
    public void indexesOf(KeyBatch keys, int[] indexes) {
        int count = series.size() == 0 ? 0 : keys.size();
        Arrays.fill(indexes, -1);
        for (int i = 0; i < count; i++) {
            hashes[i] = keys.hash(i);
        }
        series.firstIndexOfEach(hashes, count, indexes);
        for (int i = 0; i < count; i++) {
            candidates[i] = series.get(Math.max(0, indexes[i]));
        }
        for (int i = 0; i < count; i++) {
            candidateKeys[i] = candidates[i].key();
        }
        for (int i = 0; i < count; i++) {
            candidateBytes[i] = candidateKeys[i].bytes();
        }
        for (int i = 0; i < count; i++) {
            lengths[i] = candidateBytes[i].length;
        }
        for (int i = 0; i < count; i++) {
            boolean isFirst = lengths[i] == keys.length(i) && keys.isEqual(i, candidateBytes[i]);
            if (indexes[i] >= 0 && !isFirst) {
                int at = i;
                indexes[i] =
                        series.indexOf(hashes[i], other -> keys.isEqual(at, other.key().bytes()));
            }
        }
    }

    /**
     * Ends the replay.
     *
     * @param ids the number of each series, in the order of this list
     */
    public void finish(int[] ids) {
        for (int index = 0; index < ids.length; index++) {
            CachedSeries each = series.get(index);
            each.setId(ids[index]);
            numbered.accept(each);
        }
    }
}
