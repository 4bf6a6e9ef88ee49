package io.annealdb.storage.cache;

import io.annealdb.points.FieldType;
import io.annealdb.points.Shape;
import io.annealdb.storage.merge.Feed;
import io.annealdb.storage.merge.Run;

/** Rows of one series and shape out of a cache, copied into columns when a merge comes to them. */
final class CacheRun extends Run {
    private final RowChunks chunks;
    private final Shape shape;
    private final long[] places;
    private final long[] knownTimes;

    /**
     * @param knownTimes ends with those of the rows, which have one layout then; else null
     */
    CacheRun(
            RowChunks chunks,
            Shape shape,
            Feed feed,
            long[] places,
            long[] knownTimes,
            boolean unique) {
        super(feed, chunks.time(places[0]), chunks.time(places[places.length - 1]));
        this.chunks = chunks;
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
            chunks.times(places, keys);
        } else {
            System.arraycopy(knownTimes, knownTimes.length - size, keys, 0, size);
        }
    }

    @Override
    protected void loadColumn(int place, int rows) {
        int column = feed.column(place);
        bits[place] = new long[places.length];
        if (knownTimes == null) {
            chunks.values(places, column, bits[place]);
        } else {
            chunks.valuesOfOneLayout(places, column, bits[place]);
        }
        if (shape.type(column) == FieldType.STRING) {
            texts[place] = chunks.texts();
        }
    }

    @Override
    protected void loadStamps(int from, int to) {
        stamps = chunks.stampNumbers(places);
        stampTable = chunks.stamps();
    }
}
