package io.annealdb.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.storage.shard.LocalShard;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.HookedDirectory;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class CacheReliefTest {
    private static final long AMPLE = 1L << 30;

    /** A row of each series. */
    static Rows round(int round, int series, int fields, String tagPrefix) {
        Shape shape =
                new Shape(
                        IntStream.range(1_000, 1_000 + fields)
                                .mapToObj(field -> new Shape.Column("f" + field, FieldType.INTEGER))
                                .toList());
        Rows.Builder rows = Rows.builder();
        int shapeIndex = rows.shape(shape);
        int stamp = rows.stamp(new Stamp(Stamp.hlcOf(1_000, round), 1, 1));
        for (int host = 0; host < series; host++) {
            SeriesKey key = SeriesKey.of("m", Map.of("host", tagPrefix + host));
            rows.row(rows.series(key), TestEngine.GRID.range().start() + round, shapeIndex, stamp);
            for (int field = 0; field < fields; field++) {
                rows.value(1);
            }
        }
        return rows.build();
    }

    /** How many rows of each series are written until there is a file. */
    private static int roundsUntilFlush(long bytesMax, int series, int fields) throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().cacheBytesMax(bytesMax).build());
        int rounds = 0;
        while (fixture.blockFiles().isEmpty()) {
            fixture.shard.store(round(rounds++, series, fields, "h"));
            fixture.scheduler.runAll();
        }
        fixture.engine.close();
        return rounds;
    }

    @Test
    void aBacklogIsFlushedHoweverMuchRoomThereIs() throws IOException {
        int roundBytes = 100 * 1_000 * Long.BYTES;

        assertThat(roundsUntilFlush(AMPLE, 100, 1_000) * roundBytes).isBetween(40 << 20, 70 << 20);
    }

    @Test
    @Timeout(30)
    void aWriterWaitsForTheFlushThatItHasOutrun() throws Exception {
        Fixture fixture = new Fixture(1, new TestOptions().cacheBytesMax(AMPLE).build());
        AtomicInteger rounds = new AtomicInteger();
        FutureTask<Void> writes =
                new FutureTask<>(() -> {
                    while (rounds.get() < 150) {
                        fixture.shard.store(round(rounds.getAndIncrement(), 100, 1_000, "h"));
                    }
                    return null;
                });
        Thread writer = new Thread(writes);
        AtomicInteger roundsMeanwhile = new AtomicInteger();
        HookedDirectory.Hook outrun =
                () -> {
                    writer.start();
                    while (writer.isAlive() && writer.getState() != Thread.State.WAITING) {
                        Thread.onSpinWait();
                    }
                    roundsMeanwhile.set(rounds.get());
                };
        fixture.reopenOn(HookedDirectory.onBlockFile(fixture.disk, outrun));
        while (rounds.get() < 70) {
            fixture.shard.store(round(rounds.getAndIncrement(), 100, 1_000, "h"));
        }

        fixture.scheduler.runAll();
        writes.get();

        assertThat(roundsMeanwhile.get()).isBetween(100, 140);
        fixture.engine.close();
    }

    private static int segmentsAfterManyRounds(String tagPrefix) throws IOException {
        Fixture fixture =
                new Fixture(
                        1, new TestOptions().cacheBytesMax(AMPLE).logSegmentBytes(10_000).build());
        fixture.shard.store(round(0, 400, 1, tagPrefix));
        for (int round = 1; round <= 300; round++) {
            fixture.shard.store(round(round, 1, 1, "x"));
        }
        int segments = fixture.segments().size();
        fixture.crash();
        assertThat(fixture.shard.rowCount()).isEqualTo(700);
        fixture.engine.close();
        return segments;
    }

    @Test
    void aSegmentOfTheLogGrowsWithTheKeysOfItsSeries() throws IOException {
        assertThat(segmentsAfterManyRounds("h")).isGreaterThan(1);
        assertThat(segmentsAfterManyRounds("h".repeat(60_000))).isEqualTo(1);
    }

    @Test
    void manySeriesKeepSomeRowsEachAsFarAsTheLimitHasRoom() throws IOException {
        int crowded = roundsUntilFlush(200_000, 1_000, 1);
        int roomy = roundsUntilFlush(1_000_000, 1_000, 1);

        assertThat(crowded).isEqualTo(1);
        assertThat(roomy).isGreaterThan(8);
    }

    @Test
    @Tag("long")
    void aBacklogIsNotFlushedAfterALargerCacheThatHasNone() throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().cacheBytesMax(AMPLE).build());
        for (int round = 0; round < 2; round++) {
            fixture.shard.flush();
            for (String part : List.of("a", "b")) {
                fixture.shard.store(round(round, 8_000, 1, part.repeat(4_000)));
            }
        }
        fixture.scheduler.runAll();
        LocalShard old = TestEngine.opened(fixture.shard);
        LocalShard next = TestEngine.opened(fixture.engine.openOrCreate(TestEngine.spec(99)));
        for (int round = 0; round < 63; round++) {
            next.store(round(round, 100, 1_000, "h"));
        }
        assertThat(old.cacheSize().weight()).isGreaterThan(next.cacheSize().weight());

        fixture.scheduler.runAll();

        assertThat(next.hasUnflushedRows()).isFalse();
        assertThat(old.hasUnflushedRows()).isTrue();
        fixture.engine.close();
    }

    @Test
    void aWriterFlushesOnlyUntilTheCachesAreWithinTheirLimit() throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().cacheBytesMax(4_000_000).build());
        for (int id = 100;
                fixture.disk.files().stream().noneMatch(f -> f.endsWith(".block"));
                id++) {
            fixture.engine.openOrCreate(TestEngine.spec(id)).store(round(0, 20, 200, "h"));
        }
        assertThat(fixture.disk.files()).filteredOn(f -> f.endsWith(".block")).hasSizeLessThan(4);

        fixture.scheduler.runAll();
        assertThat(fixture.disk.files())
                .filteredOn(f -> f.endsWith(".block"))
                .hasSizeGreaterThan(8);
        fixture.engine.close();
    }
}
