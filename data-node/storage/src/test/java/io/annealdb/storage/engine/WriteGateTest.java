package io.annealdb.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.RewritePace;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.StorageLimits;
import io.annealdb.storage.WritesRefusedException;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.shard.LocalShard;
import io.annealdb.storage.testing.HookedDirectory;
import io.annealdb.storage.testing.ModelShard;
import io.annealdb.storage.testing.RandomRows;
import io.annealdb.storage.testing.ShardReads;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Writes are refused before memory or disk runs out, nothing is lost, and they go on. */
class WriteGateTest {
    private static final long RESERVE = 100_000;

    private final Random random = new Random(1);
    private final SimulatedDirectory disk = new SimulatedDirectory(random);
    private final StepScheduler scheduler = new StepScheduler();
    private final RandomRows rows = new RandomRows(random);
    private final ModelShard model = new ModelShard(TestEngine.GRID);
    private final MetricRegistry metrics = new MetricRegistry();
    private long millis = 1_000_000;
    private LocalEngine engine;
    private Shard shard;

    private void open(Directory on, EngineOptions options) throws IOException {
        engine =
                LocalEngine.open(
                        options, on, () -> Instant.ofEpochMilli(millis), scheduler, metrics);
        shard = engine.openOrCreate(TestEngine.SPEC);
    }

    private static TestOptions keepingFree(long bytes) {
        return new TestOptions().limits(new StorageLimits(0, 0, 0, bytes));
    }

    private void store(int count) throws IOException {
        Rows batch = rows.mixed(count);
        shard.store(batch);
        model.store(batch);
    }

    private void assertHolds() throws IOException {
        ShardReads.assertHolds(shard, model, RandomRows.FIELDS);
    }

    private Rows fresh() {
        Stamp stamp = rows.nextStamp();
        return rows.scattered(5, stamp, false);
    }

    @Test
    void aNodeIsReadOnlyBeforeItsDiskIsFullAndWritesGoOnWhenThereIsRoom() throws IOException {
        open(disk, keepingFree(RESERVE).build());
        store(100);
        disk.fillUpAfter(RESERVE - 1);
        millis += 1_000;
        assertThat(metrics.getGauges().get("storage.read-only").getValue()).isEqualTo(1);
        assertThatThrownBy(() -> shard.store(rows.mixed(5)))
                .isInstanceOf(WritesRefusedException.class)
                .hasMessageContaining("read-only")
                .hasMessageContaining("min-free-disk-space");
        assertThatThrownBy(() -> shard.writeFresh(fresh()))
                .isInstanceOf(WritesRefusedException.class);
        assertThatThrownBy(() -> shard.storeLate(fresh()))
                .isInstanceOf(WritesRefusedException.class);
        assertThat(engine.writeRefusal()).hasValueSatisfying(why -> why.contains("read-only"));
        Delete delete = rows.delete(rows.nextStamp());
        shard.store(delete);
        model.store(delete);
        shard.flush();
        assertHolds();

        disk.fillUpAfter(RESERVE + 10);
        millis += 1_000;
        assertThat(engine.writeRefusal()).isPresent(); // so that it does not flap
        disk.fillUpAfter(2 * RESERVE);
        millis += 1_000;
        assertThat(engine.writeRefusal()).isEmpty();
        store(5);
        assertHolds();
        assertThat(shard.health()).isEqualTo(ShardHealth.WHOLE);
    }

    /** So no write ever meets a full disk, and a restart finds all that was acknowledged. */
    @Test
    void whatIsWrittenUntilTheDiskIsLowIsThereAfterACrash() throws IOException {
        open(disk, keepingFree(RESERVE).cacheBytesMax(20_000).build());
        disk.fillUpAfter(6 * RESERVE);
        boolean refused = false;
        while (!refused) {
            try {
                store(20);
                millis += 50;
                scheduler.runAll();
            } catch (WritesRefusedException e) {
                refused = true;
            }
        }
        assertThat(disk.isFull()).isFalse();
        scheduler.forget();
        disk.crash();
        open(disk, keepingFree(RESERVE).cacheBytesMax(20_000).build());
        assertHolds();
        assertThat(shard.health()).isEqualTo(ShardHealth.WHOLE);
    }

    @Test
    void noCompactionTakesTheRoomThatMustStayFree() throws IOException {
        open(disk, keepingFree(RESERVE).compactAtFiles(2).build());
        store(100);
        shard.flush();
        store(100);
        shard.flush();
        scheduler.forget();
        disk.fillUpAfter(RESERVE + 10);
        assertThatThrownBy(TestEngine.opened(shard)::compact).hasMessageContaining("min-free-disk");
        assertThatThrownBy(shard::compactFully).hasMessageContaining("min-free-disk");
        assertHolds();
        disk.fillUpAfter(Long.MAX_VALUE);
        TestEngine.opened(shard).compact();
        assertHolds();
    }

    @Test
    void aMergeEndsWhenOthersTakeTheRoomThatItBeganWith() throws IOException {
        boolean[] taken = {false};
        open(
                HookedDirectory.onEachBlockFile(
                        disk, () -> disk.fillUpAfter(taken[0] ? RESERVE - 1 : Long.MAX_VALUE)),
                keepingFree(RESERVE).compactAtFiles(2).build());
        for (int file = 0; file < 2; file++) {
            Rows.Builder batch = Rows.builder();
            for (int series = 0; series < 2_000; series++) {
                batch.add(
                        SeriesKey.ofCanonical("m,n=" + series),
                        file,
                        rows.nextStamp(),
                        Map.of("a", new FieldValue.FloatValue(random.nextDouble())));
            }
            shard.store(batch.build());
            shard.flush();
        }
        scheduler.forget();
        taken[0] = true;

        assertThatThrownBy(TestEngine.opened(shard)::compact).hasMessageContaining("min-free-disk");

        assertThat(disk.files()).noneMatch(path -> path.endsWith(".tmp"));
        assertThat(shard.root().content().values()).isEqualTo(4_000);
    }

    @Test
    void aCacheThatCannotBeFlushedIsRefusedAtItsLimitAndKeepsWhatItTook() throws IOException {
        boolean[] broken = {true};
        Directory failing =
                HookedDirectory.onEachBlockFile(
                        disk,
                        () -> {
                            if (broken[0]) {
                                throw new IOException("the disk refuses");
                            }
                        });
        open(failing, new TestOptions().cacheBytesMax(20_000).build());
        WritesRefusedException refused = null;
        for (int i = 0; i < 1_000 && refused == null; i++) {
            try {
                store(10);
            } catch (WritesRefusedException e) {
                refused = e;
            }
        }
        assertThat(refused)
                .hasMessageStartingWith("cache-max-memory-size exceeded: (")
                .hasMessageContaining("/20000)");
        assertThat(TestEngine.opened(shard).cacheSize().heap()).isLessThan(40_000);
        assertThat(engine.writeRefusal()).isPresent();
        assertHolds();
        broken[0] = false;
        millis += 1_000;
        store(10);
        assertHolds();
    }

    @Test
    @Tag("long")
    void aWriterIsNotRefusedBecauseOthersFillTheCacheDuringItsFlush() throws Exception {
        open(disk, new TestOptions().cacheBytesMax(5_000).build());
        List<Callable<Void>> writers = new ArrayList<>();
        for (int writer = 0; writer < 16; writer++) {
            List<Rows> batches = Stream.generate(() -> rows.mixed(60)).limit(30).toList();
            batches.forEach(model::store);
            writers.add(() -> {
                for (Rows batch : batches) {
                    shard.store(batch);
                }
                return null;
            });
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Void> writer : threads.invokeAll(writers)) {
                writer.get();
            }
        } finally {
            threads.shutdown();
        }
        assertHolds();
    }

    @Test
    void oneShardThatCannotBeFlushedKeepsNoOtherFromIt() throws IOException {
        boolean[] refused = {false};
        Directory failing =
                HookedDirectory.onBlockFile(
                        disk,
                        () -> {
                            refused[0] = true;
                            throw new IllegalStateException("the largest cannot be written");
                        });
        open(failing, new TestOptions().cacheBytesMax(60_000).build());
        LocalShard other = TestEngine.opened(engine.openOrCreate(TestEngine.spec(8)));
        other.store(rows.mixed(5));
        while (!refused[0]) {
            store(20);
        }
        assertThat(other.hasUnflushedRows()).isFalse();
        assertHolds();
    }

    @Test
    void aWriterThatWaitedForAFlushWritesNoFileOfItsOwn() throws Exception {
        Thread other = new Thread(() -> storeAnyhow(rows.mixed(1)));
        Directory hooked =
                HookedDirectory.onBlockFile(
                        disk,
                        () -> {
                            other.start();
                            while (other.getState() != Thread.State.WAITING) {
                                Thread.onSpinWait();
                            }
                        });
        open(hooked, new TestOptions().cacheBytesMax(20_000).build());
        while (other.getState() == Thread.State.NEW) {
            store(20);
        }
        other.join();
        assertThat(disk.files()).filteredOn(path -> path.endsWith(".block")).hasSize(1);
    }

    private void storeAnyhow(Rows batch) {
        try {
            shard.store(batch);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aClockThatIsSetBackStopsNothing() throws IOException {
        open(disk, keepingFree(RESERVE).build());
        disk.fillUpAfter(RESERVE - 1);
        assertThat(engine.writeRefusal()).isPresent();
        disk.fillUpAfter(Long.MAX_VALUE);
        millis -= 900_000;
        assertThat(engine.writeRefusal()).isEmpty();

        long[] now = {5_000_000};
        long[] waited = {0};
        CompactionRate rate =
                new CompactionRate(
                        1_000, () -> Instant.ofEpochMilli(now[0]), pause -> waited[0] += pause);
        RewritePace pace = rate.pace(RewritePace.FREE);
        pace.after(1, 1_500);
        now[0] -= 3_600_000;
        pace.after(1, 500);
        assertThat(waited[0]).isLessThan(5_000);
    }

    @Test
    void compactionsTogetherWriteNoFasterThanTheirRate() throws IOException {
        long[] now = {5_000};
        CompactionRate rate =
                new CompactionRate(
                        1_000, () -> Instant.ofEpochMilli(now[0]), pause -> now[0] += pause);
        RewritePace one = rate.pace(RewritePace.FREE);
        RewritePace other = rate.pace(RewritePace.FREE);
        for (int i = 0; i < 50; i++) {
            one.after(1, 100);
            other.after(1, 100);
        }
        // 10,000 bytes at 1,000 a second, of which a second's worth may come at once
        assertThat(now[0] - 5_000).isBetween(8_900L, 9_100L);
        RewritePace closed =
                rate.pace((values, bytes) -> {
                    if (values == 0) {
                        throw new IOException("closed");
                    }
                });
        long before = now[0];
        assertThatThrownBy(() -> closed.after(1, 1 << 20)).hasMessage("closed");
        assertThat(now[0] - before).isLessThanOrEqualTo(100);
    }
}
