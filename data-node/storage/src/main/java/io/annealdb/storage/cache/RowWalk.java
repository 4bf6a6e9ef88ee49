package io.annealdb.storage.cache;

import java.util.List;

/**
 * Collects the rows that a cache has of one series, from the newest back. Each row links to the one
 * before it, which is far away: a walk by itself waits for memory at each, several that {@link
 * #advance} side by side wait together. For one thread.
 */
public final class RowWalk {
    /** Of a walk that is not finished: 64 KB. */
    static final int ROWS_AHEAD_MAX = 4_096;

    private static final int FIRST_ROWS = 8;

    private final RowCache cache;
    private final RowChunks chunks;
    private final CachedSeries series;
    private final long mark;
    private final long after;

    /** Of the rows that need not be walked. */
    private final SortedPlaces known;

    /** The place at which the walk ends. */
    private final long end;

    private final long from;
    private final long to;
    private final long oldest;
    private final int expectedRows;

    /** Of the next row, and what {@link #load} has read of it. */
    private long place;

    private long time;
    private long link;

    /** Both are filled from their ends, down to {@link #first}. */
    private long[] places;

    private long[] times;
    private int first;
    private int visited;
    private boolean sorted = true;
    private int layout = -1; // of the row that was taken last
    private boolean oneLayout = true;

    /** Of rows with a place below {@code mark} and a time in {@code [from, to]}. */
    public RowWalk(RowCache cache, CachedSeries series, long mark, long from, long to) {
        this(cache, series, mark, CachedSeries.NO_ROW, from, to);
    }

    /** Of those among them that came after the row at a place. */
    RowWalk(RowCache cache, CachedSeries series, long mark, long after, long from, long to) {
        this(
                cache,
                series,
                mark,
                after,
                from,
                to,
                after == CachedSeries.NO_ROW
                        ? cache.longSeries().sorted(series)
                        : SortedPlaces.NONE);
    }

    static RowWalk ofAll(RowCache cache, CachedSeries series, SortedPlaces known) {
        return new RowWalk(
                cache,
                series,
                Long.MAX_VALUE,
                CachedSeries.NO_ROW,
                Long.MIN_VALUE,
                Long.MAX_VALUE,
                known);
    }

    private RowWalk(
            RowCache cache,
            CachedSeries series,
            long mark,
            long after,
            long from,
            long to,
            SortedPlaces known) {
        this.cache = cache;
        this.chunks = cache.chunks();
        this.known = known;
        this.end = Math.max(after, known.newest());
        this.series = series;
        this.mark = mark;
        this.after = after;
        this.from = from;
        this.to = to;
        long tail = series.tail();
        this.place = to < series.minTime() ? CachedSeries.NO_ROW : tail;
        this.oldest = series.oldestBefore(from);
        boolean all = end == CachedSeries.NO_ROW && series.isWithin(from, to);
        this.expectedRows = all ? Math.max(1, series.rows) : FIRST_ROWS;
        this.first = Math.min(expectedRows, ROWS_AHEAD_MAX);
        this.places = new long[first];
        this.times = new long[first];
    }

    public CachedSeries series() {
        return series;
    }

    /** Takes a row of each in turn, for a while. */
    public static void advance(List<RowWalk> walks) {
        RowWalk[] all = walks.toArray(new RowWalk[0]);
        for (int round = 0; round < ROWS_AHEAD_MAX && loadEach(all); round++) {
            for (RowWalk walk : all) {
                if (walk.hasNext()) {
                    walk.take();
                }
            }
        }
    }

    /** Nothing here depends on what is read, so the processor has many reads under way. */
    private static boolean loadEach(RowWalk[] walks) {
        boolean any = false;
        for (RowWalk walk : walks) {
            if (walk.hasNext()) {
                walk.load();
                any = true;
            }
        }
        return any;
    }

    /** Takes the rows that are left; to be called once. */
    public CacheRuns finish() {
        while (hasNext()) {
            load();
            take();
        }
        long[] older =
                known == SortedPlaces.NONE ? known.places() : known.between(chunks, mark, from, to);
        cache.readCost().addWalk(visited + older.length);
        if (after == CachedSeries.NO_ROW) {
            cache.longSeries()
                    .addWaste(series, sorted ? visited - (places.length - first) : visited);
        }
        long last = first == places.length ? after : places[places.length - 1];
        CacheRuns runs =
                CacheRuns.ordered(chunks, places, times, first, sorted, last)
                        .withTimes(oneLayout ? times : null);
        places = null; // a list of walks is not to keep the rows of all
        times = null;
        return runs.with(older);
    }

    private boolean hasNext() {
        return place > end;
    }

    private void load() {
        long[] chunk = chunks.chunkOf(place);
        time = chunk[RowChunks.offset(place)];
        link = chunk[RowChunks.offset(place) + 1];
    }

    private void take() {
        visited++;
        if (place < mark && time < oldest) {
            place = CachedSeries.NO_ROW;
            return;
        }
        if (place < mark && from <= time && time <= to) {
            add();
        }
        place = RowChunks.placeIn(link);
    }

    private void add() {
        if (first == 0) {
            grow();
        }
        oneLayout &= layout < 0 || layout == RowChunks.layoutIn(link);
        layout = RowChunks.layoutIn(link);
        sorted &= first == places.length || time < times[first];
        places[--first] = place;
        times[first] = time;
    }

    private void grow() {
        first = places.length < expectedRows ? expectedRows - places.length : places.length;
        places = CacheRuns.grown(places, first);
        times = CacheRuns.grown(times, first);
    }
}
