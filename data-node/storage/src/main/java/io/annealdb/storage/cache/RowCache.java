package io.annealdb.storage.cache;

import io.annealdb.points.AppendOnlyTable;
import io.annealdb.points.FieldType;
import io.annealdb.points.KeySort;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.storage.merge.RareFields;
import io.annealdb.storage.merge.StampTable;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.roaringbitmap.RoaringBitmap;

/**
 * Rows in memory, appended only. A row is a stretch of longs in a chunk:
 *
 * <pre>
 *   time 64 │ place of the series' row before 40, layout 24 │ stamp 32 │ values: see {@link RowLayout}
 * </pre>
 *
 * <p>Or it is a {@link SparseRow}.
 *
 * <p>Appends happen under the shard's lock. A reader takes {@link #mark()} under that lock and then
 * reads without it what lies below the mark: nothing there changes any more. A place is the chunk's
 * number and the offset in it, so places ascend in order of arrival.
 */
public final class RowCache {
    static final int HEAD_BITS = 2 * Long.SIZE + Integer.SIZE;
    static final int LAYOUT_BITS = 24;
    private static final int CHUNK_BITS = 20;
    private static final int FIRST_CHUNK = 32;

    /**
     * With its header an eighth of G1's least region. An array of half a region or more would take
     * a whole one: twice what is counted.
     */
    private static final int LAST_CHUNK = (1 << 14) - 2;

    /** Of a series, without the bytes of its key. */
    private static final int SERIES_BYTES = 136 + AppendOnlyTable.ELEMENT_BYTES;

    /** What a series that is new to the shard adds to the backlog. */
    private static final int NEW_SERIES_BYTES = 176;

    /** A key up to this length adds nothing to the backlog that its series does not. */
    private static final int USUAL_KEY_BYTES = 256;

    private static final int TEXT_BYTES = 24;

    /** With less of each series, a flush and the merges of its file cost mostly by the series. */
    private static final int FEW_ROWS_BYTES = 320;

    private final AppendOnlyTable<CachedSeries> series = new AppendOnlyTable<>();

    private final SeriesById byId = new SeriesById();

    /** Of the series when somebody asked last; none ever leaves. */
    private volatile RoaringBitmap ids = new RoaringBitmap();

    private final RowLayouts layouts = new RowLayouts();
    private final StampTable stamps = new StampTable(4);
    private final StampTrail trail = new StampTrail();
    private final ReadCost readCost = new ReadCost();
    private final LongSeries longSeries = new LongSeries(this);
    private volatile long minTime = Long.MAX_VALUE;
    private volatile long maxTime = Long.MIN_VALUE;
    private volatile long[][] chunks = new long[4][];
    private volatile byte[][] texts = new byte[4][];
    private int textCount;
    private int chunk = -1;
    private int used;
    private long rows;
    private long bytes;
    private long keyBytes;

    /** What the rows would take more with a long for each value. */
    private long savedBytes;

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
        int[] numbers = new int[batch.shapeCount()];
        for (int shape = 0; shape < numbers.length; shape++) {
            RowLayout layout = layouts.find(batch.shapeAt(shape));
            if (layout == null) {
                return false;
            }
            numbers[shape] = layout.shapeNumber();
        }
        for (int row = 0; row < batch.size(); row++) {
            long last = seriesOf[batch.seriesIndex(row)].tail();
            if (last == CachedSeries.NO_ROW
                    || shapeNumber(last) != numbers[batch.shapeIndex(row)]) {
                return false;
            }
        }
        return true;
    }

    /** Adds a batch. */
    public void append(Rows batch, CachedSeries[] seriesOf) {
        if (batch.isEmpty()) {
            return;
        }
        trail.add(mark(), highest, batch.minTime(), batch.maxTime());
        minTime = Math.min(minTime, batch.minTime());
        maxTime = Math.max(maxTime, batch.maxTime());
        RowLayout[] layoutOf = new RowLayout[batch.shapeCount()];
        int columns = 0;
        for (int i = 0; i < layoutOf.length; i++) {
            layoutOf[i] = layouts.find(batch.shapeAt(i));
            columns = Math.max(columns, batch.shapeAt(i).size());
        }
        int[] stampOf = numberStamps(batch);
        long[] values = new long[columns];
        int[] numbers = new int[columns];
        BitSet sparse = new BitSet(0); // the shapes of such rows
        for (int row = 0; row < batch.size(); row++) {
            int index = batch.shapeIndex(row);
            Shape shape = batch.shapeAt(index);
            CachedSeries to = seriesOf[batch.seriesIndex(row)];
            int stamp = stampOf[batch.stampIndex(row)];
            copyValues(batch, row, shape, values);
            if (layoutOf[index] == null && (sparse.get(index) || isWorthLayout(shape, to))) {
                layoutOf[index] = layouts.of(shape);
            }
            if (layoutOf[index] == null) {
                sparse.set(index);
                appendSparse(shape, values, numbers, batch.time(row), to, stamp);
            } else {
                layoutOf[index] = append(layoutOf[index], values, batch.time(row), to, stamp);
            }
        }
        rows += batch.size();
    }

    /** Of a new shape: where there are many, only if the row before in its series had it too. */
    private boolean isWorthLayout(Shape shape, CachedSeries of) {
        long last = of.tail();
        return !layouts.isCrowded()
                || shape.size() == 1
                || shape.size() > SparseRow.FIELDS_MAX
                || last != CachedSeries.NO_ROW
                        && isSparse(last)
                        && SparseRow.mayHave(chunkOf(last), offset(last), shape);
    }

    /**
     * @return the layout that the values have needed
     */
    private RowLayout append(
            RowLayout first, long[] values, long time, CachedSeries to, int stamp) {
        RowLayout layout = first;
        makeRoom(layout.longs());
        while (!layout.pack(values, chunks[chunk], used)) {
            layout = layouts.widen(layout, values);
            makeRoom(layout.longs());
        }
        savedBytes += (long) Long.BYTES * layout.savedLongs();
        to.add(time, CachedSeries.bitOf(layout.shapeNumber()));
        link(layout.number(), layout.longs(), time, to, stamp);
        return layout;
    }

    /**
     * @param numbers scratch space, as long as the values
     */
    private void appendSparse(
            Shape shape, long[] values, int[] numbers, long time, CachedSeries to, int stamp) {
        long shapeBits = 0;
        for (int column = 0; column < shape.size(); column++) {
            numbers[column] = layouts.numberOf(shape.column(column));
            shapeBits |= CachedSeries.bitOf(numbers[column]);
        }
        int longs = SparseRow.longs(shape.size());
        makeRoom(longs);
        SparseRow.write(shape, numbers, values, chunks[chunk], used);
        to.add(time, shapeBits);
        link(SparseRow.LAYOUT, longs, time, to, stamp);
    }

    private int[] numberStamps(Rows batch) {
        int[] stampOf = new int[batch.stampCount()];
        for (int i = 0; i < stampOf.length; i++) {
            Stamp stamp = batch.stampAt(i);
            stampOf[i] = stamps.add(stamp);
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

    /** With the cache's numbers for strings. */
    private void copyValues(Rows batch, int row, Shape shape, long[] into) {
        batch.copyBits(row, shape.size(), into, 0);
        for (int column = 0; shape.hasStrings() && column < shape.size(); column++) {
            if (shape.type(column) == FieldType.STRING) {
                into[column] = enter(batch.text(into[column]));
            }
        }
    }

    private void makeRoom(int longs) {
        if (chunk < 0 || used + longs > chunks[chunk].length) {
            addChunk(longs);
        }
    }

    /** Makes a row of the values that were packed; with its place as the tail it can be found. */
    private void link(int layout, int longs, long time, CachedSeries to, int stamp) {
        long[] target = chunks[chunk];
        int at = used;
        target[at] = time;
        target[at + 1] = to.tail() << LAYOUT_BITS | layout;
        target[at + 2] |= stamp;
        used += longs;
        to.setTail((long) chunk << CHUNK_BITS | at);
    }

    private void addChunk(int longsMin) {
        int grown = chunk < 0 ? FIRST_CHUNK : Math.min(LAST_CHUNK, 2 * chunks[chunk].length);
        long[] next = new long[Math.max(longsMin, grown)]; // first: the heap may refuse
        long[][] known = chunks;
        if (chunk + 1 == known.length) {
            known = Arrays.copyOf(known, 2 * known.length);
        }
        known[++chunk] = next;
        chunks = known;
        bytes += (long) Long.BYTES * next.length;
        used = 0;
    }

    private long enter(byte[] text) {
        byte[][] known = texts;
        if (textCount == known.length) {
            known = Arrays.copyOf(known, 2 * textCount);
        }
        known[textCount] = text;
        texts = known;
        bytes += TEXT_BYTES + text.length;
        return textCount++;
    }

    /** What a snapshot keeps: places below it are filled for good. */
    public long mark() {
        return chunk < 0 ? 0 : (long) chunk << CHUNK_BITS | used;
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
        long bits = layouts.shapeBits(fields, held.getCardinality());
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
        long ofRows = bytes + stamps.bytes() + layouts.heapBytes();
        long sorted = longSeries.heapBytes();
        long ofNewSeries = (long) NEW_SERIES_BYTES * newSeries + longKeyBytes;
        long beyondFew = Math.max(0, ofRows - (long) FEW_ROWS_BYTES * series.size());
        double unpacking = beyondFew == 0 ? 0 : 1 + (double) savedBytes / ofRows;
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
        long rest = StampTable.rest(stamp);
        long oldest = of.oldestBefore(from);
        for (long place = of.tail();
                place >= first && time(place) >= oldest;
                place = before(place)) {
            int number = stampNumber(place);
            if (from <= time(place)
                    && time(place) <= to
                    && StampTable.compare(
                                    stamps.hlc(number), stamps.rest(number), stamp.hlc(), rest)
                            > 0
                    && test.accepts(time(place), shapeAt(place))) {
                return true;
            }
        }
        return false;
    }

    long[] chunkOf(long place) {
        return chunks[(int) (place >>> CHUNK_BITS)];
    }

    long time(long place) {
        return chunkOf(place)[offset(place)];
    }

    boolean isSparse(long place) {
        return layoutNumber(chunkOf(place), offset(place)) == SparseRow.LAYOUT;
    }

    /** Of a row that is not sparse. */
    RowLayout layout(long place) {
        return layouts.get(layoutNumber(chunkOf(place), offset(place)));
    }

    /** {@link SparseRow#LAYOUT} for such a row. */
    int shapeNumber(long place) {
        return isSparse(place) ? SparseRow.LAYOUT : layout(place).shapeNumber();
    }

    /** Of a row; made anew for one that is sparse. */
    Shape shapeAt(long place) {
        if (!isSparse(place)) {
            return layout(place).shape();
        }
        long[] rowsChunk = chunkOf(place);
        Shape.Column[] columns = new Shape.Column[SparseRow.fields(rowsChunk, offset(place))];
        Arrays.setAll(
                columns,
                field -> shape(SparseRow.shapeNumber(rowsChunk, offset(place), field)).column(0));
        return Shape.of(columns);
    }

    /** Marks the numbers of shapes that together have the fields of a row. */
    void markShapes(long place, BitSet numbers) {
        if (!isSparse(place)) {
            numbers.set(layout(place).shapeNumber());
            return;
        }
        long[] rowsChunk = chunkOf(place);
        for (int field = SparseRow.fields(rowsChunk, offset(place)) - 1; field >= 0; field--) {
            numbers.set(SparseRow.shapeNumber(rowsChunk, offset(place), field));
        }
    }

    void times(long[] places, long[] into) {
        for (int i = 0; i < places.length; i++) {
            into[i] = time(places[i]);
        }
    }

    int[] stampNumbers(long[] places) {
        int[] numbers = new int[places.length];
        for (int i = 0; i < places.length; i++) {
            numbers[i] = stampNumber(places[i]);
        }
        return numbers;
    }

    int stampNumber(long place) {
        return (int) chunkOf(place)[offset(place) + 2];
    }

    long before(long place) {
        return placeIn(chunkOf(place)[offset(place) + 1]);
    }

    /**
     * @param link the second long of a row
     */
    static long placeIn(long link) {
        return link >> LAYOUT_BITS;
    }

    static int layoutIn(long link) {
        return (int) link & (1 << LAYOUT_BITS) - 1;
    }

    /** Reads a column of some rows of one shape. */
    void values(long[] places, int column, long[] into) {
        long[][] known = chunks;
        RowLayout layout = layouts.get(0);
        for (int i = 0; i < places.length; i++) {
            long[] rowsChunk = known[(int) (places[i] >>> CHUNK_BITS)];
            int at = offset(places[i]);
            if (layoutNumber(rowsChunk, at) != layout.number()) {
                layout = layouts.get(layoutNumber(rowsChunk, at));
            }
            into[i] = layout.value(rowsChunk, at, column);
        }
    }

    /**
     * The same where all have one layout: their heads, often in another cache line, are not read.
     */
    void valuesOfOneLayout(long[] places, int column, long[] into) {
        long[][] known = chunks;
        RowLayout layout = layouts.get(layoutNumber(chunkOf(places[0]), offset(places[0])));
        for (int i = 0; i < places.length; i++) {
            into[i] =
                    layout.value(
                            known[(int) (places[i] >>> CHUNK_BITS)], offset(places[i]), column);
        }
    }

    /**
     * Reads some columns of a row.
     *
     * @param columns negative where none is wanted
     */
    void values(long place, int[] columns, long[] into) {
        long[] rowsChunk = chunkOf(place);
        if (isSparse(place)) {
            int values = SparseRow.values(rowsChunk, offset(place));
            for (int i = 0; i < columns.length; i++) {
                into[i] = columns[i] < 0 ? 0 : rowsChunk[values + columns[i]];
            }
            return;
        }
        RowLayout layout = layout(place);
        for (int i = 0; i < columns.length; i++) {
            into[i] = columns[i] < 0 ? 0 : layout.value(rowsChunk, offset(place), columns[i]);
        }
    }

    private static int layoutNumber(long[] rowsChunk, int at) {
        return layoutIn(rowsChunk[at + 1]);
    }

    static int offset(long place) {
        return (int) place & (1 << CHUNK_BITS) - 1;
    }

    Shape shape(int number) {
        return layouts.get(number).shape();
    }

    byte[][] texts() {
        return texts;
    }

    StampTable stamps() {
        return stamps;
    }
}
