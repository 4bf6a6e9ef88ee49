package io.annealdb.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.Gauge;
import com.codahale.metrics.MetricRegistry;
import com.google.common.collect.Iterators;
import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.StorageLimits;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Series go with the last shard that holds them, and are never taken for one another. */
class SeriesSweepTest {
    private static final String DATABASE = TestEngine.SPEC.database();

    private final StepScheduler scheduler = new StepScheduler();
    private MetricRegistry metrics;
    private long millis = 1;
    private long hlc = 1;
    private int seriesMax;

    /** How many series are in memory before they go into a file. */
    private int newestMax = 1_000_000;

    private LocalEngine open(SimulatedDirectory disk, long heapBytesMax) throws IOException {
        metrics = new MetricRegistry();
        LocalEngine engine =
                LocalEngine.open(
                        new TestOptions()
                                .limits(new StorageLimits(seriesMax, 0, 0, 0, heapBytesMax))
                                .seriesMap(4_000, newestMax)
                                .build(),
                        disk,
                        () -> Instant.ofEpochMilli(millis),
                        scheduler,
                        metrics);
        engine.awaitNewest();
        return engine;
    }

    private static String pod(int number) {
        return "m,host=h" + number % 7 + ",pod=p" + number;
    }

    private void store(Shard shard, List<String> series) throws IOException {
        Rows.Builder rows = Rows.builder();
        Stamp stamp = new Stamp(hlc++, 1, 1);
        for (String key : series) {
            rows.add(
                    SeriesKey.ofCanonical(key),
                    hlc,
                    stamp,
                    Map.of("v", new FieldValue.IntegerValue(1)));
        }
        shard.store(rows.build());
    }

    private static List<String> read(Shard shard, SeriesPredicate predicate) throws IOException {
        try (ShardView view = shard.view()) {
            return view.series(predicate).stream().map(SeriesKey::toString).toList();
        }
    }

    private long heapBytes() {
        return (Long) ((Gauge<?>) metrics.getGauges().get("storage.series.heap.bytes")).getValue();
    }

    @Test
    void heapAndLogAreGivenBackWhenShardsAreDropped() throws IOException {
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        LocalEngine engine = open(disk, 0);
        Shard stays = engine.openOrCreate(TestEngine.spec(1));
        store(stays, List.of(pod(1), pod(2)));
        long before = heapBytes();
        Shard goes = engine.openOrCreate(TestEngine.spec(2));
        store(goes, IntStream.range(0, 20_000).mapToObj(SeriesSweepTest::pod).toList());
        goes.flush();
        assertThat(heapBytes()).isGreaterThan(before + 20_000 * 30);
        engine.drop(goes.spec().id());
        engine.sweepSeries(DATABASE);
        assertThat(engine.seriesCounts()).containsEntry(DATABASE, 2);
        millis += 3_600_000;
        engine.sweepSeries(DATABASE);
        assertThat(heapBytes()).isLessThan(before + 100_000);
        assertThat(seriesBytes(disk)).isLessThan(2_000);
        assertThat(read(stays, new SeriesPredicate.Every())).containsExactly(pod(1), pod(2));
        engine.close();
        engine = open(disk, 0);
        assertThat(engine.seriesCounts()).containsEntry(DATABASE, 2);
    }

    @Test
    void seriesOfADroppedMeasurementGoOnceTheirPointsArePurged() throws IOException {
        LocalEngine engine = open(new SimulatedDirectory(new Random(1)), 0);
        Shard shard = engine.openOrCreate(TestEngine.spec(1));
        store(shard, List.of(pod(1), pod(2), "other"));
        shard.flush();
        SeriesPredicate pods = new SeriesPredicate.MeasurementIs("m");
        shard.store(new Delete(new Stamp(hlc++, 1, 1), pods, Long.MIN_VALUE, Long.MAX_VALUE));
        shard.settling().adopt(SettledCells.NONE.adopt(hlc, CellSet.NONE));
        scheduler.runAll();

        engine.sweepSeriesIfDue();

        assertThat(engine.seriesCounts()).containsEntry(DATABASE, 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void manyDroppedSeriesGoBeforeTheirDeleteHasSettled(boolean inFile) throws IOException {
        LocalEngine engine = open(new SimulatedDirectory(new Random(1)), 0);
        Shard shard = engine.openOrCreate(TestEngine.spec(1));
        store(shard, IntStream.range(0, 1_500).mapToObj(SeriesSweepTest::pod).toList());
        if (inFile) {
            shard.flush();
        }
        shard.store(new Delete(new Stamp(hlc++, 1, 1), new SeriesPredicate.Every(), 0, 999));
        store(shard, List.of(pod(1)));

        try (ShardView earlier = shard.view()) {
            shard.flush();
            TestEngine.opened(shard).upkeep().lookForDropped();
            scheduler.runAll();
            engine.sweepSeriesIfDue();

            assertThat(engine.seriesCounts()).containsEntry(DATABASE, 1);
            assertThat(
                            IntStream.range(0, GridGeometry.BUCKETS)
                                    .mapToLong(bucket ->
                                            earlier.seriesSums(0, bucket, SliceSet.ALL).values())
                                    .sum())
                    .as("deletes apply to series that are gone")
                    .isOne();
        }
    }

    /** Which series are gone is not on disk. */
    @Test
    void underALimitSeriesThatAreGoneDoNotCountAfterAStart() throws IOException {
        seriesMax = 100;
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        LocalEngine engine = open(disk, 0);
        store(engine.openOrCreate(TestEngine.spec(1)), List.of(pod(1)));
        store(engine.openOrCreate(TestEngine.spec(2)), List.of(pod(2), pod(3)));
        engine.drop(TestEngine.spec(2).id());
        engine.close();

        engine = open(disk, 0);
        engine.sweepSeriesIfDue();

        assertThat(engine.seriesCounts()).containsEntry(DATABASE, 1);
    }

    /** The newest series are listed by their keys in memory; the file has older ones too. */
    @Test
    void manyNewSeriesAreScannedInPartsBesideOlderOnesOfTheirFile() throws IOException {
        newestMax = 20_000;
        LocalEngine engine = open(new SimulatedDirectory(new Random(1)), 0);
        Shard shard = engine.openOrCreate(TestEngine.spec(1));
        store(shard, IntStream.range(0, 20_000).mapToObj(pod -> "a,pod=p" + pod).toList());
        scheduler.runAll();
        store(shard, IntStream.range(0, 10_000).mapToObj(pod -> "b,pod=p" + pod).toList());
        shard.compactFully();
        SeriesPredicate newest = new SeriesPredicate.MeasurementIs("b");
        ShardContent.Scan scan = new ShardContent.Scan(newest, List.of("v"), 0, hlc, true);

        try (ShardView view = shard.view()) {
            assertThat(view.parts(scan, 2))
                    .map(part -> Iterators.size(part.rows()))
                    .containsExactly(5_000, 5_000);
        }
    }

    static LongStream seeds() {
        return LongStream.range(0, 40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyShardKeepsItsSeriesWhileOthersComeAndGo(long seed) throws IOException {
        Random random = new Random(seed);
        SimulatedDirectory disk = new SimulatedDirectory(random);
        long heapBytesMax = random.nextInt(3) * 8_000L;
        newestMax = 1 + random.nextInt(200);
        LocalEngine engine = open(disk, heapBytesMax);
        Map<ShardId, Set<String>> model = new TreeMap<>();
        for (int step = 1; step < 40; step++) {
            Shard shard = engine.openOrCreate(TestEngine.spec(1 + random.nextInt(1 + step / 10)));
            Set<String> held = model.computeIfAbsent(shard.spec().id(), id -> new TreeSet<>());
            switch (random.nextInt(8)) {
                case 0, 1, 2 -> {
                    List<String> some = new ArrayList<>();
                    int first = random.nextInt(20 * step);
                    for (int i = 0; i < 1 + random.nextInt(60); i++) {
                        some.add(pod(first + i));
                    }
                    store(shard, some);
                    held.addAll(some);
                }
                case 3 -> {
                    shard.flush();
                    scheduler.runAll();
                }
                case 4 -> {
                    engine.drop(shard.spec().id());
                    model.remove(shard.spec().id());
                }
                case 5 -> {
                    millis += random.nextInt(3) * 3_600_000L;
                    engine.sweepSeries(DATABASE);
                }
                case 6 -> {
                    scheduler.forget();
                    disk.crash();
                    engine = open(disk, heapBytesMax);
                }
                default -> {
                    engine.close();
                    engine = open(disk, heapBytesMax);
                    engine.sweepSeries(DATABASE); // while all shards rest
                    millis += random.nextInt(2) * 3_600_000L;
                    engine.sweepSeries(DATABASE);
                }
            }
            for (Map.Entry<ShardId, Set<String>> each : model.entrySet()) {
                Shard of = engine.shard(each.getKey()).orElseThrow();
                assertThat(read(of, new SeriesPredicate.Every()))
                        .hasSameElementsAs(each.getValue());
                assertThat(read(of, new SeriesPredicate.TagIs("host", "h3")))
                        .containsExactlyInAnyOrderElementsOf(
                                each.getValue().stream()
                                        .filter(key -> key.contains("=h3,"))
                                        .toList());
            }
        }
        engine.sweepSeries(DATABASE);
        Set<String> all = new HashSet<>();
        model.values().forEach(all::addAll);
        assertThat(engine.seriesCounts()).containsEntry(DATABASE, all.size());
    }

    @Test
    void seriesLeaveTheFilesThoughOthersGoEveryFewMinutes() throws IOException {
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        LocalEngine engine = open(disk, 0);
        store(engine.openOrCreate(TestEngine.spec(1)), List.of(pod(0)));

        for (int shard = 2; shard < 8; shard++) {
            Shard goes = engine.openOrCreate(TestEngine.spec(shard));
            int pods = shard == 2 ? 5_000 : 1;
            int first = 10_000 * shard;
            store(
                    goes,
                    IntStream.range(first, first + pods).mapToObj(SeriesSweepTest::pod).toList());
            engine.drop(goes.spec().id());
            engine.sweepSeriesIfDue();
            millis += 300_000;
        }

        assertThat(seriesBytes(disk)).isLessThan(5_000);
    }

    private static long seriesBytes(SimulatedDirectory disk) {
        return disk.files().stream()
                .filter(path -> path.startsWith("series/" + DATABASE))
                .mapToLong(disk::sizeOf)
                .sum();
    }
}
