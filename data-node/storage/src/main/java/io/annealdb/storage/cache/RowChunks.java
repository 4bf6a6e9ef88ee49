package io.annealdb.storage.cache;

import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.storage.merge.RareFields;
import io.annealdb.storage.merge.StampTable;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The rows of a {@link RowCache}, appended only. A row is a stretch of longs in a chunk:
 *
 * <pre>
 *   time 64 │ place of the series' row before 40, layout 24 │ stamp 32 │ values: see {@link RowLayout}
 * </pre>
 *
 * <p>Or it is a {@link SparseRow}.
 *
 * <p>A place is the chunk's number and the offset in it, so places ascend in order of arrival. One
 * thread appends at a time; any may read the places below a {@link #mark} that it has taken.
 */
final class RowChunks {
    static final int HEAD_BITS = 2 * Long.SIZE + Integer.SIZE;
    static final int LAYOUT_BITS = 24;
    private static final int CHUNK_BITS = 20;
    private static final int FIRST_CHUNK = 32;

    /**
     * With its header an eighth of G1's least region. An array of half a region or more would take
     * a whole one: twice what is counted.
     */
    private static final int LAST_CHUNK = (1 << 14) - 2;

    private static final int TEXT_BYTES = 24;

    private final RowLayouts layouts = new RowLayouts();
    private final StampTable stamps = new StampTable(4);
    private volatile long[][] chunks = new long[4][];
    private volatile byte[][] texts = new byte[4][];
    private int textCount;
    private int chunk = -1;
    private int used;
    private long bytes;
    private long savedBytes;

    /** The place of the next row, or one between it and the last. */
    long mark() {
        return chunk < 0 ? 0 : (long) chunk << CHUNK_BITS | used;
    }

    long heapBytes() {
        return bytes + stamps.bytes() + layouts.heapBytes();
    }

    /** What the rows would take more with a long for each value. */
    long savedBytes() {
        return savedBytes;
    }

    /** See {@link RowLayouts#shapeBits}. */
    long shapeBits(RareFields fields, int series) {
        return layouts.shapeBits(fields, series);
    }

    /** Whether each row has the shape of the last one that its series has here. */
    boolean repeatsShapes(Rows batch, CachedSeries[] seriesOf) {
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

    /**
     * @param stampOf the number in {@link #stamps} of each stamp of the batch
     */
    void append(Rows batch, CachedSeries[] seriesOf, int[] stampOf) {
        RowLayout[] layoutOf = new RowLayout[batch.shapeCount()];
        int columns = 0;
        for (int i = 0; i < layoutOf.length; i++) {
            layoutOf[i] = layouts.find(batch.shapeAt(i));
            columns = Math.max(columns, batch.shapeAt(i).size());
        }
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

    /** Positive if the row's stamp is the higher one. */
    int compareStamp(long place, Stamp other) {
        int number = stampNumber(place);
        return StampTable.compare(
                stamps.hlc(number), stamps.rest(number), other.hlc(), StampTable.rest(other));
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
