package io.annealdb.storage.merge;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.Stamp;
import java.util.Arrays;
import java.util.List;

/**
 * Rows of one series in order of time, then stamp: a block of a file, or what a cache holds. They
 * have one shape, unless it is a {@link SparseRun}. It knows its first and last time before it is
 * loaded. Times stand as <em>keys</em>: as they are for an ascending merge, complemented for a
 * descending one, so that keys always ascend.
 */
public abstract class Run {
    /** Values of a lane that is skipped; never changed. */
    private static final long[] ZEROS = new long[MergedRows.ROWS_MAX];

    private static final byte[][] EMPTY_TEXT = {{}};

    private final long minTime;
    private final long maxTime;

    protected int size;
    protected long[] keys;

    protected final Feed feed;

    /** Values by their place in the feed; null until they are decoded. */
    protected long[][] bits;

    /** Strings by the same, as the bits number them; null for other types. */
    protected byte[][][] texts;

    protected int[] stamps;
    protected StampTable stampTable;

    /** False where two rows may share a time. */
    protected boolean unique = true;

    int at;

    /** How many rows of a loaded run are not after the range: no other value is decoded. */
    private int decoded;

    /** As {@link SeriesMerge#skipValues} takes them; set before it is opened. */
    FieldType[] skipped;

    /** Whether the merge goes back in time; of a loaded run. */
    private boolean descending;

    protected Run(Feed feed, long minTime, long maxTime) {
        this.feed = feed;
        this.minTime = minTime;
        this.maxTime = maxTime;
    }

    public final Feed feed() {
        return feed;
    }

    public final long minTime() {
        return minTime;
    }

    public final long maxTime() {
        return maxTime;
    }

    /**
     * What the run comes to, by its places in the {@link #feed}; known without loading it.
     *
     * @return null if that is not known
     */
    public SeriesSummary.Column[] summary() {
        return null;
    }

    /** Runs of one source never have two values of the same time, field and type. */
    protected Object source() {
        return this;
    }

    /** As far as is known without loading it. */
    protected boolean mayHaveStampBelow(Stamp stamp) {
        return true;
    }

    /** False unless that is known without loading it. */
    protected boolean hasOnlyStampsBelow(Stamp stamp) {
        return false;
    }

    /** Whether one of the deletes of its series may hide some of it. */
    final boolean isTouchedBy(List<Delete> deletes) {
        for (int i = 0; i < deletes.size(); i++) {
            Delete delete = deletes.get(i);
            if (delete.minTime() <= maxTime
                    && minTime <= delete.maxTime()
                    && mayHaveStampBelow(delete.stamp())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether all its rows are in a range, each at a time of its own, and no delete speaks of them.
     */
    public final boolean isWhole(long from, long to, List<Delete> deletes) {
        return unique && from <= minTime && maxTime <= to && !isTouchedBy(deletes);
    }

    /** How many rows there are; known without loading them. */
    public abstract int rows();

    /** How many lanes each row has a value in. */
    public final int width() {
        return feed.size();
    }

    /** The times that are left of a loaded run, in the order of the merge. */
    public final long[] times(boolean ascending) {
        long[] times = left(keys);
        if (!ascending) {
            for (int i = 0; i < times.length; i++) {
                times[i] = ~times[i];
            }
        }
        return times;
    }

    /**
     * The values of a lane beside them, decoded if nobody has asked yet; null if there are none.
     */
    public final long[] values(int lane) {
        int place = feed.placeOf(lane);
        if (place < 0) {
            return null;
        }
        if (bits[place] == null) {
            decode(place);
        }
        return left(bits[place]);
    }

    /** The strings that the {@link #values} of a lane number; null for other types. */
    public final byte[][] texts(int lane) {
        return texts[feed.placeOf(lane)];
    }

    /**
     * Whether it numbers only its own strings, and these are about as few as a merged piece has.
     */
    protected boolean hasFewTexts() {
        return false;
    }

    private void decode(int place) {
        FieldType type = skipped == null ? null : skipped[feed.lane(place)];
        if (type != null) {
            bits[place] = decoded <= ZEROS.length ? ZEROS : new long[decoded];
            texts[place] = type == FieldType.STRING ? EMPTY_TEXT : null;
            return;
        }
        loadColumn(place, decoded);
        if (descending) {
            reverse(bits[place], decoded);
        }
    }

    private long[] left(long[] column) {
        return at == 0 && size == column.length ? column : part(column, at, size);
    }

    protected long[] part(long[] column, int from, int to) {
        return Arrays.copyOfRange(column, from, to);
    }

    final long lastKey(boolean ascending) {
        return ascending ? maxTime : ~minTime;
    }

    final long firstKey(boolean ascending) {
        return ascending ? minTime : ~maxTime;
    }

    /**
     * Fills size and keys, which are times, in ascending order.
     *
     * @param whole whether all rows are in the range: then keys that are no longer than the size
     *     need no copy
     */
    protected abstract void load(boolean whole);

    /**
     * Fills bits and texts of a place of the feed beside them.
     *
     * @param rows how many of the first are needed, at least one
     */
    protected abstract void loadColumn(int place, int rows);

    /**
     * Fills stamps and their table, in ascending order of time; at least rows {@code [from, to)}.
     */
    protected abstract void loadStamps(int from, int to);

    /** Loads times and values, and cuts them to {@code [from, to]}. */
    void open(boolean ascending, long from, long to) {
        openTimes(ascending, from, to);
        for (int place = 0; place < bits.length && at < size; place++) {
            decode(place);
        }
    }

    /** As {@link #open}, but for the lanes: {@link #values} loads those that are asked for. */
    final void openTimes(boolean ascending, long from, long to) {
        bits = new long[feed.size()][];
        texts = new byte[feed.size()][][];
        load(from <= minTime && maxTime <= to);

        if (keys[size - 1] > to) {
            size = Math.max(1, lowerBound(0, to + 1));
        }
        decoded = size;
        descending = !ascending;
        if (descending) {
            turn();
        }
        long firstKey = ascending ? from : ~to;
        long lastKey = ascending ? to : ~from;
        at = keys[0] >= firstKey ? 0 : lowerBound(0, firstKey);
        if (keys[size - 1] > lastKey) {
            size = lowerBound(at, lastKey + 1);
        }
    }

    private void turn() {
        for (int i = 0; i < size; i++) {
            keys[i] = ~keys[i];
        }
        reverse(keys, size);
    }

    /** The offset of the next row of an open run, in ascending order of time. */
    final int nextRow() {
        return descending ? decoded - 1 - at : at;
    }

    /** Loads the stamps of an open run, unless it has them. */
    final void openStamps() {
        if (stamps == null) {
            loadStamps(descending ? decoded - size : at, descending ? decoded - at : size);
            for (int i = 0, j = decoded - 1; descending && i < j; i++, j--) {
                int kept = stamps[i];
                stamps[i] = stamps[j];
                stamps[j] = kept;
            }
        }
    }

    /**
     * Enters the stamps of the next rows of an open run into a table, and gives their numbers
     * there.
     */
    final void enterStamps(int count, StampTable table, int[] numbers) {
        openStamps();
        for (int i = 0; i < count; i++) {
            numbers[i] = table.add(stampTable.hlc(stamps[at + i]), stampTable.rest(stamps[at + i]));
        }
    }

    /** Of an open run. */
    final boolean hasTexts() {
        for (byte[][] column : texts) {
            if (column != null) {
                return true;
            }
        }
        return false;
    }

    /** Of the strings in a row of an open run. */
    final long textBytes(int row) {
        long bytes = 0;
        for (int place = 0; place < texts.length; place++) {
            bytes += texts[place] == null ? 0 : texts[place][(int) bits[place][row]].length;
        }
        return bytes;
    }

    private static void reverse(long[] values, int size) {
        for (int i = 0, j = size - 1; i < j; i++, j--) {
            long kept = values[i];
            values[i] = values[j];
            values[j] = kept;
        }
    }

    /** First row from {@code from} on whose key is not below the given one. */
    final int lowerBound(int from, long key) {
        int found = Arrays.binarySearch(keys, from, size, key);
        if (found < 0) {
            return -found - 1;
        }
        while (found > from && keys[found - 1] == key) {
            found--;
        }
        return found;
    }
}
