package io.annealdb.storage.testing;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.SeriesCount;
import io.annealdb.points.digest.SeriesPass;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.StampSums;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.points.digest.SubcellSums;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.SummedView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Holds what a comparison reads of cells against a shard's sums and its model. */
final class CellReads {
    private static final int CELLS_MAX = 6;

    private CellReads() {}

    static void assertAddUp(Shard shard, Set<ModelShard.Place> visible) throws IOException {
        GridGeometry grid = shard.spec().grid();
        ItemHash hash = new ItemHash(grid.key());
        Map<Integer, List<ModelShard.Place>> byCell =
                visible.stream()
                        .collect(
                                groupingBy(place ->
                                        grid.window(place.time()) * GridGeometry.BUCKETS
                                                + GridGeometry.bucket(
                                                        hash.series(place.series()))));
        Random random = new Random(visible.size());
        List<Integer> cells = new ArrayList<>(byCell.keySet());
        Collections.shuffle(cells, random);
        SummedView summed = shard.summedView();
        try (ShardView view = summed.view()) {
            for (int cell : cells.subList(0, Math.min(CELLS_MAX, cells.size()))) {
                int window = cell / GridGeometry.BUCKETS;
                int bucket = cell % GridGeometry.BUCKETS;
                CellDigest sum = summed.sums().cell(window, bucket);
                if (cell == cells.get(0)) {
                    view.subcellSums(1L << window)
                            .ifPresent(subcells ->
                                    assertThat(version(subcells, window, bucket))
                                            .isEqualTo(sum.version()));
                }
                assertThat(view.seriesSums(window, bucket, SliceSet.ALL).total()).isEqualTo(sum);
                List<CellDigest> slices = view.sliceSums(window, bucket);
                assertThat(total(slices, SliceSet.ALL)).isEqualTo(sum);
                assertThat(sumInHalves(view, byCell.get(cell), grid, window)).isEqualTo(sum);
                SliceSet some = new SliceSet(random.nextLong() & random.nextLong());
                assertThat(view.seriesSums(window, bucket, some).total())
                        .isEqualTo(total(slices, some));
                assertStampsAddUp(view, window, bucket, some, total(slices, some));
                assertPass(view, byCell, SeriesPass.Scope.ofCell(window, bucket));
                if (cell == cells.getFirst()) {
                    long buckets = random.nextBoolean() ? -1 : random.nextLong() | 1L << bucket;
                    SeriesPass.Scope scope =
                            new SeriesPass.Scope(
                                    random.nextInt(window + 1),
                                    random.nextInt(window, GridGeometry.WINDOWS),
                                    buckets);
                    assertPass(view, byCell, scope);
                    assertStampsOfWindows(view, summed.sums(), byCell, scope);
                }
            }
            assertNarrowedCellsAddUp(view, cells, random);
        }
    }

    /** The counts of a pass, and those of its pages. */
    private static void assertPass(
            ShardView view, Map<Integer, List<ModelShard.Place>> byCell, SeriesPass.Scope scope) {
        List<ModelShard.Place> places = new ArrayList<>();
        byCell.forEach((cell, some) -> {
            int window = cell / GridGeometry.BUCKETS;
            if (scope.firstWindow() <= window
                    && window <= scope.lastWindow()
                    && scope.contains(cell % GridGeometry.BUCKETS)) {
                places.addAll(some);
            }
        });
        List<SeriesCount> counted = new ArrayList<>();
        for (SeriesPass pass = view.pass(scope); pass.next(); ) {
            pass.count().ifPresent(counted::add);
        }
        assertThat(counted).isEqualTo(counts(places));

        List<SeriesCount> paged = new ArrayList<>();
        for (SeriesPass pass = view.pass(scope); pass.next(); ) {
            Rows.Builder all = Rows.builder();
            for (Rows page = pass.nextPage(2, 20); !page.isEmpty(); page = pass.nextPage(2, 20)) {
                all.add(page);
            }
            Rows rows = all.build();
            long points = IntStream.range(0, rows.size()).mapToLong(rows::time).distinct().count();
            if (points > 0) {
                paged.add(
                        new SeriesCount(
                                pass.series(),
                                points,
                                rows.valueCount(),
                                rows.minTime(),
                                rows.maxTime()));
            }
        }
        assertThat(paged).isEqualTo(counted);
    }

    /** Of each series of a cell, up to one of its values and from there on. */
    private static CellDigest sumInHalves(
            ShardView view, List<ModelShard.Place> cell, GridGeometry grid, int window) {
        CellDigest total = CellDigest.EMPTY;
        for (List<ModelShard.Place> own :
                cell.stream().collect(groupingBy(ModelShard.Place::series)).values()) {
            ModelShard.Place middle = own.get(own.size() / 2);
            total =
                    total.plus(
                                    view.versionSum(
                                            middle.series(),
                                            grid.windowStart(window),
                                            middle.time() - 1))
                            .plus(
                                    view.versionSum(
                                            middle.series(),
                                            middle.time(),
                                            grid.windowLast(window)));
        }
        return total;
    }

    /** Cells of any windows, each with a random half of its subcells. */
    private static void assertNarrowedCellsAddUp(ShardView view, List<Integer> all, Random random) {
        SubcellSums sums = view.subcellSums(-1).orElse(null);
        if (sums == null) {
            return;
        }
        List<Integer> cells = all.subList(0, Math.min(CELLS_MAX, all.size()));
        CellSet.Builder set = CellSet.builder();
        cells.forEach(cell -> set.add(cell / GridGeometry.BUCKETS, cell % GridGeometry.BUCKETS));
        SubcellSet.Builder some = new SubcellSet.Builder(sums.bits(), set.build());
        Map<Integer, Long> expected = new TreeMap<>();
        for (int cell : cells) {
            int window = cell / GridGeometry.BUCKETS;
            int first = SubcellSums.first(cell % GridGeometry.BUCKETS, sums.bits());
            expected.put(cell, 0L);
            for (int i = first; i < first + SubcellSums.first(1, sums.bits()); i++) {
                if (random.nextBoolean()) {
                    some.add(window, i);
                    expected.merge(cell, sums.sum(window, i), Long::sum);
                }
            }
        }
        view.narrow(some.build());
        expected.forEach((cell, version) -> {
            int window = cell / GridGeometry.BUCKETS;
            int bucket = cell % GridGeometry.BUCKETS;
            assertThat(view.seriesSums(window, bucket, SliceSet.ALL).total().version())
                    .isEqualTo(version);
        });
    }

    private static void assertStampsAddUp(
            ShardView view, int window, int bucket, SliceSet some, CellDigest sum) {
        var scope = StampSums.Scope.ofWindow(window, 1L << bucket, some, Integer.MAX_VALUE);
        StampSums sums = view.stampSums(scope, stamp -> true).orElseThrow();
        StampSums.Bucket cell = sums.buckets().get(bucket);
        assertThat(sums.sums().stream().mapToLong(StampSums.Sum::version).sum())
                .isEqualTo(cell.version())
                .isEqualTo(sum.version());
        assertThat(cell.values()).isEqualTo(sum.values());
        assertThat(cell.marked().apply(window))
                .hasSize(cell.series())
                .hasSize(view.seriesSums(window, bucket, some).size());
        var fewer = StampSums.Scope.ofWindow(window, 1L << bucket, some, sums.sums().size() - 1);
        assertThat(view.stampSums(fewer, stamp -> false)).isEmpty();
    }

    /** Each series is marked in just the windows in which it has a value. */
    private static void assertStampsOfWindows(
            ShardView view,
            DigestGrid grid,
            Map<Integer, List<ModelShard.Place>> byCell,
            SeriesPass.Scope cells) {
        var scope =
                StampSums.Scope.ofWindows(
                        cells.firstWindow(),
                        cells.lastWindow(),
                        cells.buckets(),
                        Integer.MAX_VALUE);
        StampSums sums = view.stampSums(scope, stamp -> true).orElseThrow();
        long version = 0;
        Map<Integer, Set<SeriesKey>> marked = new TreeMap<>();
        for (int bucket = 0; bucket < GridGeometry.BUCKETS; bucket++) {
            CellDigest sum = scope.contains(bucket) ? scope.sumOf(bucket, grid) : CellDigest.EMPTY;
            assertThat(sums.buckets().get(bucket).version()).isEqualTo(sum.version());
            version += sum.version();
        }
        Map<Integer, Set<SeriesKey>> expected = new TreeMap<>();
        byCell.forEach((cell, places) -> {
            int window = cell / GridGeometry.BUCKETS;
            int bucket = cell % GridGeometry.BUCKETS;
            boolean within =
                    scope.firstWindow() <= window
                            && window <= scope.lastWindow()
                            && scope.contains(bucket);
            expected.put(
                    cell,
                    within
                            ? places.stream().map(ModelShard.Place::series).collect(toSet())
                            : Set.of());
            marked.put(cell, Set.copyOf(sums.buckets().get(bucket).marked().apply(window)));
        });
        assertThat(marked).isEqualTo(expected);
        assertThat(sums.sums().stream().mapToLong(StampSums.Sum::version).sum()).isEqualTo(version);
    }

    private static long version(SubcellSums sums, int window, int bucket) {
        return IntStream.range(
                        SubcellSums.first(bucket, sums.bits()),
                        SubcellSums.first(bucket + 1, sums.bits()))
                .mapToLong(i -> sums.sum(window, i))
                .sum();
    }

    private static CellDigest total(List<CellDigest> slices, SliceSet some) {
        return IntStream.range(0, SliceSet.SLICES)
                .filter(some::contains)
                .mapToObj(slices::get)
                .reduce(CellDigest.EMPTY, CellDigest::plus);
    }

    private static List<SeriesCount> counts(List<ModelShard.Place> places) {
        List<SeriesCount> counts = new ArrayList<>();
        new TreeMap<>(places.stream().collect(groupingBy(ModelShard.Place::series)))
                .forEach((series, values) -> {
                    var times =
                            values.stream()
                                    .mapToLong(ModelShard.Place::time)
                                    .distinct()
                                    .summaryStatistics();
                    counts.add(
                            new SeriesCount(
                                    series,
                                    times.getCount(),
                                    values.size(),
                                    times.getMin(),
                                    times.getMax()));
                });
        return counts;
    }
}
