package io.annealdb.storage.shard.read;

import java.util.Arrays;
import org.roaringbitmap.RoaringBitmap;

/**
 * Adds up the rows that shards have given of series whose limit none of them reaches alone. A shard
 * counts for a series only if all its rows come after those that are counted: so one that overlaps
 * another, or is read twice, counts no row twice. For one thread at a time.
 */
final class RowTally {
    /** 2 MB. More series are read in each shard until they get a place. */
    static final int SERIES_MAX = 1 << 17;

    /** Ascending; see {@link #entry}. */
    private long[] entries = {};

    /** For each entry, the distance of the farthest row of the shards that it has counted. */
    private long[] ends = {};

    static long entry(int series, long rows) {
        return (long) series << Integer.SIZE | Math.min(rows, Integer.MAX_VALUE);
    }

    static int series(long entry) {
        return (int) (entry >>> Integer.SIZE);
    }

    static long rows(long entry) {
        return (int) entry;
    }

    /**
     * Counts what one shard has given.
     *
     * @param given ascending, one {@link #entry} for a series at most
     * @param begin the distance of the shard's nearest row
     * @param end that of its farthest
     * @param answered gets the series that reach the limit with these rows; they leave the tally
     */
    void add(long[] given, long begin, long end, long rowsMax, RoaringBitmap answered) {
        int room = SERIES_MAX - entries.length;
        long[] sums = new long[entries.length + Math.min(room, given.length)];
        long[] sumEnds = new long[sums.length];
        int size = 0;
        int old = 0;
        for (int next = 0; next < given.length || old < entries.length; ) {
            int order = order(old, given, next);
            if (order > 0 && room == 0) {
                next++;
            } else if (order > 0) {
                room--;
                sums[size] = given[next++];
                sumEnds[size++] = end;
            } else if (order < 0 || ends[old] >= begin) {
                next += order == 0 ? 1 : 0;
                sums[size] = entries[old];
                sumEnds[size++] = ends[old++];
            } else {
                int series = series(given[next]);
                long rows = rows(entries[old++]) + rows(given[next++]);
                if (rows >= rowsMax) {
                    answered.add(series);
                } else {
                    sums[size] = entry(series, rows);
                    sumEnds[size++] = end;
                }
            }
        }
        entries = Arrays.copyOf(sums, size);
        ends = Arrays.copyOf(sumEnds, size);
    }

    /** Negative if the series of the old entry comes first; a list that has ended comes last. */
    private int order(int old, long[] given, int next) {
        if (old == entries.length || next == given.length) {
            return old == entries.length ? 1 : -1;
        }
        return Integer.compare(series(entries[old]), series(given[next]));
    }
}
