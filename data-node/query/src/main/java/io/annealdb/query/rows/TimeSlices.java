package io.annealdb.query.rows;

import io.annealdb.points.SeriesColumns;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Cuts the time of a read into slices that memory has room for: first all of it, and if that is too
 * much, as much as the rows seen until then let expect. In the order of the answer, without a gap;
 * for one thread. A block in which a slice ends is decoded for the next one again.
 *
 * <pre>
 *   from ├────── slice ──────┤ to     too much:  from ├── slice ──┤ to
 *                                     read:                        from ├── the next ──┤ to
 * </pre>
 */
final class TimeSlices {
    /** One of so many rows tells how the rows of a slice lie in time. */
    private static final int SAMPLED = 64;

    private final boolean ascending;

    // Times as they ascend in the order of the answer, both included.
    private long from = Long.MIN_VALUE;
    private long to = Long.MAX_VALUE;
    private long length;
    private long lastSeen = Long.MIN_VALUE;

    TimeSlices(boolean ascending) {
        this.ascending = ascending;
    }

    long minTime() {
        return ascending ? from : ~to;
    }

    long maxTime() {
        return ascending ? to : ~from;
    }

    /**
     * Lets the slice end earlier.
     *
     * @param read rows that are in it, of some series all
     * @param share of them that it is to keep
     * @return false if they are all of one time: it cannot be shorter
     */
    boolean narrow(List<SeriesColumns> read, double share) {
        long[] seen =
                read.stream()
                        .flatMapToLong(run -> {
                            long[] times = run.times();
                            int last = times.length - 1;
                            return IntStream.rangeClosed(0, (last + SAMPLED - 1) / SAMPLED)
                                    .mapToLong(i -> times[Math.min(last, i * SAMPLED)]);
                        })
                        .map(time -> ascending ? time : ~time)
                        .toArray();
        Arrays.sort(seen);
        long end = seen[(int) (share * (seen.length - 1))];
        if (end == to) {
            return false;
        }
        // Of rows of one time the next slice must still be longer than the gap to the next.
        length = Math.max(end - seen[0], (seen[seen.length - 1] - seen[0]) / seen.length);
        lastSeen = Math.max(lastSeen, seen[seen.length - 1]);
        to = end;
        return true;
    }

    /** Has the next slice take all time that is left. */
    void leaveRestWhole() {
        lastSeen = Long.MIN_VALUE;
    }

    /**
     * Goes on to the slice after this one.
     *
     * @param roomy whether it may be longer than this one
     * @return false if this was the last
     */
    boolean next(boolean roomy) {
        if (to == Long.MAX_VALUE) {
            return false;
        }
        from = to + 1;
        length = roomy ? 2 * length + 1 : length;
        boolean rest = length < 0 || from > Long.MAX_VALUE - length || from + length >= lastSeen;
        to = rest ? Long.MAX_VALUE : from + length;
        return true;
    }
}
