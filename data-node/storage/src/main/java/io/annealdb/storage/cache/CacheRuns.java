package io.annealdb.storage.cache;

import com.google.common.primitives.Longs;
import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.Shape;
import io.annealdb.points.Shape.Column;
import io.annealdb.storage.merge.Feed;
import io.annealdb.storage.merge.LaneColumns;
import io.annealdb.storage.merge.Run;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The rows that a cache holds of one series below a mark and after another, in order of time. */
public final class CacheRuns {
    /**
     * Rows of more shapes are read one by one, unless each has {@link #RUN_ROWS_MIN} on average.
     */
    private static final int SHAPES_MAX = 8;

    private static final int RUN_ROWS_MIN = 16;

    private final RowChunks chunks;
    private final long[] places;
    private final int first;
    private final boolean unique;
    private final long lastPlace;
    private Map<Integer, long[]> byShape; // null until it is needed

    /** Beside the places, where all rows have one layout; else null. */
    private long[] knownTimes;

    private CacheRuns(RowChunks chunks, long[] places, int first, boolean unique, long lastPlace) {
        this.chunks = chunks;
        this.places = places;
        this.first = first;
        this.unique = unique;
        this.lastPlace = lastPlace;
    }

    /** Rows with a place below {@code mark} and a time in {@code [from, to]}. */
    public static CacheRuns gather(
            RowCache cache, CachedSeries series, long mark, long from, long to) {
        return gather(cache, series, mark, CachedSeries.NO_ROW, from, to);
    }

    /** As above, but only rows that came after the one at {@code after}. */
    public static CacheRuns gather(
            RowCache cache, CachedSeries series, long mark, long after, long from, long to) {
        return new RowWalk(cache, series, mark, after, from, to).finish();
    }

    /**
     * @param known as {@link #knownTimes}
     */
    CacheRuns withTimes(long[] known) {
        knownTimes = known;
        return this;
    }

    /** Whether there is any row with a place below {@code mark}. */
    public static boolean any(RowCache cache, CachedSeries series, long mark) {
        RowChunks chunks = cache.chunks();
        long place = series.tail();
        while (place >= mark) {
            place = chunks.before(place);
        }
        return place != CachedSeries.NO_ROW;
    }

    /**
     * Whether there is such a row that none of some deletes hides.
     *
     * @param deletes all speak of the series
     */
    public static boolean anyVisible(
            RowCache cache, CachedSeries series, long mark, List<Delete> deletes) {
        RowChunks chunks = cache.chunks();
        for (long place = series.tail();
                place != CachedSeries.NO_ROW;
                place = chunks.before(place)) {
            if (place < mark && !isHidden(chunks, place, deletes)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isHidden(RowChunks chunks, long place, List<Delete> deletes) {
        long time = chunks.time(place);
        for (int i = 0; i < deletes.size(); i++) {
            Delete delete = deletes.get(i);
            if (delete.minTime() <= time
                    && time <= delete.maxTime()
                    && chunks.compareStamp(place, delete.stamp()) < 0) {
                return true;
            }
        }
        return false;
    }

    /** As many as {@link #gather} gives; perhaps with those that came after the mark. */
    public static int count(RowCache cache, CachedSeries series, long mark, long from, long to) {
        return series.isWithin(from, to)
                ? series.rows
                : gather(cache, series, mark, from, to).rows();
    }

    /**
     * Rows that are stamped above a clock value.
     *
     * @param from no row before this place is
     */
    public static CacheRuns above(
            RowCache cache, CachedSeries series, long mark, long from, long hlc) {
        RowChunks chunks = cache.chunks();
        long[] places = new long[16];
        int first = places.length;
        for (long place = series.tail(); place >= from; place = chunks.before(place)) {
            long stamped = chunks.stamps().hlc(chunks.stampNumber(place));
            if (place < mark && Long.compareUnsigned(stamped, hlc) > 0) {
                if (first == 0) {
                    first = places.length;
                    places = grown(places, first);
                }
                places[--first] = place;
            }
        }
        return ordered(chunks, places, first, CachedSeries.NO_ROW);
    }

    /** Those of them with a time in {@code [from, to]}. */
    public CacheRuns between(long from, long to) {
        int begin = 0;
        while (begin < rows() && time(begin) < from) {
            begin++;
        }
        int end = rows();
        while (end > begin && time(end - 1) > to) {
            end--;
        }
        long[] picked = Arrays.copyOfRange(places, first + begin, first + end);
        return new CacheRuns(
                chunks, picked, 0, unique || isUnique(chunks, picked, 0), CachedSeries.NO_ROW);
    }

    /** Those of them that are stamped at or below a clock value. */
    public CacheRuns upTo(long hlc) {
        long[] picked = new long[rows()];
        int count = 0;
        for (int i = first; i < places.length; i++) {
            long stamped = chunks.stamps().hlc(chunks.stampNumber(places[i]));
            if (Long.compareUnsigned(stamped, hlc) <= 0) {
                picked[count++] = places[i];
            }
        }
        return ordered(chunks, Arrays.copyOf(picked, count), 0, CachedSeries.NO_ROW);
    }

    private static CacheRuns ordered(RowChunks chunks, long[] places, int first, long lastPlace) {
        long[] times = new long[places.length];
        for (int i = first; i < places.length; i++) {
            times[i] = chunks.time(places[i]);
        }
        return ordered(chunks, places, times, first, false, lastPlace);
    }

    /**
     * @param times of the places; sorted with them
     * @param sorted whether the times ascend strictly
     */
    static CacheRuns ordered(
            RowChunks chunks,
            long[] places,
            long[] times,
            int first,
            boolean sorted,
            long lastPlace) {
        boolean unique = true;
        if (!sorted) {
            PlaceSort.byTimeAndStamp(chunks, places, times, first);
            for (int i = first + 1; unique && i < times.length; i++) {
                unique = times[i - 1] < times[i];
            }
        }
        return new CacheRuns(chunks, places, first, unique, lastPlace);
    }

    /** With so much more room at its beginning. */
    static long[] grown(long[] full, int more) {
        long[] larger = new long[more + full.length];
        System.arraycopy(full, 0, larger, more, full.length);
        return larger;
    }

    /** What a digest has counted of a series, of times in {@code [from, to]}. */
    public static CacheRuns counted(RowCache cache, CachedSeries series, long from, long to) {
        return gather(cache, series, series.digestedTo() + 1, from, to);
    }

    /** Whether both have a row of one time. */
    public boolean sharesTime(CacheRuns other) {
        int mine = 0;
        int theirs = 0;
        while (mine < rows() && theirs < other.rows()) {
            int order = Long.compare(time(mine), other.time(theirs));
            if (order == 0) {
                return true;
            }
            if (order < 0) {
                mine++;
            } else {
                theirs++;
            }
        }
        return false;
    }

    private static boolean isUnique(RowChunks chunks, long[] places, int first) {
        for (int i = first + 1; i < places.length; i++) {
            if (chunks.time(places[i - 1]) == chunks.time(places[i])) {
                return false;
            }
        }
        return true;
    }

    public boolean isEmpty() {
        return first == places.length;
    }

    public int rows() {
        return places.length - first;
    }

    public long minTime() {
        return chunks.time(places[first]);
    }

    public long maxTime() {
        return chunks.time(places[places.length - 1]);
    }

    /** Whether each row has a time of its own. */
    public boolean unique() {
        return unique;
    }

    public long time(int row) {
        return chunks.time(places[first + row]);
    }

    public long[] times() {
        long[] times = new long[rows()];
        Arrays.setAll(times, this::time);
        return times;
    }

    public Shape shape(int row) {
        return chunks.shapeAt(places[first + row]);
    }

    /**
     * Reads the bits of some columns of a row; not of strings.
     *
     * @param columns of its shape; negative where none is wanted
     */
    public void values(int row, int[] columns, long[] into) {
        chunks.values(places[first + row], columns, into);
    }

    /** Whether any row has a stamp below that of one of the deletes. */
    public boolean anyBelow(List<Delete> deletes) {
        for (Delete delete : deletes) {
            for (int i = first; i < places.length; i++) {
                if (chunks.compareStamp(places[i], delete.stamp()) < 0) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Place of the row that came last. */
    public long lastPlace() {
        return lastPlace;
    }

    SortedPlaces sortedPlaces() {
        return new SortedPlaces(Arrays.copyOfRange(places, first, places.length), lastPlace);
    }

    /**
     * With rows that came before all of these.
     *
     * @param older sorted
     */
    CacheRuns with(long[] older) {
        if (older.length == 0) {
            return this;
        }
        long[] all = Arrays.copyOf(older, older.length + rows());
        System.arraycopy(places, first, all, older.length, rows());
        return ordered(chunks, all, 0, Math.max(lastPlace, Longs.max(older)));
    }

    /** Together they have the fields that occur. */
    public Collection<Shape> shapes() {
        if (!byShape().containsKey(SparseRow.LAYOUT)) {
            return Each.map(byShape().keySet(), chunks::shape);
        }
        BitSet numbers = new BitSet();
        for (int i = first; i < places.length; i++) {
            chunks.markShapes(places[i], numbers);
        }
        return numbers.stream().mapToObj(chunks::shape).toList();
    }

    /**
     * The places of the rows by the number of their shape; mostly there is one. Those that are read
     * one by one are under {@link SparseRow#LAYOUT}.
     */
    private Map<Integer, long[]> byShape() {
        if (byShape == null) {
            byShape = isEmpty() ? Map.of() : split();
        }
        return byShape;
    }

    private Map<Integer, long[]> split() {
        int shape = chunks.shapeNumber(places[first]);
        int end = knownTimes == null ? first + 1 : places.length;
        while (end < places.length && chunks.shapeNumber(places[end]) == shape) {
            end++;
        }
        if (end == places.length) {
            return allUnder(shape);
        }
        long[] sorted = new long[rows()]; // the shape above, the row below
        Arrays.setAll(
                sorted,
                row -> (long) chunks.shapeNumber(places[first + row]) << Integer.SIZE | row);
        if (areScattered(sorted)) {
            return allUnder(SparseRow.LAYOUT);
        }
        Arrays.sort(sorted);
        Map<Integer, long[]> split = new LinkedHashMap<>();
        for (int from = 0, to = 0; from < sorted.length; from = to) {
            long number = sorted[from] >>> Integer.SIZE;
            while (to < sorted.length && sorted[to] >>> Integer.SIZE == number) {
                to++;
            }
            long[] ofShape = Arrays.copyOfRange(sorted, from, to);
            Arrays.setAll(ofShape, row -> places[first + (int) ofShape[row]]);
            split.put((int) number, ofShape);
        }
        return split;
    }

    private Map<Integer, long[]> allUnder(int number) {
        return Map.of(
                number, first == 0 ? places : Arrays.copyOfRange(places, first, places.length));
    }

    /**
     * Whether runs of one shape each would be many and short.
     *
     * @param rows each with the number of its shape in the upper half
     */
    private static boolean areScattered(long[] rows) {
        int shapesMax = Math.max(SHAPES_MAX, rows.length / RUN_ROWS_MIN);
        BitSet seen = new BitSet();
        int shapes = 0;
        for (int i = 0; i < rows.length && shapes <= shapesMax; i++) {
            int number = (int) (rows[i] >>> Integer.SIZE);
            if (number == SparseRow.LAYOUT) {
                shapes++;
            } else if (!seen.get(number)) {
                seen.set(number);
                shapes++;
            }
        }
        return shapes > shapesMax;
    }

    /** Adds runs of the rows that feed one of the lanes. */
    public void addRuns(Column[] lanes, LaneColumns known, List<Run> to) {
        for (Map.Entry<Integer, long[]> rows : byShape().entrySet()) {
            if (rows.getKey() == SparseRow.LAYOUT) {
                SparseCacheRun.addRuns(chunks, rows.getValue(), lanes, known, to);
                continue;
            }
            Shape shape = chunks.shape(rows.getKey());
            Feed feed = known.of(lanes, shape);
            if (!feed.isEmpty()) {
                // Rows of one time in different runs still compete: each run is its own source.
                boolean ownTimes = unique || isUnique(chunks, rows.getValue(), 0);
                to.add(new CacheRun(chunks, shape, feed, rows.getValue(), knownTimes, ownTimes));
            }
        }
    }
}
