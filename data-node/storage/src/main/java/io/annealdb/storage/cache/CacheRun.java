package io.annealdb.storage.cache;

import io.annealdb.points.FieldType;
import io.annealdb.points.Shape;
import io.annealdb.storage.merge.Feed;
import io.annealdb.storage.merge.Run;

/** Rows of one series and shape out of a cache, copied into columns when a merge comes to them. */
final class CacheRun extends Run {
    private final RowCache cache;
    private final Shape shape;
    private final long[] places;
    private final long[] knownTimes;

    /**
     * @param knownTimes ends with those of the rows, which have one layout then; else null
     */
    CacheRun(
            RowCache cache,
            Shape shape,
            Feed feed,
            long[] places,
            long[] knownTimes,
            boolean unique) {
        super(feed, cache.time(places[0]), cache.time(places[places.length - 1]));
        this.cache = cache;
        this.shape = shape;
        this.places = places;
        this.knownTimes = knownTimes;
        this.unique = unique;
    }

    @Override
    public int rows() {
        return places.length;
    }

    @Override
    protected void load(boolean whole) {
        size = places.length;
        keys = new long[size];
        if (knownTimes == null) {
            cache.times(places, keys);
        } else {
            System.arraycopy(knownTimes, knownTimes.length - size, keys, 0, size);
        }
    }

    @Override
    protected void loadColumn(int place, int rows) {
        int column = feed.column(place);
        bits[place] = new long[places.length];
        if (knownTimes == null) {
            cache.values(places, column, bits[place]);
        } else {
            cache.valuesOfOneLayout(places, column, bits[place]);
        }
        if (shape.type(column) == FieldType.STRING) {
            texts[place] = cache.texts();
        }
    }

    @Override
    protected void loadStamps(int from, int to) {
        stamps = cache.stampNumbers(places);
        stampTable = cache.stamps();
    }
}
