package io.annealdb.storage.merge;

import io.annealdb.points.Stamp;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import java.util.Arrays;

/** Adds merged rows to the cells of a grid. For one thread. */
public final class GridSum {
    private final GridGeometry geometry;
    private final ItemHash hash;
    private final FieldHashes fieldHashes;
    private long[] rowHash = new long[64];
    private int[] windowOf = new int[64];
    private long[] stampHash = new long[64];
    private long[] values = new long[64];
    private SubcellSink subcells = (window, hash, sum) -> {};

    /** Takes what rows of a series come to in a window, as {@code SubcellSums} does. */
    @FunctionalInterface
    public interface SubcellSink {
        void add(int window, long hash, long sum);
    }

    public GridSum(GridGeometry geometry) {
        this.geometry = geometry;
        this.hash = new ItemHash(geometry.key());
        this.fieldHashes = new FieldHashes(hash);
    }

    public ItemHash hash() {
        return hash;
    }

    /** All that is added to a grid from here on is added there too. */
    public void alsoInto(SubcellSink sink) {
        subcells = sink;
    }

    public void add(DigestGrid grid, SeriesHash series, MergedRows rows) {
        add(grid, series, rows, 0, rows.size());
    }

    /** Adds the rows {@code [from, to)} of a piece. */
    public void add(DigestGrid grid, SeriesHash series, MergedRows rows, int from, int to) {
        int size = rows.size();
        if (rowHash.length < size) {
            rowHash = new long[size];
            windowOf = new int[size];
            values = new long[size];
        }
        hashRows(series, rows.times(), from, to);
        hashStamps(rows.stamps());
        long[] laneHash = fieldHashes.of(rows.lanes());
        int bucket = GridGeometry.bucket(series);
        for (int i = 0; i < rows.filledCount(); i++) {
            int lane = rows.filledLane(i);
            if (rows.present(lane) > 0) {
                long[] bits = rows.bits(lane);
                if (rows.isText(lane)) {
                    hashTexts(rows, lane, from, to);
                    bits = values;
                }
                addLane(grid, bucket, series, laneHash[lane], bits, rows.stampOf(lane), from, to);
            }
        }
    }

    private void hashRows(SeriesHash series, long[] times, int from, int to) {
        for (int row = from; row < to; row++) {
            rowHash[row] = ItemHash.row(series, times[row]);
        }
        long windowLast = Long.MIN_VALUE;
        long windowFirst = Long.MAX_VALUE;
        int window = 0;
        for (int row = from; row < to; row++) {
            if (times[row] < windowFirst || times[row] > windowLast) {
                window = geometry.window(times[row]);
                windowFirst = geometry.windowStart(window);
                windowLast = geometry.windowLast(window);
            }
            windowOf[row] = window;
        }
    }

    private void hashStamps(StampTable stamps) {
        if (stampHash.length < stamps.size()) {
            stampHash = Arrays.copyOf(stampHash, Math.max(stamps.size(), 2 * stampHash.length));
        }
        for (int i = 0; i < stamps.size(); i++) {
            Stamp stamp = stamps.get(i);
            stampHash[i] = hash.stamp(stamp);
        }
    }

    private void hashTexts(MergedRows rows, int lane, int from, int to) {
        for (int row = from; row < to; row++) {
            if (rows.has(lane, row)) {
                values[row] = hash.text(rows.text(rows.bits(lane)[row]));
            }
        }
    }

    /** Sums each stretch of rows that falls into one window, then adds it to the cell. */
    private void addLane(
            DigestGrid grid,
            int bucket,
            SeriesHash series,
            long field,
            long[] bits,
            int[] stampOf,
            int from,
            int to) {
        for (int at = from; at < to; ) {
            int end = at + 1;
            while (end < to && windowOf[end] == windowOf[at]) {
                end++;
            }
            addStretch(grid, bucket, series, field, bits, stampOf, at, end);
            at = end;
        }
    }

    private void addStretch(
            DigestGrid grid,
            int bucket,
            SeriesHash series,
            long field,
            long[] bits,
            int[] stampOf,
            int from,
            int to) {
        long low = 0;
        long high = 0;
        long version = 0;
        long count = 0;
        for (int row = from; row < to; row++) {
            if (stampOf[row] >= 0) {
                long item = ItemHash.item(rowHash[row], field, bits[row]);
                low += item;
                high += ItemHash.upper(item, series);
                version += ItemHash.version(item, stampHash[stampOf[row]]);
                count++;
            }
        }
        if (count > 0) {
            grid.add(windowOf[from], bucket, low, high, version, count);
            subcells.add(windowOf[from], series.high(), version);
        }
    }
}
