package io.annealdb.storage.cache;

import io.annealdb.points.AppendOnlyTable;
import io.annealdb.points.ByteHash;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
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
            next = indexOf(key.hashCode(), key.bytes(), key.bytes().length);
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

    @Override
    public int indexOf(byte[] key, int length) {
        return indexOf(ByteHash.of(key, 0, length), key, length);
    }

    private int indexOf(int hash, byte[] key, int length) {
        int first = series.indexOf(hash, null);
        return first < 0 || hasKey(series.get(first), key, length)
                ? first
                : series.indexOf(hash, other -> hasKey(other, key, length));
    }

    private static boolean hasKey(CachedSeries series, byte[] key, int length) {
        byte[] own = series.key().bytes();
        return Arrays.equals(own, 0, own.length, key, 0, length);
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
