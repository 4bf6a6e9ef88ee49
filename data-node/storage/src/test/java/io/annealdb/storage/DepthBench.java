package io.annealdb.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import io.annealdb.points.Delete;
import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Shape;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.points.TimeRange;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.HashKey;
import io.annealdb.storage.disk.FileDirectory;
import io.annealdb.storage.engine.LocalEngine;
import io.annealdb.storage.testing.HookedDirectory;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One shard as agents fill it: a write of each agent every 10 s, each under its own stamp. Prints
 * what 17 hours cost, and ten times as much. The engine has the bounds of a node with 256 MB of
 * heap. To run it:
 *
 * <pre>
 *   mvn -q -Pbench verify -pl data-node/storage -am -Dtest=DepthBench
 * </pre>
 */
class DepthBench {
    private static final int AGENTS = 100;
    private static final int MEASUREMENTS = 10;
    private static final int TICKS_A_WEEK = 60_480;
    private static final int TICKS_A_BATCH = 12;
    private static final long TICK = 10_000_000_000L;
    private static final Shape SHAPE =
            new Shape(
                    Stream.of("a", "b", "c", "d")
                            .map(name -> new Shape.Column(name, FieldType.INTEGER))
                            .toList());
    private static final ShardSpec SPEC =
            new ShardSpec(
                    new ShardId(1),
                    "db",
                    "autogen",
                    new GridGeometry(new TimeRange(0, TICKS_A_WEEK * TICK), new HashKey(1, 2)));
    private static final EngineOptions OPTIONS =
            new TestOptions()
                    .cacheBytesMax(64 << 20)
                    .mergeBytesMax(32 << 20)
                    .logSegmentBytes(16 << 20)
                    .seriesMap(16 << 20, 200_000)
                    .build();

    private final StepScheduler scheduler = new StepScheduler();
    private final SplittableRandom random = new SplittableRandom(1);
    private final List<SeriesKey> keys =
            IntStream.range(0, AGENTS * MEASUREMENTS)
                    .mapToObj(series ->
                            SeriesKey.ofCanonical(
                                    "m"
                                            + series % MEASUREMENTS
                                            + ",host=h"
                                            + series / MEASUREMENTS))
                    .toList();
    private long millis;
    private Shard shard;

    @ParameterizedTest
    @ValueSource(ints = {TICKS_A_WEEK / 10, TICKS_A_WEEK})
    @Tag("campaign")
    void measure(int ticks, @TempDir Path folder) throws IOException {
        System.out.printf("%n%,d values%n", (long) ticks * keys.size() * SHAPE.size());
        try (LocalEngine engine = TestEngine.open(new FileDirectory(folder), OPTIONS, scheduler)) {
            shard = engine.openOrCreate(SPEC);
            step("load, with flushes and merges", () -> load(ticks));
            write(100 * TICK + 1, (ticks - 100) * TICK + 1);
            shard.flush();
        }
        scheduler.forget();
        try (LocalEngine engine = TestEngine.open(new FileDirectory(folder), OPTIONS, scheduler)) {
            shard = engine.openOrCreate(SPEC);
            step("first root, with two late points of each series", shard::root);
            SeriesPredicate host = new SeriesPredicate.TagIs("host", "h7");
            step("all rows of one host", () -> scan(host));
            shard.store(new Delete(nextStamp(), host, 0, Long.MAX_VALUE));
            step("root after that host is deleted", shard::root);
            step("purge", shard::compactFully);
        }
    }

    private void load(int ticks) throws IOException {
        for (int tick = 0; tick < ticks; tick += TICKS_A_BATCH) {
            write(LongStream.range(tick, tick + TICKS_A_BATCH).map(each -> each * TICK).toArray());
            scheduler.runAll();
        }
        shard.flush();
    }

    private Stamp nextStamp() {
        millis += 1 + random.nextInt(200);
        return new Stamp(Stamp.hlcOf(millis, 0), 1 + random.nextInt(3), 1);
    }

    private void write(long... times) throws IOException {
        Rows.Builder rows = Rows.builder();
        int shape = rows.shape(SHAPE);
        for (long time : times) {
            for (List<SeriesKey> ofAgent : Lists.partition(keys, MEASUREMENTS)) {
                int stamp = rows.stamp(nextStamp());
                for (SeriesKey key : ofAgent) {
                    rows.row(rows.series(key), time, shape, stamp);
                    for (int field = 0; field < SHAPE.size(); field++) {
                        rows.value(random.nextInt(100));
                    }
                }
            }
        }
        shard.store(rows.build());
    }

    private void scan(SeriesPredicate series) throws IOException {
        try (ShardView view = shard.view()) {
            assertThat(
                            Iterators.size(
                                    view.scan(
                                            new ShardView.Scan(
                                                    series,
                                                    List.of("a"),
                                                    0,
                                                    Long.MAX_VALUE,
                                                    true))))
                    .isPositive();
        }
    }

    private void step(String name, HookedDirectory.Hook work) throws IOException {
        long blocks = shard.blocksRead();
        long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        work.run();
        nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - nanos;
        System.out.printf(
                "%-50s %7.2f CPU-s %,9d blocks read%n",
                name, nanos / 1e9, shard.blocksRead() - blocks);
    }
}
