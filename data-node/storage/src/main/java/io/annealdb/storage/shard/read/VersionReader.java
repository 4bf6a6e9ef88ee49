package io.annealdb.storage.shard.read;

import com.google.common.math.LongMath;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.merge.GridSum;
import io.annealdb.storage.merge.MergedRows;
import java.util.Arrays;

/**
 * Answers {@link ShardView#versions} and {@link ShardView#versionSum}. A repair reads a long series
 * page by page, or slice by slice. To begin a merge for each would decode the same blocks and walk
 * the same cached rows again. So the merge stays open for a read that goes on where the last has
 * ended, and the longer reads have followed one another, the further ahead the next merge reaches.
 * For one thread.
 */
final class VersionReader {
    /** A page has fewer rows than are asked for where they are wider. */
    private static final int VALUES_A_ROW = 32;

    private static final int NO_SERIES = -1;

    private final SeriesReader reader;
    private final GridSum sum;

    /** Of the open merge; none after a read that has failed. */
    private int openId = NO_SERIES;

    private long openLast;

    /** Of the reads that have followed one another, the time at which the first began. */
    private long streakFirst;

    // The rows up to the first of these times were given, and none is between the two.
    private long givenLast;
    private long passedLast;

    /** The rows of the reader's piece from {@link #at} to {@link #size} are yet to be given. */
    private int at;

    private int size;

    /** Takes rows {@code [from, to)} of a piece; false if it wants no more. */
    private interface Taker {
        boolean take(MergedRows rows, int from, int to);
    }

    VersionReader(SeriesReader reader, GridGeometry geometry) {
        this.reader = reader;
        this.sum = new GridSum(geometry);
    }

    Rows read(SeriesKey series, int id, long first, long last, int rowsMax, long textBytesMax) {
        Rows.Builder out = Rows.builder();
        VersionRows versions = new VersionRows(series, reader.rows(), out);
        walk(
                series,
                id,
                first,
                last,
                (_, from, to) -> {
                    versions.add(from, to);
                    return out.size() < rowsMax
                            && versions.values() < (long) rowsMax * VALUES_A_ROW
                            && out.textBytes() < textBytesMax;
                });
        return out.build();
    }

    /** Whether the last read has ended before that time, for its limits. */
    boolean mayHaveMoreUpTo(long time) {
        return passedLast < time;
    }

    CellDigest sum(SeriesKey series, int id, long first, long last) {
        SeriesHash hash = sum.hash().series(series);
        DigestGrid grid = new DigestGrid();
        walk(
                series,
                id,
                first,
                last,
                (rows, from, to) -> {
                    sum.add(grid, hash, rows, from, to);
                    return true;
                });
        return grid.total();
    }

    private void walk(SeriesKey series, int id, long first, long last, Taker taker) {
        boolean follows = id == openId && givenLast < first && first - 1 <= passedLast;
        openId = NO_SERIES;
        if (!follows || last > openLast) {
            streakFirst = follows ? Math.min(streakFirst, first) : first;
            open(series, id, first, last);
        }
        boolean wanted = true;
        while (wanted && hasRowUpTo(last)) {
            int end = endAt(last);
            wanted = taker.take(reader.rows(), at, end);
            givenLast = reader.rows().time(end - 1);
            at = end;
        }
        passedLast = wanted ? Math.max(last, givenLast) : givenLast;
        openId = id;
    }

    private void open(SeriesKey series, int id, long first, long last) {
        openLast = LongMath.saturatedAdd(last, LongMath.saturatedSubtract(first, streakFirst));
        reader.startAll(series, id, SeriesReader.Wanted.versions(first, openLast));
        givenLast = first == Long.MIN_VALUE ? first : first - 1;
        at = 0;
        size = 0;
    }

    private boolean hasRowUpTo(long time) {
        if (at == size) {
            at = 0;
            size = reader.next() ? reader.rows().size() : 0;
        }
        return at < size && reader.rows().time(at) <= time;
    }

    /** After those rows of the piece that are not later than a time. */
    private int endAt(long time) {
        MergedRows rows = reader.rows();
        int found = Arrays.binarySearch(rows.times(), at, size, time);
        return found < 0 ? ~found : found + 1;
    }
}
