package io.annealdb.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.points.TimeRange;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.HashKey;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.shard.LocalShard;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class IdleFlushTest {
    private static final Duration PAUSE = Duration.ofMinutes(10);

    /** No codec makes it short. */
    private static final String LONG =
            new Random(2)
                    .ints(40_000, 'A', 'z')
                    .collect(
                            StringBuilder::new,
                            StringBuilder::appendCodePoint,
                            StringBuilder::append)
                    .toString();

    @Test
    void muchIsFlushedAfterAShortPauseAndLittleAfterALongOne() throws Exception {
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        try (LocalEngine engine =
                TestEngine.open(
                        disk,
                        new TestOptions().cacheBytesMax(64L << 20).build(),
                        new StepScheduler())) {
            LocalShard much = written(engine, 1, "x".repeat((int) IdleFlush.FILE_BYTES_MIN));
            LocalShard little = written(engine, 2, "x");
            lookAfter(IdleFlush.SHORT_PAUSE.minusMillis(1), much, little);
            assertThat(much.hasUnflushedRows()).isTrue();
            lookAfter(IdleFlush.SHORT_PAUSE, much, little);
            assertThat(much.hasUnflushedRows()).isFalse();
            assertThat(little.hasUnflushedRows()).isTrue();
            lookAfter(PAUSE, much, little);
            assertThat(little.hasUnflushedRows()).isFalse();
        }
    }

    @Test
    void aShardWhoseTimeIsOverIsFlushedWithLess() throws Exception {
        Fixture fixture = new Fixture(1, new TestOptions().cacheBytesMax(64L << 20).build());
        String text = "x".repeat((int) IdleFlush.PAST_FILE_BYTES_MIN + 1_000);
        LocalShard past = written(fixture.engine, 1, text);
        GridGeometry all = new GridGeometry(new TimeRange(0, Long.MAX_VALUE), new HashKey(11, 13));
        LocalShard current =
                written(fixture.engine, new ShardSpec(new ShardId(2), "nab", "autogen", all), text);

        lookAfter(IdleFlush.SHORT_PAUSE, past, current);

        assertThat(past.hasUnflushedRows()).isFalse();
        assertThat(current.hasUnflushedRows()).isTrue();
        fixture.engine.close();
    }

    @Test
    void replayedRowsAreNotFlushedWhileTheNodeStarts() throws Exception {
        Fixture fixture = new Fixture(1);
        fixture.store(10);
        fixture.crash();
        LocalShard shard = TestEngine.opened(fixture.shard);
        Instant start = Instant.EPOCH.plus(Duration.ofDays(1));

        lookAfter(start, Duration.ofSeconds(4), shard);
        assertThat(shard.hasUnflushedRows()).isTrue();

        lookAfter(start, IdleFlush.SHORT_PAUSE, shard);
        assertThat(shard.hasUnflushedRows()).isFalse();
    }

    @Test
    void aRootThatWasKnownNeedsNoOpeningAfterTheFlush() throws Exception {
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        try (LocalEngine engine =
                TestEngine.open(disk, EngineOptions.small(), new StepScheduler())) {
            LocalShard shard = written(engine, 1, "x");
            ShardRoot root = shard.root();
            lookAfter(PAUSE, shard);
            HeldShard held = (HeldShard) engine.shard(shard.spec().id()).orElseThrow();
            assertThat(held.rest()).isTrue();
            long reads = disk.reads();

            assertThat(held.root()).isEqualTo(root);
            assertThat(disk.reads()).isEqualTo(reads);
        }
    }

    @Test
    void aShardThatGetsLittleAndNeverPausesDoesNotKeepTheWholeJournal() throws Exception {
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        EngineOptions options =
                new TestOptions().manyShards(1_000, 10).logSegmentBytes(1_000).build();
        try (LocalEngine engine = TestEngine.open(disk, options, new StepScheduler())) {
            for (int round = 0; round < 60; round++) {
                LocalShard quiet = written(engine, 1, "x");
                written(engine, 2, LONG.substring(0, 600)).flush();
                lookAfter(Duration.ZERO, quiet);
            }

            assertThat(disk.list("journal")).hasSizeLessThan(8);
        }
    }

    @Test
    void aWriterOfManySeriesThatPausesBetweenRoundsGetsNoFileForEach() throws Exception {
        Fixture fixture = new Fixture(1, new TestOptions().cacheBytesMax(64L << 20).build());
        LocalShard shard = TestEngine.opened(fixture.shard);
        shard.store(CacheReliefTest.round(0, 9_000, 1, "x".repeat(1_000)));
        shard.flush();
        shard.store(CacheReliefTest.round(1, 9_000, 1, "x".repeat(1_000)));

        lookAfter(IdleFlush.SHORT_PAUSE, shard);

        assertThat(shard.cacheSize().heap()).isGreaterThan(IdleFlush.FILE_BYTES_MIN);
        assertThat(shard.hasUnflushedRows()).isTrue();
        fixture.engine.close();
    }

    @Test
    void aShardThatNeverPausesIsFlushedOnceItsRowsAreReadAgainAndAgain() throws Exception {
        Fixture fixture = new Fixture(1, new TestOptions().cacheBytesMax(64L << 20).build());
        LocalShard shard = TestEngine.opened(fixture.shard);
        for (int round = 0; round < 200; round++) {
            shard.store(CacheReliefTest.round(round, 200, 1, "h"));
        }
        var all =
                new ShardView.Scan(
                        new SeriesPredicate.Every(),
                        List.of("f1000"),
                        Long.MIN_VALUE,
                        Long.MAX_VALUE,
                        true);

        int reads = 0;
        for (; reads < 20 && shard.hasUnflushedRows(); reads++) {
            try (ShardView view = shard.view()) {
                view.scan(all).forEachRemaining(run -> {});
            }
            lookAfter(Instant.EPOCH.minus(PAUSE), PAUSE, shard);
        }

        assertThat(reads).isBetween(5, 10);
        fixture.engine.close();
    }

    /** A file that is far larger than the rest stays as it is, whatever comes beside it. */
    @Test
    void filesBecomeOneWhileWritesPauseIfNoneIsFarLargerThanTheRest() throws Exception {
        StepScheduler scheduler = new StepScheduler();
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        try (LocalEngine engine = TestEngine.open(disk, EngineOptions.small(), scheduler)) {
            LocalShard shard = written(engine, 1, "x");
            shard.flush();
            written(engine, 1, "y").flush();
            lookAfter(IdleFlush.SHORT_PAUSE.minusMillis(1), shard);
            scheduler.runAll();
            assertThat(blockFiles(disk)).isEqualTo(2);
            lookAfter(IdleFlush.SHORT_PAUSE, shard);
            scheduler.runAll();
            assertThat(blockFiles(disk)).isEqualTo(1);
            written(engine, 1, LONG).flush();
            lookAfter(IdleFlush.SHORT_PAUSE, shard);
            scheduler.runAll();
            assertThat(blockFiles(disk)).isEqualTo(2);
        }
    }

    @Test
    void coldShardsBecomeOneFileOneAfterAnother() throws Exception {
        Duration cold = Duration.ofHours(4);
        Instant[] now = {Instant.EPOCH};
        StepScheduler scheduler = new StepScheduler();
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        try (LocalEngine engine = TestEngine.open(disk, EngineOptions.small(), scheduler)) {
            List<LocalShard> shards = new ArrayList<>();
            for (int id = 1; id <= 2; id++) {
                for (int file = 0; file < 3; file++) {
                    LocalShard shard = written(engine, id, file == 0 ? LONG : "x" + file);
                    shard.flush();
                    if (file == 0) {
                        shards.add(shard);
                    }
                }
            }
            IdleFlush idle =
                    new IdleFlush(
                            shards,
                            PAUSE,
                            cold,
                            id -> false,
                            () -> now[0],
                            new StorageMetrics(new MetricRegistry()));
            now[0] = Instant.EPOCH.plus(cold).minusMillis(1);
            idle.look();
            scheduler.runAll();
            assertThat(blockFiles(disk)).isEqualTo(6);
            now[0] = Instant.EPOCH.plus(cold);
            idle.look();
            scheduler.runAll();
            assertThat(blockFiles(disk)).isEqualTo(4);
            idle.look();
            scheduler.runAll();
            assertThat(blockFiles(disk)).isEqualTo(2);
        }
    }

    private static long blockFiles(SimulatedDirectory disk) {
        return disk.files().stream().filter(path -> path.endsWith(".block")).count();
    }

    /** Shards are written at the epoch, the time of {@link TestEngine}. */
    private static void lookAfter(Duration pause, LocalShard... shards) {
        lookAfter(Instant.EPOCH, pause, shards);
    }

    private static void lookAfter(Instant start, Duration pause, LocalShard... shards) {
        var now = new AtomicReference<>(start);
        var idle =
                new IdleFlush(
                        List.of(shards),
                        PAUSE,
                        Duration.ZERO,
                        id -> false,
                        now::get,
                        new StorageMetrics(new MetricRegistry()));
        now.set(start.plus(pause));
        idle.look();
    }

    private static LocalShard written(LocalEngine engine, long id, String text) throws Exception {
        return written(engine, TestEngine.spec(id), text);
    }

    private static LocalShard written(LocalEngine engine, ShardSpec spec, String text)
            throws Exception {
        LocalShard shard = TestEngine.opened(engine.openOrCreate(spec));
        Rows.Builder rows = Rows.builder();
        rows.add(
                SeriesKey.ofCanonical("log,host=a"),
                1,
                new Stamp(5, 1, 1),
                Map.of("line", new FieldValue.StringValue(text)));
        shard.writeFresh(rows.build());
        return shard;
    }
}
