package io.annealdb.storage.merge;

/**
 * A run whose rows each have values in some of the lanes of its feed, and are merged one by one.
 * Each lane of the feed has a value in some row.
 */
public abstract class SparseRun extends Run {
    /** Takes the values of a row. */
    public interface ValueSink {
        /**
         * @param text null unless it is a string
         */
        void take(int lane, long bits, byte[] text);
    }

    protected SparseRun(Feed feed, long minTime, long maxTime) {
        super(feed, minTime, maxTime);
        unique = false; // whatever its times are: nobody takes it column by column then
    }

    /**
     * @param row its offset in ascending order of time
     */
    protected abstract void read(int row, ValueSink to);

    @Override
    final void open(boolean ascending, long from, long to) {
        openTimes(ascending, from, to);
    }

    @Override
    protected final void loadColumn(int place, int rows) {
        throw new IllegalStateException("a sparse run has no columns");
    }
}
