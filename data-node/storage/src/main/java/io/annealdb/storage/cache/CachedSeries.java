package io.annealdb.storage.cache;

import io.annealdb.points.SeriesKey;
import io.annealdb.storage.log.SeriesNames;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * What a cache holds of one series. Written under the shard's lock; {@code tail} is published after
 * the row that it leads to.
 */
public final class CachedSeries {
    static final long NO_ROW = -1;
    static final int NO_ID = -1;

    // Release and acquire instead of volatile fields, which would cost a fence for each row.
    private static final VarHandle TAIL = handleOf("tail");
    private static final VarHandle LOG_NAME = handleOf("logName");

    private final SeriesKey key;
    private int id;

    /** Where the newest row stands; each row leads to the one before it. */
    private long tail = NO_ROW;

    int rows;
    long minTime = Long.MAX_VALUE;
    long maxTime = Long.MIN_VALUE;

    /** The {@link #bitOf} each shape that its rows have. */
    private long shapeBits;

    private long logName = SeriesNames.NONE;

    /** By how many ns at most a row came behind the newest before it; negative if by too many. */
    private long lateNs;

    /** Place of the newest row that a digest has counted; guarded by the digest. */
    private long digestedTo = NO_ROW;

    /** Newest time that a digest has counted; guarded by the digest. */
    private long digestedMax = Long.MIN_VALUE;

    CachedSeries(SeriesKey key, int id) {
        this.key = key;
        this.id = id;
    }

    private static VarHandle handleOf(String field) {
        try {
            return MethodHandles.lookup().findVarHandle(CachedSeries.class, field, long.class);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(field, e);
        }
    }

    /** Only before the cache has readers. */
    void setId(int number) {
        id = number;
    }

    long tail() {
        return (long) TAIL.getAcquire(this);
    }

    void setTail(long place) {
        TAIL.setRelease(this, place);
    }

    /** Counts in a row that is about to be entered. */
    void add(long time, long bitsOfShapes) {
        shapeBits |= bitsOfShapes;
        if (time < maxTime && lateNs >= 0) {
            lateNs = maxTime - time < 0 ? -1 : Math.max(lateNs, maxTime - time);
        }
        minTime = Math.min(minTime, time);
        maxTime = Math.max(maxTime, time);
        rows++;
    }

    /** Several shapes share one. */
    static long bitOf(int shapeNumber) {
        return 1L << shapeNumber % Long.SIZE;
    }

    /** False if no row has one of the shapes with these bits. */
    boolean mayHaveShape(long bits) {
        return (shapeBits & bits) != 0;
    }

    /**
     * Where to stop on the way back from the newest row: all that came before a row older than the
     * answer is older than {@code from}. To be asked after {@code tail}.
     */
    long oldestBefore(long from) {
        boolean bounded = lateNs >= 0 && from >= Long.MIN_VALUE + lateNs;
        return bounded ? from - lateNs : Long.MIN_VALUE;
    }

    /** Whether no row is outside {@code [from, to]}, as far as this thread knows. */
    boolean isWithin(long from, long to) {
        return from <= minTime && maxTime <= to;
    }

    public SeriesKey key() {
        return key;
    }

    public int id() {
        return id;
    }

    /** Not above the time of any row. */
    public long minTime() {
        return minTime;
    }

    /** Not below the time of any row. */
    public long maxTime() {
        return maxTime;
    }

    /** How the next record of the shard's log may name the series, if it is of the same segment. */
    public long logName() {
        return (long) LOG_NAME.getAcquire(this);
    }

    /** A record with that name stands in the log, before any that is appended from now on. */
    public void logged(long name) {
        LOG_NAME.setRelease(this, SeriesNames.after(name));
    }

    public long digestedTo() {
        return digestedTo;
    }

    public long digestedMax() {
        return digestedMax;
    }

    public void digested(long place, long newest) {
        digestedTo = place;
        digestedMax = newest;
    }

    /** All rows of the series are counted; of a cache that takes no more. */
    public void digestedAll() {
        digested(tail(), maxTime);
    }

    public void forgetDigest() {
        digested(NO_ROW, Long.MIN_VALUE);
    }
}
