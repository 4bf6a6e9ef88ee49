package io.annealdb.repair.hop;

import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.SeriesCount;
import io.annealdb.points.digest.SeriesSums;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.repair.compare.ReplicaSnapshot;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A snapshot that gives slices and counts by reading all rows of a cell. */
abstract class ListedSnapshot implements ReplicaSnapshot {
    private final GridGeometry grid;
    private final ItemHash hash;

    ListedSnapshot(GridGeometry grid) {
        this.grid = grid;
        this.hash = new ItemHash(grid.key());
    }

    /** The series of a cell, with their sums in all of it. */
    abstract Map<SeriesKey, CellDigest> series(int window, int bucket);

    abstract Rows rows(SeriesKey series, long first, long last, int rowsMax, long textBytesMax);

    @Override
    public SeriesSums seriesSums(int window, int bucket, SliceSet slices) {
        return sums(window, bucket, slices);
    }

    private SeriesSums sums(int window, int bucket, SliceSet slices) {
        Map<SeriesKey, CellDigest> sums = series(window, bucket);
        if (!slices.isAll()) {
            sums.replaceAll(
                    (key, whole) ->
                            slices.spans(grid, window).stream()
                                    .map(span -> leaf(key, span.first(), span.last()).digest())
                                    .reduce(CellDigest.EMPTY, CellDigest::plus));
            sums.values().removeIf(CellDigest.EMPTY::equals);
        }
        return ListedSums.of(hash, sums);
    }

    @Override
    public List<CellDigest> sliceSums(int window, int bucket) {
        return IntStream.range(0, SliceSet.SLICES)
                .mapToObj(slice -> sums(window, bucket, SliceSet.NONE.with(slice)).total())
                .toList();
    }

    @Override
    public List<SeriesCount> seriesCounts(int window, int bucket) {
        return series(window, bucket).keySet().stream()
                .sorted()
                .map(key -> leaf(key, grid.windowStart(window), grid.windowLast(window)))
                .map(
                        leaf ->
                                new SeriesCount(
                                        leaf.series(),
                                        leaf.size(),
                                        leaf.valueCount(),
                                        leaf.rows().minTime(),
                                        leaf.rows().maxTime()))
                .toList();
    }

    private Leaf leaf(SeriesKey key, long first, long last) {
        return new Leaf(
                key, rows(key, first, last, Integer.MAX_VALUE, Long.MAX_VALUE), hash, List.of());
    }
}
