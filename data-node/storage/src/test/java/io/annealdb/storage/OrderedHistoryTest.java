package io.annealdb.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.storage.inspect.FileReport;
import io.annealdb.storage.inspect.Inspector;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.HookedDirectory;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Histories as agents write them: in order of time, with few late points and few deletes. There
 * merges copy blocks and digests correct single series, which scattered rows hardly ever allow.
 */
class OrderedHistoryTest {
    private static final int HOSTS = 6;

    private Fixture fixture;
    private Random random;
    private long time;
    private HookedDirectory.Hook atNextRead = () -> {};

    static LongStream fewSeeds() {
        return LongStream.range(0, 35);
    }

    static LongStream manySeeds() {
        return LongStream.range(1_000, 1_600);
    }

    @ParameterizedTest
    @MethodSource("manySeeds")
    @Tag("campaign")
    void manyHistories(long seed) throws IOException {
        theShardHoldsWhatTheModelHolds(seed);
    }

    @ParameterizedTest
    @MethodSource("fewSeeds")
    @Tag("long")
    void theShardHoldsWhatTheModelHolds(long seed) throws IOException {
        fixture =
                new Fixture(
                        seed,
                        new TestOptions()
                                .rowsPerBlock(2 + (int) (seed % 5))
                                .compactAtFiles(2 + (int) (seed % 3))
                                .mergeBytesMax(seed % 7 < 2 ? 4_000 : 1 << 20)
                                .seriesMap(1 << 16, seed % 2 == 0 ? 8 : 1_000)
                                .build());
        random = fixture.random;
        reopen();
        for (int step = 0; step < 60; step++) {
            switch (random.nextInt(16)) {
                case 0, 1, 2 -> interrupted(fixture.shard::flush, this::merge);
                case 3, 4 -> interrupted(this::merge, fixture.shard::flush);
                case 5 -> rareStep();
                default -> change();
            }
        }
        fixture.assertHolds();
        fixture.shard.compactFully();
        fixture.assertHolds();
        assertThat(new Inspector(fixture.disk).inspect("").files()).allMatch(FileReport::whole);
    }

    private void reopen() throws IOException {
        fixture.reopenOn(HookedDirectory.onEachRead(fixture.disk, this::onRead));
    }

    private void onRead(String path) {
        if (path.endsWith(".block")) {
            HookedDirectory.Hook due = atNextRead;
            atNextRead = () -> {};
            try {
                due.run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void merge() throws IOException {
        TestEngine.opened(fixture.shard).compact();
    }

    /** Other things happen after the work has taken its snapshot, and before it ends. */
    private void interrupted(HookedDirectory.Hook work, HookedDirectory.Hook other)
            throws IOException {
        TestEngine.opened(fixture.shard);
        atNextRead =
                () -> {
                    while (random.nextInt(3) > 0) {
                        if (random.nextInt(4) == 0) {
                            other.run();
                        } else {
                            change();
                        }
                    }
                };
        work.run();
        atNextRead = () -> {};
    }

    private void rareStep() throws IOException {
        switch (random.nextInt(4)) {
            case 0 -> reopen();
            case 2 -> fixture.assertHolds();
            case 1 -> ((HeldShard) fixture.shard).rest();
            default -> fixture.shard.compactFully();
        }
    }

    private void change() throws IOException {
        switch (random.nextInt(7)) {
            case 0, 1 -> assertThat(fixture.shard.root()).isEqualTo(fixture.model.root());
            case 2 -> delete();
            case 3 -> writeLate();
            default -> writeRounds();
        }
    }

    private void delete() throws IOException {
        long from = time - random.nextInt(40);
        Delete delete =
                new Delete(
                        random.nextBoolean() ? fixture.rows.nextStamp() : fixture.rows.anyStamp(),
                        new SeriesPredicate.SeriesIs(host(random.nextInt(HOSTS))),
                        from,
                        from + random.nextInt(40));
        fixture.shard.store(delete);
        fixture.model.store(delete);
    }

    private void writeLate() throws IOException {
        int host = random.nextInt(HOSTS);
        long late = Math.max(0, time - random.nextInt(30));
        fixture.store(
                Rows.builder()
                        .add(host(host), late, fixture.rows.anyStamp(), fields(host))
                        .build());
    }

    private void writeRounds() throws IOException {
        Rows.Builder rows = Rows.builder();
        for (int left = random.nextInt(random.nextInt(6) == 0 ? 30 : 4); left >= 0; left--) {
            time += 2;
            Stamp stamp = fixture.rows.nextStamp();
            for (int host = random.nextInt(2); host < HOSTS; host++) {
                rows.add(host(host), time, stamp, fields(host));
            }
        }
        fixture.store(rows.build());
    }

    private static SeriesKey host(int number) {
        return SeriesKey.ofCanonical("cpu,host=h" + number);
    }

    /** Host 1 has strings, host 2 two shapes, host 3 sixteen. */
    private Map<String, FieldValue> fields(int host) {
        Map<String, FieldValue> fields = new HashMap<>();
        fields.put("a", new FieldValue.FloatValue(random.nextInt(1_000) / 10.0));
        if (host == 1 || host == 3 && random.nextBoolean()) {
            fields.put("c", new FieldValue.StringValue("text " + random.nextInt(5)));
        }
        for (String name : List.of("b", "d", "e")) {
            if ((host == 3 || host == 2 && name.equals("b")) && random.nextBoolean()) {
                fields.put(name, new FieldValue.IntegerValue(random.nextInt()));
            }
        }
        return fields;
    }
}
