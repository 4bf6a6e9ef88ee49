package io.annealdb.storage.shard.read;

import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash.SeriesHash;
import io.annealdb.points.digest.SeriesPass;
import io.annealdb.points.digest.SeriesSums;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.StampSums;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.merge.GridSum;
import io.annealdb.storage.merge.LaneUnions;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.roaringbitmap.RoaringBitmap;

/**
 * Sums the series of cells for a comparison, which asks for one cell after another. The keys of
 * very many series are read from disk in their order, whichever cells they belong to: so where
 * cells are large and asked for in turn, more and more of those that follow are summed in one walk.
 * For one thread.
 */
final class CellSeries {
    /**
     * After a smaller cell others are summed only if none was skipped: they may never be asked for.
     */
    private static final int LARGE_SERIES = 10_000;

    /** After a still smaller one none are. */
    private static final int SMALL_SERIES = 128;

    /** Of the cells that are summed together, about: a call waits for all of them. */
    private static final long AHEAD_VALUES_MAX = 1 << 22;

    private static final int SUM_BYTES = 50;

    /** A comparison may hold so much of the heap in sums, on each side. */
    private static final int HEAP_SHARE = 16;

    private static final long AHEAD_MAX = Runtime.getRuntime().maxMemory() / HEAP_SHARE / SUM_BYTES;

    private final Snapshot snapshot;
    private final SeriesIndex index;
    private final GridGeometry geometry;
    private final CellMembers members;
    private final LaneUnions unions = new LaneUnions();
    private final Map<Integer, SeriesSums> ahead = new HashMap<>();
    private int next = -1; // the cell after those that were summed last
    private int step = 1;
    private long cellValues; // of the cell that was asked for last
    private SliceSet slices = SliceSet.ALL; // of the cells that were summed last

    CellSeries(Snapshot snapshot, SeriesIndex index, GridGeometry geometry, CellMembers members) {
        this.snapshot = snapshot;
        this.index = index;
        this.geometry = geometry;
        this.members = members;
    }

    /** What the series of a cell come to together in each slice of its window. */
    List<CellDigest> bySlice(int window, int bucket) {
        GridSum sum = new GridSum(geometry.slicesOf(window));
        SeriesReader reader = readerOf(window, window);
        SeriesReader.Wanted wanted =
                SeriesReader.Wanted.versions(
                        geometry.windowStart(window), geometry.windowLast(window));
        DigestGrid grid = new DigestGrid();
        index.catalog()
                .forEachToRead(
                        members.of(window, bucket, SliceSet.ALL),
                        (key, id) -> {
                            SeriesHash hash = sum.hash().series(key);
                            reader.startAll(key, id, wanted);
                            while (reader.next()) {
                                sum.add(grid, hash, reader.rows());
                            }
                        });
        return IntStream.range(0, SliceSet.SLICES)
                .mapToObj(slice -> grid.cell(slice, bucket))
                .toList();
    }

    SurvivingSeries seriesOf(SeriesPass.Scope scope) {
        return new SurvivingSeries(members.of(scope), snapshot);
    }

    Optional<StampSums> byStamp(StampSums.Scope scope, Predicate<Stamp> marks) {
        SeriesReader reader = readerOf(scope.firstWindow(), scope.lastWindow());
        return new CellStamps(index, reader, geometry, scope, marks).sum(members);
    }

    private SeriesReader readerOf(int firstWindow, int lastWindow) {
        return new SeriesReader(
                snapshot.between(
                        geometry.windowStart(firstWindow), geometry.windowLast(lastWindow)),
                unions);
    }

    SeriesSums of(int window, int bucket, SliceSet wanted) {
        if (!wanted.equals(slices)) {
            slices = wanted;
            ahead.clear();
            next = -1;
        }
        int cell = CellReader.cell(window, bucket);
        SeriesSums known = ahead.remove(cell);
        if (known == null) {
            read(window, bucket);
            known = ahead.remove(cell);
        }
        cellValues = known.values();
        return known;
    }

    private void read(int window, int bucket) {
        int first = CellReader.cell(window, bucket);
        RoaringBitmap some = members.of(window, bucket, slices);
        int skippedMax = some.getCardinality() >= LARGE_SERIES ? GridGeometry.BUCKETS - 1 : 0;
        boolean inTurn =
                some.getCardinality() >= SMALL_SERIES
                        && next >= 0
                        && first >= next
                        && first <= next + skippedMax;
        step = inTurn ? Math.min(4 * step, GridGeometry.BUCKETS) : 1;
        long cellsMax = Math.min(step, AHEAD_VALUES_MAX / Math.max(1, cellValues));
        long endMax = Math.min(bucket + cellsMax, GridGeometry.BUCKETS);
        int end = bucket + 1;
        while (end < endMax && members.isWhole(window, end) == members.isWhole(window, bucket)) {
            RoaringBitmap more = members.of(window, end, slices);
            if (some.getLongCardinality() + more.getLongCardinality() > AHEAD_MAX) {
                break;
            }
            some.or(more);
            end++;
        }
        next = CellReader.cell(window, end - 1) + 1;
        ahead.clear();
        sum(window, some, bucket, end);
    }

    private void sum(int window, RoaringBitmap some, int from, int to) {
        SeriesSums.Builder[] sums = new SeriesSums.Builder[GridGeometry.BUCKETS];
        Arrays.setAll(sums, bucket -> new SeriesSums.Builder());
        List<SliceSet.Span> spans = slices.spans(geometry, window);
        GridSum sum = new GridSum(geometry);
        SeriesReader reader = readerOf(window, window);
        DigestGrid grid = new DigestGrid();
        index.catalog()
                .forEachToRead(
                        some,
                        (key, id) -> {
                            SeriesHash hash = sum.hash().series(key);
                            int bucket = GridGeometry.bucket(hash);
                            for (SliceSet.Span span : spans) {
                                reader.startAll(
                                        key,
                                        id,
                                        SeriesReader.Wanted.versions(span.first(), span.last()));
                                while (reader.next()) {
                                    sum.add(grid, hash, reader.rows());
                                }
                            }
                            CellDigest cell = grid.cell(window, bucket);
                            if (cell.values() > 0) {
                                sums[bucket].add(id, hash.low(), cell);
                                grid.set(window, bucket, CellDigest.EMPTY);
                            }
                        });
        for (int bucket = from; bucket < to; bucket++) {
            ahead.put(
                    CellReader.cell(window, bucket),
                    sums[bucket].build((ids, visitor) ->
                            index.catalog().forEachKey(RoaringBitmap.bitmapOf(ids), visitor)));
        }
    }
}
