package io.annealdb.storage.engine;

import static io.annealdb.storage.engine.CacheReliefTest.round;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.storage.HeapShortException;
import io.annealdb.storage.Shard;
import io.annealdb.storage.WritesRefusedException;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An engine whose heap is nearly full takes less of it, then no rows, and goes on by itself. */
class HeapShortageTest {
    private final StepScheduler scheduler = new StepScheduler();
    private final MetricRegistry metrics = new MetricRegistry();
    private long millis = 1_000_000;
    private final LocalEngine engine =
            LocalEngine.open(
                    new TestOptions().cacheBytesMax(1_000_000).mergeBytesMax(20_000).build(),
                    new SimulatedDirectory(new Random(1)),
                    () -> Instant.ofEpochMilli(millis),
                    scheduler,
                    metrics);
    private final Shard shard = engine.openOrCreate(TestEngine.SPEC);
    private int rounds;
    private double live = 0.9;

    HeapShortageTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        engine.close();
    }

    private void store(int series) throws IOException {
        shard.store(round(rounds++, series, 1, "h"));
    }

    private long gauge(String name) {
        return ((Number) metrics.getGauges().get(name).getValue()).longValue();
    }

    private void notifyTwice() {
        engine.heapIsNearlyFull(() -> live);
        engine.heapIsNearlyFull(() -> live);
        scheduler.runAll();
    }

    private long largestCache() throws IOException {
        long largest = 0;
        for (int i = 0; i < 200; i++) {
            store(200);
            largest = Math.max(largest, gauge("storage.cache.bytes"));
        }
        return largest;
    }

    @Test
    void cachesAreSmallerForAMinute() throws IOException {
        engine.heapIsNearlyFull(() -> live);
        assertThat(largestCache()).isLessThanOrEqualTo(250_000);
        assertThat(engine.warning())
                .hasValueSatisfying(text -> assertThat(text).contains("ANNEAL_HEAP"));
        assertThat(gauge("storage.heap.shortage")).isEqualTo(1);
        millis += 60_000;
        assertThat(largestCache()).isGreaterThan(500_000);
        assertThat(engine.warning()).isEmpty();
    }

    @Test
    void rowsAreTakenIfGivingBackMakesRoom() throws IOException {
        store(100);
        live = 0.62;
        notifyTwice();
        assertThat(gauge("storage.cache.bytes")).isLessThan(1_000);
        assertThat(engine.writeRefusal()).isEmpty();
        store(100);
    }

    @Test
    void aWriterThatRefillsTheCacheDoesNotMakeTheHeapFull() throws Exception {
        List<FutureTask<Void>> writes = new ArrayList<>();
        DoubleSupplier whileWritten =
                () -> {
                    writes.add(storeUntilDoneOrBlocked());
                    return gauge("storage.cache.bytes") > 1_000 ? 0.75 : 0.5;
                };
        engine.heapIsNearlyFull(whileWritten);
        engine.heapIsNearlyFull(whileWritten);
        scheduler.runAll();
        for (FutureTask<Void> write : writes) {
            write.get();
        }
        assertThat(engine.writeRefusal()).isEmpty();
        assertThat(shard.rowCount()).isEqualTo(200);
    }

    private FutureTask<Void> storeUntilDoneOrBlocked() {
        FutureTask<Void> write =
                new FutureTask<>(() -> {
                    store(100);
                    return null;
                });
        Thread writer = new Thread(write);
        writer.start();
        while (!write.isDone() && writer.getState() != Thread.State.TIMED_WAITING) {
            Thread.yield();
        }
        return write;
    }

    @Test
    void rowsAreRefusedUntilThereIsRoom() throws IOException {
        store(100);
        notifyTwice();
        assertThatThrownBy(() -> store(100))
                .isInstanceOf(WritesRefusedException.class)
                .hasMessageContaining("90 % of its heap");
        assertThat(gauge("storage.heap.shortage")).isEqualTo(2);
        millis += 600_000;
        live = 0.62;
        scheduler.runDelayed();
        assertThat(engine.writeRefusal()).isPresent();
        live = 0.5;
        scheduler.runDelayed();
        assertThat(engine.writeRefusal()).isEmpty();
        store(100);
        assertThat(shard.rowCount()).isEqualTo(200);
    }

    @Test
    void aLargeMergeWaitsForTheEndOfTheShortage() throws IOException {
        for (int file = 0; file < 2; file++) {
            store(300);
            shard.flush();
        }
        engine.heapIsNearlyFull(() -> live);
        assertThatThrownBy(shard::compactFully).isInstanceOf(HeapShortException.class);
        millis += 60_000;
        shard.compactFully();
        assertThat(metrics.counter("storage.compactions").getCount()).isEqualTo(1);
        assertThat(shard.rowCount()).isEqualTo(600);
    }

    @Test
    void smallFilesAreMergedWhileThereIsNoRoomForAll() throws IOException {
        for (int file = 0; file < 8; file++) {
            shard.store(round(file, 30, 1, "h" + file));
            shard.flush();
        }
        engine.heapIsNearlyFull(() -> live);

        scheduler.runAll();

        assertThat(metrics.counter("storage.compactions").getCount()).isPositive();
        assertThat(shard.rowCount()).isEqualTo(240);
    }
}
