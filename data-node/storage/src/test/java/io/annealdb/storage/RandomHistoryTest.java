package io.annealdb.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.Rows;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.engine.LocalEngine;
import io.annealdb.storage.inspect.FileReport;
import io.annealdb.storage.inspect.Inspector;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.testing.ModelShard;
import io.annealdb.storage.testing.RandomRows;
import io.annealdb.storage.testing.ShardReads;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever happens to a shard, it holds what the model holds. */
class RandomHistoryTest {
    static LongStream fewSeeds() {
        return LongStream.range(0, 25);
    }

    static LongStream moreSeeds() {
        return LongStream.range(25, 105);
    }

    static LongStream manySeeds() {
        return LongStream.range(1_000, 11_000);
    }

    @ParameterizedTest
    @MethodSource("fewSeeds")
    void theShardHoldsWhatTheModelHolds(long seed) throws IOException {
        new History(seed).run(40);
    }

    @ParameterizedTest
    @MethodSource("moreSeeds")
    @Tag("long")
    void theShardHoldsWhatTheModelHoldsInMoreHistories(long seed) throws IOException {
        theShardHoldsWhatTheModelHolds(seed);
    }

    @ParameterizedTest
    @MethodSource("manySeeds")
    @Tag("campaign")
    void theShardHoldsWhatTheModelHoldsForLong(long seed) throws IOException {
        new History(seed).run(300);
    }

    private static final class History {
        private final Random random;
        private final SimulatedDirectory disk;
        private final StepScheduler scheduler = new StepScheduler();
        private final RandomRows source;
        private final ModelShard model = new ModelShard(TestEngine.GRID);
        private final EngineOptions options;
        private LocalEngine engine;
        private Shard shard;
        private SettledCells settled = SettledCells.NONE;
        private long ordered;

        History(long seed) throws IOException {
            random = new Random(seed);
            disk = new SimulatedDirectory(random);
            source = new RandomRows(random);
            options =
                    new TestOptions()
                            .cacheBytesMax(random.nextBoolean() ? 20_000 : 4 << 20)
                            .logSegmentBytes(random.nextBoolean() ? 1_000 : 1 << 20)
                            .rowsPerBlock(1 + random.nextInt(40))
                            .seriesMap(
                                    random.nextBoolean() ? 100 : 1 << 16,
                                    random.nextBoolean() ? 2 : Integer.MAX_VALUE)
                            .compactAtFiles(2 + random.nextInt(4))
                            .mergeBytesMax(random.nextBoolean() ? 4_000 : 1 << 20)
                            .flushKeyBytesMax(seed % 3 == 0 ? 40 : 1 << 20)
                            .limits(new StorageLimits(0, 0, 0, 0, random.nextInt(3) * 7_000L))
                            .manyShards(random.nextInt(3) * 1_000L, 0)
                            .build();
            open();
        }

        private void open() throws IOException {
            engine = TestEngine.open(disk, options, scheduler);
            shard = engine.openOrCreate(TestEngine.SPEC);
        }

        void run(int steps) throws IOException {
            for (int i = 0; i < steps; i++) {
                step();
                if (random.nextInt(5) == 0) {
                    assertThat(shard.root()).isEqualTo(model.root(settled));
                }
                if (random.nextInt(12) == 0) {
                    ShardReads.assertHolds(shard, model, RandomRows.FIELDS);
                }
            }
            assertThat(shard.health()).as(shard.trouble()).isEqualTo(ShardHealth.WHOLE);
            ShardReads.assertHolds(shard, model, RandomRows.FIELDS);
            assertEveryFileAddsUp();
        }

        /** Checksums, and the sums of each footer over the values of its file. */
        private void assertEveryFileAddsUp() throws IOException {
            shard.flush();
            assertThat(new Inspector(disk).inspect("").files()).allMatch(FileReport::whole);
        }

        private void step() throws IOException {
            switch (random.nextInt(24)) {
                case 0, 1, 2, 3 -> writeOrdered();
                case 4, 5 -> writeSeveral();
                case 6, 7, 8 -> store(source.mixed(1 + random.nextInt(40)));
                case 9 -> delete(source.delete(source.anyStamp()));
                case 10 -> deleteFresh(source.delete(stamp()));
                case 11 -> shard.flush();
                case 12 -> TestEngine.opened(shard).compact();
                case 13 -> scheduler.runAll();
                case 16 -> settle();
                case 17 -> shard.compactFully();
                case 18 -> forgetSome();
                case 19 -> powerCutWhile(this::maintain);
                case 21 -> ((HeldShard) shard).rest();
                case 22, 23 -> refusedOnce();
                case 20 -> {
                    scheduler.forget();
                    disk.crash();
                    powerCutWhile(this::open); // rows are replayed, and the power goes again
                }
                case 14 -> {
                    scheduler.forget();
                    disk.crash();
                    open();
                }
                default -> restart();
            }
        }

        private interface Work {
            void run() throws IOException;
        }

        /** In some call of work that changes no content. */
        private void powerCutWhile(Work work) throws IOException {
            disk.crashAfter(1 + random.nextInt(25));
            try {
                work.run();
            } catch (IOException e) {
                assertThat(disk.isOff()).isTrue();
            }
            scheduler.forget();
            disk.crash();
            open();
        }

        /** One call of the disk fails, whatever it is: what was asked then goes the next time. */
        private void refusedOnce() throws IOException {
            Rows rows = source.mixed(1 + random.nextInt(20));
            Delete delete = source.delete(source.anyStamp());
            Work work =
                    switch (random.nextInt(6)) {
                        case 0, 1 -> () -> shard.store(rows);
                        case 2 -> () -> shard.store(delete);
                        case 3 -> this::read;
                        case 4 -> this::restart;
                        default -> maintenance();
                    };
            disk.refuseOnceAfter(1 + random.nextInt(40));
            try {
                work.run();
            } catch (IOException | UncheckedIOException e) {
                assertThat(disk.hasRefused()).as("%s", e).isTrue();
            }
            disk.refuseOnceAfter(Long.MAX_VALUE);
            work.run();
            shard.store(rows);
            model.store(rows);
            shard.store(delete);
            model.store(delete);
        }

        private void read() throws IOException {
            try (ShardView view = shard.view()) {
                ShardReads.versions(view);
            }
            shard.root();
        }

        private void restart() throws IOException {
            engine.close();
            scheduler.forget();
            open();
        }

        private void maintain() throws IOException {
            maintenance().run();
        }

        private Work maintenance() {
            return switch (random.nextInt(5)) {
                case 0 -> shard::flush;
                case 1 -> () -> TestEngine.opened(shard).compact();
                case 2 -> shard::compactFully;
                case 3 -> this::restart;
                default -> scheduler::runAll;
            };
        }

        private Stamp stamp() {
            return random.nextInt(4) == 0 ? source.anyStamp() : source.nextStamp();
        }

        private void writeOrdered() throws IOException {
            int steps = 1 + random.nextInt(8);
            writeFresh(source.ordered(ordered, steps, source.nextStamp()));
            ordered = (ordered + steps) % RandomRows.TIMES;
        }

        private void writeSeveral() throws IOException {
            List<FreshWrite> writes = new ArrayList<>();
            for (int left = random.nextInt(4); left >= 0; left--) {
                Rows rows = source.scattered(1 + random.nextInt(20), stamp(), false);
                writes.add(new FreshWrite(rows, random.nextInt(4) == 0));
            }
            Stamp before = shard.highestStamp();
            List<FreshOutcome> outcomes = shard.writeFresh(writes);
            for (int i = 0; i < outcomes.size(); i++) {
                Rows rows = writes.get(i).rows();
                boolean checked = !writes.get(i).retry() && rows.stampAt(0).compareTo(before) < 0;
                written(rows, checked, outcomes.get(i));
            }
        }

        private void writeFresh(Rows rows) throws IOException {
            written(rows, true, shard.writeFresh(rows));
        }

        private void written(Rows rows, boolean checked, FreshOutcome outcome) {
            if (outcome instanceof FreshOutcome.Shadowed shadowed) {
                assertThat(checked && model.shadows(rows)).isTrue();
                assertThat(shadowed.hlc()).isGreaterThanOrEqualTo(rows.stampAt(0).hlc());
                return;
            }
            var conflicts = ((FreshOutcome.Stored) outcome).refused();
            Rows taken = rows.where(row -> conflicts.stream().noneMatch(c -> c.row() == row));
            assertThat(checked && model.shadows(taken)).isFalse();
            model.store(taken);
        }

        private void store(Rows rows) throws IOException {
            shard.store(rows);
            model.store(rows);
        }

        private void delete(Delete delete) throws IOException {
            shard.store(delete);
            model.store(delete);
        }

        /** What others say at some R that no later stamp is at or below. */
        private void settle() throws IOException {
            CellSet open = random.nextBoolean() ? CellSet.NONE : someWindows();
            SettledCells others =
                    SettledCells.NONE.adopt(source.closedStamp() - random.nextInt(20), open);
            settled = settled.max(others);
            shard.settling().adopt(others);
            assertThat(shard.settling().settled()).isEqualTo(settled);
            assertThat(shard.deletes()).hasSameElementsAs(model.deletesAbove(settled));
        }

        private CellSet someWindows() {
            int from = random.nextInt(64);
            int to = from + random.nextInt(64 - from);
            return CellSet.builder().addWindows(from, to).build();
        }

        private void forgetSome() throws IOException {
            Set<ModelShard.Place> gone = new HashSet<>();
            model.visible().keySet().stream()
                    .filter(place -> random.nextInt(20) == 0)
                    .forEach(gone::add);
            Rows values = model.visibleRows(gone::contains);
            gone.forEach(model::forget);
            ShardReads.forget(shard, values);
        }

        private void deleteFresh(Delete delete) throws IOException {
            boolean above = delete.stamp().compareTo(shard.highestStamp()) > 0;
            FreshOutcome outcome = shard.deleteFresh(delete);
            assertThat(outcome instanceof FreshOutcome.Stored).isEqualTo(above);
            if (above) {
                model.store(delete);
            }
        }
    }
}
