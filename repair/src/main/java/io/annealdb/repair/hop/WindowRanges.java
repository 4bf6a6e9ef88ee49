package io.annealdb.repair.hop;

import io.annealdb.points.Each;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SeriesPass;
import io.annealdb.points.digest.StampSums;
import io.annealdb.repair.compare.ReplicaSnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Picks the windows that {@link StampExchange} compares together. A block of an hourly series
 * reaches over all windows of a shard, so where writes are lost in many of them, each window would
 * decode it again for two or three rows. One pass pays where series have few values in a window,
 * and live in several.
 */
final class WindowRanges {
    /** To read a series for one more window takes about as long as to sum so many values. */
    private static final int VALUES_PER_VISIT = 64;

    /** A range must spare that factor of visits: it cannot leave out any slice. */
    private static final int GAIN_MIN = 2;

    private static final long VALUES_MAX = StampSums.Scope.VALUES_MAX / StampExchange.SCOPE_SHARE;

    private final ReplicaSnapshot snapshot;
    private final StampExchange exchange;

    /** A bit for each that differs in some window. */
    private final long buckets;

    /** The cells that were not tried, by window. */
    private final NavigableMap<Integer, List<DifferingCell>> left;

    /**
     * @param cells ascending; those that may be compared so
     */
    WindowRanges(ReplicaSnapshot snapshot, StampExchange exchange, List<DifferingCell> cells) {
        this.snapshot = snapshot;
        this.exchange = exchange;
        this.buckets = StampExchange.bucketsOf(Each.map(cells, DifferingCell::cell));
        this.left =
                cells.stream()
                        .collect(
                                Collectors.groupingBy(
                                        each -> each.cell().window(),
                                        TreeMap::new,
                                        Collectors.toList()));
    }

    /** Before the cells of a window are compared otherwise. */
    void tryFrom(int window) throws IOException {
        left.headMap(window).clear();
        Integer following = left.higherKey(window);
        if (!left.containsKey(window) || following == null) {
            return;
        }
        int width = Long.bitCount(buckets);
        int sample = left.get(window).getFirst().cell().bucket();
        long seriesMax = StampSums.Scope.SERIES_MAX / width;
        long series = Math.max(1, countSeries(window, window, sample, seriesMax));
        List<DifferingCell> range = range(window, series * VALUES_PER_VISIT);
        if (range.size() < GAIN_MIN * width) {
            return;
        }
        int last = range.getLast().cell().window();
        left.headMap(last, true).clear();
        long paying = Math.min(seriesMax, series * range.size() / width / GAIN_MIN);
        // The first test spares series that come and go a look at all windows between.
        boolean pays =
                countCommon(window, following, sample, series) * GAIN_MIN >= series
                        && countSeries(window, last, sample, paying) <= paying;
        if (pays && !exchange.tryWindows(range, series)) {
            left.clear();
        }
    }

    /**
     * The cells from a window on, as long as those of each window spare more than the values up to
     * it cost.
     *
     * @param cellValues what a cell costs by itself, in values
     */
    private List<DifferingCell> range(int first, long cellValues) throws IOException {
        List<DifferingCell> range = new ArrayList<>();
        long values = 0;
        int next = first;
        for (Map.Entry<Integer, List<DifferingCell>> window : left.entrySet()) {
            List<DifferingCell> cells = window.getValue();
            long more =
                    ownValues(next, window.getKey())
                            + Each.sum(cells, each -> Math.max(0, each.moreThere()));
            values += more;
            if (more > cells.size() * cellValues || values > VALUES_MAX) {
                break;
            }
            range.addAll(cells);
            next = window.getKey() + 1;
        }
        return range;
    }

    private long ownValues(int firstWindow, int lastWindow) throws IOException {

        DigestGrid own = snapshot.digest();
        return IntStream.range(0, GridGeometry.BUCKETS)
                .filter(bucket -> (buckets >>> bucket & 1) != 0)
                .mapToLong(bucket -> own.bucketSum(bucket, firstWindow, lastWindow).values())
                .sum();
    }

    /** Reads no block, and stops after one more than the limit. */
    private long countSeries(int firstWindow, int lastWindow, int bucket, long limit)
            throws IOException {
        SeriesPass pass =
                snapshot.pass(new SeriesPass.Scope(firstWindow, lastWindow, 1L << bucket));
        long count = 0;
        while (count <= limit && pass.next()) {
            count++;
        }
        return count;
    }

    /** The series that two cells of a bucket both have, up to a limit; reads no block. */
    private long countCommon(int window, int otherWindow, int bucket, long limit)
            throws IOException {
        SeriesPass one = snapshot.pass(SeriesPass.Scope.ofCell(window, bucket));
        SeriesPass other = snapshot.pass(SeriesPass.Scope.ofCell(otherWindow, bucket));
        long count = 0;
        boolean more = one.next() && other.next();
        while (more && count < limit) {
            int order = one.series().compareTo(other.series());
            count += order == 0 ? 1 : 0;
            more = (order > 0 || one.next()) && (order < 0 || other.next());
        }
        return count;
    }
}
