package io.annealdb.data.repair;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.testing.StepScheduler;
import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.points.TimeRange;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.HashKey;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.engine.LocalEngine;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SummingQueueTest {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final StepScheduler time = new StepScheduler(Instant.EPOCH);
    private final List<Shard> shards = new ArrayList<>();
    private LocalEngine engine;

    @BeforeEach
    void open() throws IOException {
        engine =
                LocalEngine.open(
                        EngineOptions.small(),
                        new SimulatedDirectory(new Random(1)),
                        time,
                        time,
                        new MetricRegistry());
        for (int id = 1; id <= 3; id++) {
            GridGeometry grid = new GridGeometry(new TimeRange(0, 1_000 * id), new HashKey(1, 2));
            Shard shard =
                    engine.openOrCreate(new ShardSpec(new ShardId(id), "db", "autogen", grid));
            write(shard, 1);
            shard.flush();
            shards.add(shard);
        }
    }

    @AfterEach
    void close() throws IOException {
        engine.close();
    }

    private static void write(Shard shard, long time) throws IOException {
        shard.store(
                Rows.builder()
                        .add(
                                SeriesKey.ofCanonical("m"),
                                time,
                                new Stamp(time, 1, 1),
                                Map.of("v", new FieldValue.FloatValue(1)))
                        .build());
    }

    @Test
    void copiesAreLeftOutUntilTheyAreSummedOneByOneNewestFirst() throws IOException {
        SummingQueue queue = new SummingQueue(tasks::add, time, 0, Duration.ZERO);
        assertThat(queue.unfinished(shards, false)).hasSize(3);
        tasks.remove().run();
        write(shards.get(2), 2);
        assertThat(queue.unfinished(shards, false)).containsOnly(new ShardId(1), new ShardId(2));
        assertThat(tasks).hasSize(1);
        tasks.remove().run();
        tasks.remove().run();
        assertThat(queue.unfinished(shards, false)).isEmpty();

        shards.get(0).store(new Delete(new Stamp(9, 1, 1), new SeriesPredicate.Every(), 0, 9));
        assertThat(queue.unfinished(shards, false)).containsOnly(new ShardId(1));
    }

    @Test
    void anUrgentCopyGoesNext() {
        SummingQueue queue = new SummingQueue(tasks::add, time, 0, Duration.ZERO);
        queue.unfinished(shards, false);
        assertThat(queue.unfinished(shards.subList(0, 1), true)).hasSize(1);

        tasks.remove().run();
        tasks.remove().run();

        assertThat(queue.unfinished(shards, false)).containsOnly(new ShardId(2));
    }

    @Test
    void whatIsSummedInTimeIsAnswered() {
        SummingQueue queue =
                new SummingQueue(ForkJoinPool.commonPool(), time, 0, SummingQueue.WAIT_MAX);
        assertThat(queue.unfinished(shards, false)).isEmpty();
        assertThat(shards).allMatch(Shard::isSummed);
    }

    @Test
    void smallCopiesAreNeverLeftOut() {
        assertThat(
                        new SummingQueue(tasks::add, time, SummingQueue.LARGE_BYTES, Duration.ZERO)
                                .unfinished(shards, false))
                .isEmpty();
        assertThat(tasks).isEmpty();
    }
}
