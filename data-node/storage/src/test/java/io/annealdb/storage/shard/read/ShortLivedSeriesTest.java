package io.annealdb.storage.shard.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.RowPicker;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.SummedView;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.ModelShard;
import io.annealdb.storage.testing.RandomRows;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Pods come and go: two files that overlap, a cache, late points, a delete, and a point far ahead.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ShortLivedSeriesTest {
    private static final int PODS = 4_000;
    private static final SeriesPredicate ALL = new SeriesPredicate.MeasurementIs("m");

    private Fixture fixture;
    private Set<ModelShard.Place> visible;

    @BeforeAll
    void write() throws IOException {
        fixture =
                new Fixture(
                        1, new TestOptions().seriesMap(1 << 20, 1_500).compactAtFiles(99).build());
        writePods(0, 2_500);
        fixture.shard.flush();
        writePods(2_300, 3_600);
        fixture.shard.flush();
        writePods(3_500, PODS);
        var delete = new Delete(fixture.rows.nextStamp(), ALL, 0, 3);
        fixture.shard.store(delete);
        fixture.model.store(delete);
        fixture.store(
                Rows.builder()
                        .add(
                                SeriesKey.ofCanonical("other"),
                                1_000,
                                fixture.rows.nextStamp(),
                                Map.of("d", new FieldValue.FloatValue(1)))
                        .build());
        fixture.scheduler.runAll();
        visible = fixture.model.visible().keySet();
    }

    @AfterAll
    void close() throws IOException {
        fixture.engine.close();
    }

    private void writePods(int from, int to) throws IOException {
        Rows.Builder rows = Rows.builder();
        Stamp stamp = fixture.rows.nextStamp();
        for (int pod = from; pod < to; pod++) {
            SeriesKey key = SeriesKey.ofCanonical("m,pod=" + Integer.toHexString(pod * 0x9E3779B1));
            long born = 630L * pod / PODS;
            rows.add(key, born, stamp, Map.of("a", new FieldValue.FloatValue(pod)));
            long other =
                    pod % 97 == 0 ? fixture.random.nextInt(630) : born + fixture.random.nextInt(8);
            rows.add(
                    key,
                    other,
                    stamp,
                    Map.of(pod < 500 ? "c" : "b", new FieldValue.FloatValue(pod)));
        }
        fixture.store(rows.build());
    }

    private Set<Map.Entry<SeriesKey, Long>> points(String field, long from, long to) {
        return visible.stream()
                .filter(place ->
                        place.column().name().equals(field)
                                && from <= place.time()
                                && place.time() <= to)
                .map(place -> Map.entry(place.series(), place.time()))
                .collect(Collectors.toSet());
    }

    private static Set<Map.Entry<SeriesKey, Long>> read(ShardView view, ShardView.Scan scan) {
        Set<Map.Entry<SeriesKey, Long>> points = new HashSet<>();
        view.scan(scan)
                .forEachRemaining(run ->
                        Arrays.stream(run.times())
                                .forEach(time -> points.add(Map.entry(run.series(), time))));
        return points;
    }

    @Test
    void anyRangeOfTimeHasAllItsRows() throws IOException {
        Random random = new Random(2);
        try (ShardView view = fixture.shard.view()) {
            for (int round = 0; round < 90; round++) {
                long from = random.nextInt(660) - 10;
                long to = from + random.nextInt(round % 10 == 0 ? 400 : 9);
                String field = RandomRows.FIELDS.get(round % 3);

                assertThat(read(view, new ShardView.Scan(ALL, List.of(field), from, to, true)))
                        .as("%d to %d", from, to)
                        .isEqualTo(points(field, from, to));
            }
        }
    }

    @Test
    void anyRangeOfTimeNamesTheSeriesWithARowInIt() throws IOException {
        Random random = new Random(3);
        try (ShardView view = fixture.shard.view()) {
            for (int round = 0; round < 90; round++) {
                long from = random.nextInt(660) - 10;
                long to =
                        round % 5 == 0
                                ? Long.MAX_VALUE
                                : from + random.nextInt(round % 2 == 0 ? 300 : 20);
                Set<SeriesKey> named = new HashSet<>();

                view.namesBetween(from, to).forEachSeries(new SeriesPredicate.Every(), named::add);

                assertThat(named)
                        .as("%d to %d", from, to)
                        .isEqualTo(
                                visible.stream()
                                        .filter(place -> from <= place.time() && place.time() <= to)
                                        .map(ModelShard.Place::series)
                                        .collect(Collectors.toSet()));
            }
        }
    }

    @Test
    void aShortTimeHasFewSeriesToLookAt() throws IOException {
        try (ShardView view = fixture.shard.view()) {
            for (long from : List.of(100L, 370L, 600L)) {
                var scan = new ShardView.Scan(ALL, List.of("a"), from, from + 2, true);

                assertThat(view.parts(scan, PODS)).as("of 32 series each").hasSizeLessThan(8);
            }
        }
    }

    @Test
    void theFirstRowsAreSearchedNearTheirEndOfTime() throws IOException {
        try (ShardView view = fixture.shard.view()) {
            var newest =
                    new ShardView.Scan(ALL, List.of("a"), Long.MIN_VALUE, Long.MAX_VALUE, false);
            var ended = new ShardView.Scan(ALL, List.of("c"), 0, 40_000, false);

            assertThat(view.nearEdge(newest, false, Iterator::hasNext).minTime())
                    .isBetween(600L, 629L);
            assertThat(view.nearEdge(newest, true, Iterator::hasNext).maxTime()).isBetween(4L, 40L);
            assertThat(view.nearEdge(ended, false, runs -> false)).isSameAs(ended);
        }
    }

    @ParameterizedTest
    @CsvSource({"a,true,1", "a,false,1", "a,false,100", "b,true,10", "c,false,10", "a,true,900"})
    void aLimitHasTheFirstRowsOfAll(String field, boolean ascending, int limit) throws IOException {
        var scan =
                new ShardView.Scan(
                        ALL,
                        List.of(field),
                        0,
                        999,
                        ascending,
                        limit,
                        List.of(),
                        Optional.of(ShardView.Ranking.byTags(List.of())),
                        Optional.empty());
        var order = Map.Entry.<SeriesKey, Long>comparingByValue().thenComparing(Map.Entry::getKey);

        try (ShardView view = fixture.shard.view()) {
            assertThat(read(view, scan))
                    .containsAll(
                            points(field, 0, 999).stream()
                                    .sorted(ascending ? order : order.reversed())
                                    .limit(limit)
                                    .toList());
        }
    }

    @Test
    void aLimitUnderAFilterCountsThePickedRows() throws IOException {
        var rare =
                new RowPicker() {
                    @Override
                    public SeriesColumns pick(SeriesColumns run) {
                        return run.times()[0] % 20 == 0 ? run : run.rows(new int[0], 0);
                    }

                    @Override
                    public byte[] encode() {
                        throw new AssertionError("it is not sent");
                    }
                };
        var filter =
                new ShardView.Filter(rare, 10, Optional.of(ShardView.Ranking.byTags(List.of())));
        var scan =
                new ShardView.Scan(
                        ALL,
                        List.of("a"),
                        0,
                        630,
                        false,
                        Long.MAX_VALUE,
                        List.of(),
                        Optional.empty(),
                        Optional.of(filter));

        try (ShardView view = fixture.shard.view()) {
            assertThat(read(view, scan))
                    .hasSizeGreaterThanOrEqualTo(10)
                    .containsAll(points("a", 620, 620));
            assertThat(view.nearEdge(scan, false, Iterator::hasNext).minTime())
                    .isBetween(560L, 620L);
        }
    }

    @Test
    void everyCellAddsUpFromItsSlices() throws IOException {
        SummedView summed = fixture.shard.summedView();
        assertThat(summed.sums().total()).isEqualTo(fixture.model.root().content());
        try (ShardView view = summed.view()) {
            for (int window = 0; window < GridGeometry.WINDOWS; window += 3) {
                DigestGrid read = new DigestGrid();
                for (SliceSet slices : List.of(new SliceSet(0b111), new SliceSet(~0b111))) {
                    for (int bucket = 0; bucket < GridGeometry.BUCKETS; bucket++) {
                        read.set(
                                window,
                                bucket,
                                read.cell(window, bucket)
                                        .plus(view.seriesSums(window, bucket, slices).total()));
                    }
                }
                assertThat(read.total()).isEqualTo(summed.sums().windowSum(window));
            }
        }
    }
}
