package io.annealdb.storage.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.RowSink;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.points.TimeRange;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.SummedView;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.HookedDirectory;
import io.annealdb.storage.testing.ModelShard;
import io.annealdb.storage.testing.RandomRows;
import io.annealdb.storage.testing.ShardReads;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.Tallies;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DigestTest {
    private static final SeriesKey ONE = SeriesKey.of("cpu", Map.of("host", "h0"));

    private final ModelShard model = new ModelShard(TestEngine.GRID);
    private Random random = new Random(1);
    private RandomRows rows = new RandomRows(random);
    private boolean inOrder;
    private long time;
    private Shard shard;

    /** Run, once, while a digest reads blocks. */
    private HookedDirectory.Hook meanwhile = () -> {};

    private long blocksBefore;

    private void open() throws IOException {
        shard =
                TestEngine.open(
                                HookedDirectory.onEachRead(
                                        new SimulatedDirectory(random),
                                        path -> whileBlocksAreRead()),
                                new TestOptions().rowsPerBlock(10).compactAtFiles(3).build(),
                                new StepScheduler())
                        .openOrCreate(TestEngine.SPEC);
    }

    private void whileBlocksAreRead() {
        if (shard != null && shard.blocksRead() > blocksBefore) {
            HookedDirectory.Hook due = meanwhile;
            meanwhile = () -> {};
            try {
                due.run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private ShardRoot rootWhile(HookedDirectory.Hook work) throws IOException {
        blocksBefore = shard.blocksRead();
        meanwhile = work;
        ShardRoot root = shard.root();
        meanwhile = () -> {};
        return root;
    }

    private void store(Rows batch) throws IOException {
        shard.store(batch);
        model.store(batch);
    }

    private void delete(Delete delete) throws IOException {
        shard.store(delete);
        model.store(delete);
    }

    @Test
    void aDigestThatReadsBlocksHoldsUpNoFlush() throws IOException {
        open();
        store(rows.mixed(100));
        shard.flush();
        delete(new Delete(rows.nextStamp(), new SeriesPredicate.Every(), 0, 300));
        store(rows.mixed(100));
        ShardRoot before = model.root();
        boolean[] flushed = new boolean[1];
        ShardRoot root =
                rootWhile(() -> {
                    CompletableFuture.runAsync(this::flush).orTimeout(60, TimeUnit.SECONDS).join();
                    flushed[0] = true;
                });
        assertThat(flushed[0]).isTrue();
        assertThat(root).isEqualTo(before);
        assertThat(shard.root()).isEqualTo(before);
    }

    @Test
    void aSummedViewShowsNothingThatItsSumsMiss() throws IOException {
        open();
        store(rows.mixed(100));
        shard.flush();
        shard.root();
        delete(new Delete(rows.nextStamp(), new SeriesPredicate.Every(), 0, 300));
        var before = model.visible();
        ShardRoot root = model.root();
        meanwhile = () -> store(rows.mixed(50));
        SummedView summed = shard.summedView();
        assertThat(model.root()).isNotEqualTo(root);
        shard.compactFully();
        try (ShardView view = summed.view()) {
            assertThat(ShardReads.versions(view)).isEqualTo(before);
            assertThat(summed.sums().total()).isEqualTo(root.content());
        }
    }

    @Test
    void aWriteThatAllAgentsRepeatCostsItsBlocksAndNotItsWindow() throws IOException {
        GridGeometry grid = new GridGeometry(new TimeRange(0, 64_000), TestEngine.GRID.key());
        ShardSpec spec = new ShardSpec(new ShardId(8), "nab", "autogen", grid);
        Fixture fixture =
                new Fixture(1, new TestOptions().rowsPerBlock(10).compactAtFiles(99).build());
        ModelShard expected = new ModelShard(grid);
        Shard deep = fixture.engine.openOrCreate(spec);
        for (Rows batch : List.of(ticks(0, 500), ticks(5, 6), ticks(600, 601))) {
            deep.store(batch);
            expected.store(batch);
            if (batch.minTime() == 0) {
                deep.flush();
            }
        }
        assertThat(deep.root()).isEqualTo(expected.root());
        assertThat(deep.blocksRead()).as("in a cache").isLessThan(100);

        deep.flush();
        fixture.restart();
        deep = fixture.engine.openOrCreate(spec);
        assertThat(deep.root()).isEqualTo(expected.root());
        assertThat(deep.blocksRead()).as("in a file").isLessThan(200);
    }

    /** Of 20 series. */
    private Rows ticks(int from, int to) {
        Rows.Builder batch = Rows.builder();
        Stamp stamp = rows.nextStamp();
        for (int host = 0; host < 20; host++) {
            for (int tick = from; tick < to; tick++) {
                batch.add(
                        SeriesKey.of("cpu", Map.of("host", "h" + host)),
                        tick,
                        stamp,
                        Map.of("a", new FieldValue.FloatValue(tick)));
            }
        }
        return batch.build();
    }

    private void flush() {
        try {
            shard.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The list of series is read again when a delete is applied, and says that it has rotted. */
    @Test
    void aDigestThatFailsKeepsNoRowsInMemory() throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().seriesMap(0, 1_000).build());
        Rows.Builder many = Rows.builder();
        for (int host = 0; host < 4_200; host++) { // more than have their keys in memory
            many.add(
                    SeriesKey.of("cpu", Map.of("host", "h" + host)),
                    1,
                    rows.nextStamp(),
                    Map.of("a", new FieldValue.FloatValue(host)));
        }
        fixture.shard.store(many.build());
        fixture.shard.flush();
        fixture.shard.store(rows.mixed(5));
        assertThat(fixture.shard.root().content().values()).isGreaterThan(4_200);
        fixture.shard.store(
                new Delete(rows.nextStamp(), new SeriesPredicate.TagIs("host", "h7"), 0, 300));
        String series =
                fixture.disk.files().stream()
                        .filter(path -> path.endsWith(".series"))
                        .findFirst()
                        .orElseThrow();
        for (long at = 20; at < fixture.disk.sizeOf(series); at += 10) {
            fixture.disk.flipBit(series, 8 * at);
        }
        fixture.shard.flush();
        assertThat(TestEngine.opened(fixture.shard).hasUnflushedRows()).isFalse();
        assertThatThrownBy(fixture.shard::root).hasStackTraceContaining("is damaged at byte");
    }

    static LongStream seeds() {
        return LongStream.range(0, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aDigestIsOfTheMomentInWhichItWasAskedFor(long seed) throws IOException {
        random = new Random(seed);
        rows = new RandomRows(random);
        inOrder = random.nextBoolean();
        open();
        for (int round = 0; round < 20; round++) {
            someSteps();
            ShardRoot now = model.root();
            assertThat(rootWhile(this::someSteps)).isEqualTo(now);
            if (random.nextBoolean()) {
                assertThat(shard.root()).isEqualTo(model.root());
            }
        }
        assertThat(shard.digest().total()).isEqualTo(model.root(SettledCells.NONE).content());
    }

    /**
     * Some histories have one series in order: a digest adds its rows without reading them again.
     */
    private Rows someRows() {
        if (!inOrder) {
            return rows.mixed(1 + random.nextInt(20));
        }
        Rows.Builder next = Rows.builder();
        Stamp stamp = rows.nextStamp();
        for (int row = random.nextInt(4); row >= 0; row--) {
            next.add(ONE, time++, stamp, Map.of("a", new FieldValue.FloatValue(time)));
        }
        return next.build();
    }

    private void someSteps() throws IOException {
        for (int step = random.nextInt(5); step >= 0; step--) {
            switch (random.nextInt(8)) {
                case 0, 1, 2 -> store(someRows());
                case 3 -> delete(rows.delete(rows.anyStamp()));
                case 4 -> TestEngine.opened(shard).compact();
                case 5 -> shard.compactFully();
                default -> shard.flush();
            }
        }
    }

    @Test
    void latePointsOfAFewSeriesHaveNoOthersRead() throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().cacheBytesMax(64L << 20).build());
        fixture.store(hosts(2_000, 1, 0, 9));
        fixture.shard.flush();
        fixture.shard.root();
        long before = fixture.shard.blocksRead();

        fixture.store(hosts(20, 2, 5, 9));
        assertThat(fixture.shard.root()).isEqualTo(fixture.model.root());
        assertThat(fixture.shard.blocksRead() - before).isLessThan(100);

        fixture.shard.flush();
        fixture.restart();
        assertThat(fixture.shard.root()).isEqualTo(fixture.model.root());
        assertThat(fixture.shard.blocksRead()).isLessThan(100);
    }

    @Test
    void deletedSeriesInEveryCellHaveNoOthersRead() throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().cacheBytesMax(64L << 20).build());
        fixture.shard.store(hosts(2_000, 1, 0, 1));
        fixture.shard.flush();
        fixture.shard.store(hosts(2_000, 2, 2));
        fixture.shard.root();
        dropHosts(fixture.shard, 3, 0, 200);
        fixture.shard.flush();
        ShardRoot root = fixture.shard.root();
        assertThat(root.content().values()).isEqualTo(3 * 1_800);
        assertThat(fixture.shard.blocksRead()).isEqualTo(200);
        fixture.restart();
        assertThat(fixture.shard.root()).isEqualTo(root);
        assertThat(fixture.shard.blocksRead()).isEqualTo(200);
    }

    @Test
    void lateRowsThatFillTwoGapsHaveNothingBetweenThemRead() throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().rowsPerBlock(10).build());
        fixture.store(hosts(10, 1, LongStream.range(0, 300).map(row -> 2 * row).toArray()));
        fixture.shard.flush();
        fixture.shard.root();
        fixture.store(hosts(10, 2, 5, 585));
        assertThat(fixture.shard.root()).isEqualTo(fixture.model.root());
        assertThat(fixture.shard.blocksRead()).isEqualTo(2 * 10);
        fixture.shard.flush();
        fixture.restart();
        assertThat(fixture.shard.root()).isEqualTo(fixture.model.root());
        assertThat(fixture.shard.blocksRead()).isEqualTo(3 * 10);

        Tallies tallies = new Tallies(true, RowSink.Edge.NONE);
        try (ShardView view = fixture.shard.view()) {
            ShardView.Scan all =
                    new ShardView.Scan(new SeriesPredicate.Every(), List.of("v"), 0, 600, true);
            view.parts(all, 1).forEach(part -> part.read(tallies));
        }
        assertThat(fixture.shard.blocksRead())
                .as("an aggregate reads the same three blocks of each")
                .isEqualTo(2 * 3 * 10);
    }

    private static Rows hosts(int count, long hlc, long... times) {
        Rows.Builder rows = Rows.builder();
        for (int host = 0; host < count; host++) {
            for (long time : times) {
                rows.add(
                        SeriesKey.ofCanonical("cpu,host=h" + host),
                        time,
                        new Stamp(hlc, 1, 1),
                        Map.of("v", new FieldValue.FloatValue(hlc)));
            }
        }
        return rows.build();
    }

    @Test
    @Tag("long")
    void earlierDeletesAreNotReadAgainAfterEachRest() throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().cacheBytesMax(64L << 20).build());
        HeldShard shard = (HeldShard) fixture.shard;
        shard.store(hosts(1_000, 1, LongStream.range(0, 150).toArray()));
        shard.flush();
        dropHosts(shard, 2, 0, 200);
        shard.root();

        for (int host = 200; host < 203; host++) {
            assertThat(shard.rest()).isTrue();
            dropHosts(shard, host, host, host + 1);
            assertThat(shard.rest()).as("also with a delete that is not counted").isTrue();
            shard.store(hosts(1, 1_000 + host, 200 + host));
            long before = shard.blocksRead();

            shard.root();

            assertThat(shard.blocksRead() - before).isLessThan(100);
            shard.flush();
            fixture.scheduler.forget();
            shard.root();
        }
        ShardRoot kept = shard.root();
        fixture.restart();
        assertThat(fixture.shard.root()).as("from the footers").isEqualTo(kept);
    }

    private static void dropHosts(Shard shard, long hlc, int from, int to) throws IOException {
        List<SeriesPredicate> hosts =
                IntStream.range(from, to)
                        .<SeriesPredicate>mapToObj(
                                host -> new SeriesPredicate.TagIs("host", "h" + host))
                        .toList();
        shard.store(new Delete(new Stamp(hlc, 1, 1), new SeriesPredicate.Any(hosts), 0, 149));
    }
}
