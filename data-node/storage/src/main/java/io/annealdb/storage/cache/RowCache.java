package io.annealdb.storage.cache;

import io.annealdb.points.AppendOnlyTable;
import io.annealdb.points.KeySort;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.storage.merge.RareFields;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.roaringbitmap.RoaringBitmap;

/**
 * What a shard holds in memory: its series, their rows in {@link RowChunks}, and what both cost.
 *
 * <p>Appends happen under the shard's lock. A reader takes {@link #mark()} under that lock and then
 * reads without it what lies below the mark: nothing there changes any more.
 */
public final class RowCache {
    /** Of a series, without the bytes of its key. */
    private static final int SERIES_BYTES = 136 + AppendOnlyTable.ELEMENT_BYTES;

    /** What a series that is new to the shard adds to the backlog. */
    private static final int NEW_SERIES_BYTES = 176;

    /** A key up to this length adds nothing to the backlog that its series does not. */
    private static final int USUAL_KEY_BYTES = 256;

    /** With less of each series, a flush and the merges of its file cost mostly by the series. */
    private static final int FEW_ROWS_BYTES = 320;

    private final AppendOnlyTable<CachedSeries> series = new AppendOnlyTable<>();

    private final SeriesById byId = new SeriesById();

    /** Of the series when somebody asked last; none ever leaves. */
    private volatile RoaringBitmap ids = new RoaringBitmap();

    private final RowChunks chunks = new RowChunks();
    private final StampTrail trail = new StampTrail();
    private final ReadCost readCost = new ReadCost();
    private final LongSeries longSeries = new LongSeries(this);
    private volatile long minTime = Long.MAX_VALUE;
    private volatile long maxTime = Long.MIN_VALUE;
    private long rows;
    private long keyBytes;

    private Stamp highest = Stamp.NONE;

    /** Of any row; without meaning while there is none. */
    private Stamp lowest = Stamp.NONE;

    /** Mark up to which a digest has counted; guarded by the digest. */
    private long digestedMark = -1;

    /** The highest number of a series in the shard's earlier caches; -1 if none. */
    private final int highestIdBefore;

    private int highestId = -1;

    /** Series with a number above {@link #highestIdBefore}. */
    private int newSeries;

    /** Of the keys of these, the bytes beyond {@link #USUAL_KEY_BYTES}. */
    private long longKeyBytes;

    private volatile long flushedBytes;

    public RowCache() {
        this(-1);
    }

    /**
     * @param highestIdBefore series with a higher number count as new to the shard
     */
    public RowCache(int highestIdBefore) {
        this.highestIdBefore = highestIdBefore;
    }

    /** Its rows are in a file: only readers that began before keep it in the heap. */
    public void markFlushed() {
        flushedBytes = size().heap();
    }

    /** Its heap once it is flushed, 0 before; for any thread. */
    public long flushedBytes() {
        return flushedBytes;
    }

    /** An empty cache to take the place of this one. */
    public RowCache successor() {
        return new RowCache(Math.max(highestIdBefore, highestId));
    }

    /** What the cache holds of each series of a batch, null where nothing; for any thread. */
    public CachedSeries[] held(Rows batch) {
        int[] hashes = new int[batch.seriesCount()];
        for (int number = 0; number < hashes.length; number++) {
            hashes[number] = batch.seriesAt(number).hashCode();
        }
        CachedSeries[] seriesOf = new CachedSeries[hashes.length];
        series.firstOfEach(hashes, seriesOf);
        for (int number = 0; number < seriesOf.length; number++) {
            seriesOf[number] = withKey(batch.seriesAt(number), seriesOf[number]);
        }
        return seriesOf;
    }

    /**
     * Numbers the series of a batch before it is added, since that may fail.
     *
     * @return what {@link #append} wants
     */
    public CachedSeries[] prepare(Rows batch, ToIntFunction<SeriesKey> idOf) {
        CachedSeries[] seriesOf = held(batch);
        complete(batch, seriesOf, idOf);
        return seriesOf;
    }

    /** Fills in what {@link #held} has left out, as {@link #prepare} does. */
    public void complete(Rows batch, CachedSeries[] seriesOf, ToIntFunction<SeriesKey> idOf) {
        for (int number = 0; number < seriesOf.length; number++) {
            if (seriesOf[number] == null) {
                seriesOf[number] = series(batch.seriesAt(number), idOf);
            }
        }
    }

    /** Of all rows; above {@link #maxTime} if there are none. */
    public long minTime() {
        return minTime;
    }

    public long maxTime() {
        return maxTime;
    }

    /** Whether each row has the shape of the last one that the cache holds of its series. */
    public boolean repeatsShapes(Rows batch, CachedSeries[] seriesOf) {
        return chunks.repeatsShapes(batch, seriesOf);
    }

    /** Adds a batch. */
    public void append(Rows batch, CachedSeries[] seriesOf) {
        if (batch.isEmpty()) {
            return;
        }
        trail.add(mark(), highest, batch.minTime(), batch.maxTime());
        minTime = Math.min(minTime, batch.minTime());
        maxTime = Math.max(maxTime, batch.maxTime());
        chunks.append(batch, seriesOf, numberStamps(batch));
        rows += batch.size();
    }

    private int[] numberStamps(Rows batch) {
        int[] stampOf = new int[batch.stampCount()];
        for (int i = 0; i < stampOf.length; i++) {
            Stamp stamp = batch.stampAt(i);
            stampOf[i] = chunks.stamps().add(stamp);
            if (stamp.compareTo(highest) > 0) {
                highest = stamp;
            }
            if (rows == 0 && i == 0 || stamp.compareTo(lowest) < 0) {
                lowest = stamp;
            }
        }
        return stampOf;
    }

    /** What the cache holds of a series, begun if it holds nothing. */
    private CachedSeries series(SeriesKey key, ToIntFunction<SeriesKey> idOf) {
        CachedSeries known = held(key);
        return known == null ? add(key, idOf) : known;
    }

    private CachedSeries add(SeriesKey key, ToIntFunction<SeriesKey> idOf) {
        CachedSeries known = new CachedSeries(key, idOf.applyAsInt(key));
        series.reserve(); // first: if the heap refuses, it is in neither table
        addById(known);
        series.add(key.hashCode(), known);
        return known;
    }

    private void addById(CachedSeries added) {
        byId.add(added);
        int length = added.key().bytes().length;
        keyBytes += length;
        highestId = Math.max(highestId, added.id());
        if (added.id() > highestIdBefore) {
            newSeries++;
            longKeyBytes += Math.max(0, length - USUAL_KEY_BYTES);
        }
    }

    /** Begins to fill a new cache from a log. */
    public ReplayedSeries beginReplay() {
        return new ReplayedSeries(series, this::addById);
    }

    /** What a snapshot keeps: places below it are filled for good. */
    public long mark() {
        return chunks.mark();
    }

    public long digestedMark() {
        return digestedMark;
    }

    public void digestedUpTo(long mark) {
        digestedMark = mark;
    }

    /** Every series of which there may be a row; those that come meanwhile may be left out. */
    public void forEachSeries(Consumer<CachedSeries> visitor) {
        series.forEach(visitor);
    }

    /** The numbers of its series; shared, not to be changed. */
    public RoaringBitmap ids() {
        RoaringBitmap known = ids;
        int count = series.size();
        if (known.getCardinality() < count) {
            RoaringBitmap all = known.clone();
            for (int next = known.getCardinality(); next < count; next++) {
                all.add(series.get(next).id());
            }
            all.runOptimize();
            ids = all;
            return all;
        }
        return known;
    }

    /** Those of some series that may have a row here in a range of time, both ends included. */
    public RoaringBitmap idsBetween(RoaringBitmap some, long from, long to) {
        RoaringBitmap held = RoaringBitmap.and(some, ids());
        if (minTime < from || to < maxTime) {
            held.andNot(byId.filter(held, one -> one.maxTime() < from || to < one.minTime()));
        }
        return held;
    }

    /** Those of some series that may have a value of one of some fields here. */
    public RoaringBitmap idsWith(RoaringBitmap some, RareFields fields) {
        RoaringBitmap held = RoaringBitmap.and(some, ids());
        long bits = chunks.shapeBits(fields, held.getCardinality());
        return bits == RowLayouts.ALL_SHAPES
                ? held
                : byId.filter(held, one -> one.mayHaveShape(bits));
    }

    /** As {@link #forEachSeries}, in the order of their keys. */
    public CachedSeries[] seriesByKey() {
        CachedSeries[] sorted = new CachedSeries[series.size()];
        Arrays.setAll(sorted, series::get);
        KeySort.sort(sorted, each -> each.key().bytes());
        return sorted;
    }

    /** What the cache holds of a series; null if nothing. */
    public CachedSeries held(SeriesKey key) {
        return withKey(key, series.first(key.hashCode()));
    }

    /**
     * @param first of those with the key's hash; null if there is none
     */
    private CachedSeries withKey(SeriesKey key, CachedSeries first) {
        return first == null || first.key().equals(key)
                ? first
                : series.find(key.hashCode(), other -> other.key().equals(key));
    }

    /** The same by the number of the series. */
    public CachedSeries held(int id) {
        return byId.get(id);
    }

    RowChunks chunks() {
        return chunks;
    }

    LongSeries longSeries() {
        return longSeries;
    }

    ReadCost readCost() {
        return readCost;
    }

    /** See {@link ReadCost}; for any thread, which may miss the newest rows. */
    public boolean isReadOften() {
        return readCost.exceedsFlushOf(rows, series.size());
    }

    public boolean isEmpty() {
        return rows == 0;
    }

    public long rows() {
        return rows;
    }

    /** Of the keys of its series. */
    public long keyBytes() {
        return keyBytes;
    }

    public CacheSize size() {
        long ofRows = chunks.heapBytes();
        long sorted = longSeries.heapBytes();
        long ofNewSeries = (long) NEW_SERIES_BYTES * newSeries + longKeyBytes;
        long beyondFew = Math.max(0, ofRows - (long) FEW_ROWS_BYTES * series.size());
        double unpacking = beyondFew == 0 ? 0 : 1 + (double) chunks.savedBytes() / ofRows;
        return new CacheSize(
                ofRows + sorted + (long) SERIES_BYTES * series.size() + byId.heapBytes() + keyBytes,
                ofRows + sorted + ofNewSeries,
                (long) (beyondFew * unpacking) + ofNewSeries);
    }

    public Stamp highestStamp() {
        return highest;
    }

    /** Whether a row has come under a lower stamp; under the shard's lock. */
    public boolean holdsBelow(Stamp stamp) {
        return rows > 0 && lowest.compareTo(stamp) < 0;
    }

    /**
     * Whether any row of a time in {@code [from, to]} may have a stamp above; under the shard's
     * lock. Looks at no row.
     */
    public boolean mayHoldAbove(Stamp stamp, long from, long to) {
        return highest.compareTo(stamp) > 0 && trail.mayHoldAbove(stamp, from, to);
    }

    /**
     * No row before this place is stamped above a clock value; under the shard's lock. Those after
     * it may be.
     */
    public long firstAbove(long hlc) {
        return trail.firstAbove(Stamp.lastAt(hlc));
    }

    /** Says which rows count. */
    @FunctionalInterface
    public interface RowTest {
        boolean accepts(long time, Shape shape);
    }

    /**
     * Whether a series has such a row of a time in {@code [from, to]} under a stamp above; under
     * the shard's lock. Looks at the batches alone that have come since a higher stamp did, and not
     * beyond a row that is too old for one of that time to stand before it.
     */
    public boolean holdsAbove(CachedSeries of, Stamp stamp, long from, long to, RowTest test) {
        long first = trail.firstAbove(stamp);
        long oldest = of.oldestBefore(from);
        for (long place = of.tail();
                place >= first && chunks.time(place) >= oldest;
                place = chunks.before(place)) {
            long time = chunks.time(place);
            if (from <= time
                    && time <= to
                    && chunks.compareStamp(place, stamp) > 0
                    && test.accepts(time, chunks.shapeAt(place))) {
                return true;
            }
        }
        return false;
    }
}
