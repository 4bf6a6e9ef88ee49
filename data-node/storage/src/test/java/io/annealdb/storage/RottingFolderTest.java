package io.annealdb.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.Rows;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Any file but a block file is damaged, under a running engine or between two starts, or a shard's
 * folder is removed under it. Damage to a file that holds no data costs none; no damage costs a
 * block file; a shard that misses anything says so, and what other owners send makes it whole.
 */
class RottingFolderTest {
    private static final String RECORD_MARK = (char) 0xAB + "rec";

    private final List<Step> history = new ArrayList<>();
    private Fixture fixture;
    private UUID folder;
    private String damaged;

    private interface Step {
        void run() throws IOException;
    }

    static LongStream fewSeeds() {
        return LongStream.range(0, 15);
    }

    static LongStream manySeeds() {
        return LongStream.range(1_000, 6_000);
    }

    @ParameterizedTest
    @MethodSource("fewSeeds")
    void damageCostsNoMoreThanItsFileHeld(long seed) throws IOException {
        run(seed, 3);
    }

    @ParameterizedTest
    @MethodSource("manySeeds")
    @Tag("campaign")
    void damageCostsNoMoreThanItsFileHeldForLong(long seed) throws IOException {
        run(seed, 8);
    }

    private void run(long seed, int rounds) throws IOException {
        TestOptions options =
                new TestOptions().seriesMap(400, 2 + (int) seed % 9).compactAtFiles(3);
        fixture = new Fixture(seed, options.manyShards(seed % 2 * 2_000, 10).build());
        for (int round = 0; round < rounds; round++) {
            folder = fixture.engine.folderId();
            steps(10);
            switch (fixture.random.nextInt(3)) {
                case 0 -> damageOrRemove();
                case 1 -> startAfter(fixture.disk::crash);
                default -> startAfter(fixture.engine::close);
            }
            steps(fixture.random.nextInt(8));
            despiteSeriesFiles(this::check);
            despiteSeriesFiles(this::heal);
        }
    }

    private void startAfter(Step stop) throws IOException {
        stop.run();
        fixture.scheduler.forget();
        damage();
        if (fixture.random.nextBoolean()) {
            startUntilThePowerGoes();
        }
        despiteSeriesFiles(fixture::crash);
    }

    private void startUntilThePowerGoes() {
        fixture.disk.crash();
        fixture.disk.crashAfter(1 + fixture.random.nextInt(40));
        try {
            fixture.open();
        } catch (IOException | UncheckedIOException e) {
            assertThat(fixture.disk.isOff() || e.getMessage().contains(".series "))
                    .as(e.toString())
                    .isTrue();
        }
    }

    private void damageOrRemove() throws IOException {
        if (fixture.random.nextBoolean()) {
            damage();
            return;
        }
        String data = fixture.dataFolder();
        List<String> paths =
                List.of(data, data + "/manifest", data + "/deletes", fixture.logFolder());
        damaged = paths.get(fixture.random.nextInt(paths.size()));
        fixture.disk.remove(damaged);
        despiteSeriesFiles(withRefusal(() -> fixture.shard.scrub().checkPresence()));
    }

    private void damage() {
        List<String> files =
                fixture.disk.files().stream()
                        .filter(path -> !path.endsWith(".block") && !path.contains("quarantine"))
                        .filter(path -> damageableBytes(path) > 0)
                        .toList();
        String path = files.get(fixture.random.nextInt(files.size()));
        byte[] content = fixture.disk.contentOf(path);
        int from = fixture.random.nextInt(damageableBytes(path));
        int length = fixture.random.nextBoolean() ? 1 : 512;
        for (int at = from; at < Math.min(damageableBytes(path), from + length); at++) {
            content[at] ^= (byte) (1 + fixture.random.nextInt(255));
        }
        fixture.disk.overwrite(path, content);
        damaged = path;
    }

    /** Damage to the last record of a log looks like the torn tail that a crash leaves. */
    private int damageableBytes(String path) {
        String content = new String(fixture.disk.contentOf(path), StandardCharsets.ISO_8859_1);
        int last = content.lastIndexOf(RECORD_MARK);
        return last < 0 ? content.length() : last;
    }

    private void steps(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            despiteSeriesFiles(withRefusal(nextStep()));
        }
    }

    /** Sometimes the disk refuses one call, and the step is done again. */
    private Step withRefusal(Step step) {
        return () -> {
            if (fixture.random.nextInt(3) == 0) {
                fixture.disk.refuseOnceAfter(1 + fixture.random.nextInt(40));
            }
            try {
                step.run();
                return;
            } catch (IOException | UncheckedIOException e) {
                if (!fixture.disk.hasRefused()) {
                    throw e;
                }
            } finally {
                fixture.disk.refuseOnceAfter(Long.MAX_VALUE);
            }
            step.run();
        };
    }

    private Step nextStep() {
        return switch (fixture.random.nextInt(14)) {
            case 0, 1, 2, 3 -> {
                Rows rows = fixture.rows.mixed(1 + fixture.random.nextInt(30));
                fixture.model.store(rows);
                yield noted(() -> fixture.shard.store(rows));
            }
            case 4 -> {
                Delete delete = fixture.rows.delete(fixture.rows.anyStamp());
                fixture.model.store(delete);
                yield noted(() -> fixture.shard.store(delete));
            }
            case 5 -> () -> fixture.shard.flush();
            case 6 -> fixture.scheduler::runAll;
            case 7 -> () -> fixture.shard.compactFully();
            case 8 -> this::scrub;
            case 9 -> () -> start(fixture.engine::close);
            case 10, 11 -> () -> ((HeldShard) fixture.shard).rest();
            default -> () -> start(fixture.disk::crash);
        };
    }

    /** A start that the disk refuses is followed by another. */
    private void start(Step stop) throws IOException {
        try {
            stop.run();
            fixture.scheduler.forget();
            fixture.open();
        } catch (IOException | UncheckedIOException e) {
            if (!fixture.disk.hasRefused()) {
                throw e;
            }
            fixture.disk.refuseOnceAfter(Long.MAX_VALUE);
            fixture.crash();
        }
    }

    private Step noted(Step write) {
        history.add(write);
        return write;
    }

    private void scrub() throws IOException {
        fixture.engine.scrubSeries();
        fixture.shard.scrub().logs();
    }

    /** A series file fails what needs it until it is rebuilt, at most until the next start. */
    private void despiteSeriesFiles(Step step) throws IOException {
        for (int attempt = 0; ; attempt++) {
            try {
                if (attempt > 1) {
                    fixture.crash();
                }
                step.run();
                return;
            } catch (IOException | UncheckedIOException e) {
                if (attempt > 2 || !String.valueOf(e.getMessage()).contains(".series ")) {
                    throw new AssertionError("after damage to " + damaged, e);
                }
                fixture.scheduler.runAll();
            }
        }
    }

    private void check() throws IOException {
        fixture.shard.view().close(); // a closed shard finds damage when it is opened
        if (!damaged.equals(fixture.dataFolder())) {
            assertThat(fixture.shard.trouble()).as(damaged).doesNotContain(".block");
        }
        if (damaged.startsWith("series/") || damaged.endsWith(".subcells")) {
            assertThat(fixture.shard.health()).as(damaged).isEqualTo(ShardHealth.WHOLE);
        }
        // Of a folder with a new id, meta says that its shards are missing.
        if (fixture.shard.health() == ShardHealth.WHOLE
                && fixture.engine.folderId().equals(folder)) {
            fixture.assertHolds();
        }
    }

    private void heal() throws IOException {
        scrub();
        fixture.scheduler.runAll();
        fixture.restart();
        for (Step write : history) {
            write.run();
        }
        fixture.shard.markWhole(fixture.shard.losses());
        fixture.crash();
        assertThat(fixture.shard.health())
                .as(fixture.shard.trouble() + " after " + damaged)
                .isEqualTo(ShardHealth.WHOLE);
        fixture.assertHolds();
    }
}
