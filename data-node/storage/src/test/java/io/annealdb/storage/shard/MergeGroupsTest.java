package io.annealdb.storage.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.storage.Forgetting;
import io.annealdb.storage.RewritePace;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.FileSummary;
import io.annealdb.storage.block.MergeHeap;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.HookedDirectory;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node exits when its heap is full, so files that need too much of it are not merged. */
class MergeGroupsTest {
    private static final SeriesKey CPU = SeriesKey.ofCanonical("cpu,host=a");

    /** Rows that were each a write of its own, so that each has its stamp. */
    private static void store(Fixture fixture, int from, int to) throws IOException {
        Rows.Builder rows = Rows.builder();
        for (int time = from; time < to; time++) {
            rows.add(
                    CPU,
                    time,
                    new Stamp(1_000 + time * 70_000L, 1, 1),
                    Map.of("v", new FieldValue.FloatValue(time)));
        }
        fixture.store(rows.build());
    }

    /** Eight files of 60 stamps each; a merge of two needs some 5 KB. */
    private static Fixture filled(long mergeBytesMax) throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().mergeBytesMax(mergeBytesMax).build());
        for (int file = 0; file < 8; file++) {
            store(fixture, 60 * file, 60 * (file + 1));
            fixture.shard.flush();
            fixture.scheduler.forget();
        }
        assertThat(fixture.blockFiles()).hasSize(8);
        return fixture;
    }

    @Test
    void filesAreMergedAsFarAsTheHeapHasRoomForTheirStamps() throws IOException {
        for (long[] each : new long[][] {{1_000, 8}, {6_000, 4}, {1 << 20, 1}}) {
            Fixture fixture = filled(each[0]);
            fixture.shard.compactFully();
            assertThat(fixture.blockFiles()).as(each[0] + " bytes").hasSize((int) each[1]);
            fixture.assertHolds();
            fixture.restart();
            LocalShard shard = TestEngine.opened(fixture.shard);
            assertThat(shard.upkeep().mergeCold()).as("there is more to do").isFalse();
            shard.compact();
            assertThat(fixture.blockFiles()).hasSize((int) each[1]);
            fixture.assertHolds();
        }
    }

    /** No reader opens a file whose keys are longer than a section of the footer may be. */
    @Test
    void manyLongKeysAreFlushedIntoSeveralFilesAndEachIsMergedWithItsLike() throws IOException {
        Fixture fixture =
                new Fixture(
                        1, new TestOptions().flushKeyBytesMax(10_000).compactAtFiles(2).build());
        for (int time = 0; time < 4; time++) {
            Rows.Builder rows = Rows.builder();
            for (int series = 10; series < 70; series++) {
                rows.add(
                        SeriesKey.ofCanonical("m,id=" + String.valueOf(series).repeat(500)),
                        time,
                        new Stamp(1_000 + time, 1, 1),
                        Map.of("v", new FieldValue.FloatValue(time)));
            }
            fixture.store(rows.build());
            fixture.shard.flush();
            fixture.scheduler.forget();
        }
        assertThat(fixture.blockFiles()).hasSize(24);
        TestEngine.opened(fixture.shard).compact();
        assertThat(fixture.blockFiles()).hasSizeBetween(3, 8);
        fixture.assertHolds();
        fixture.restart();
        fixture.assertHolds();
    }

    /** The statistics of a block take 40 bytes a float field, however few its rows. */
    @Test
    void manyFieldsAreFlushedIntoSeveralFilesThatStayApart() throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().flushKeyBytesMax(15_000).build());
        Map<String, FieldValue> fields = new HashMap<>();
        for (int field = 0; field < 30; field++) {
            fields.put("f" + field, new FieldValue.FloatValue(field));
        }
        for (int time = 0; time < 2; time++) {
            Rows.Builder rows = Rows.builder();
            for (int series = 10; series < 74; series++) {
                SeriesKey key = SeriesKey.ofCanonical("m,id=" + series);
                rows.add(key, time, new Stamp(1_000 + time, 1, 1), fields);
            }
            fixture.store(rows.build());
            fixture.shard.flush();
            fixture.scheduler.forget();
        }
        assertThat(fixture.blockFiles()).hasSize(8);

        fixture.shard.compactFully();

        assertThat(fixture.blockFiles()).hasSizeBetween(4, 8);
        fixture.assertHolds();
        fixture.restart();
        fixture.assertHolds();
    }

    @Test
    void settledDeletesGoAlsoWhereFilesStayApart() throws IOException {
        Fixture fixture = filled(6_000);
        Delete delete = new Delete(new Stamp(1L << 40, 1, 1), new SeriesPredicate.Every(), 50, 130);
        fixture.shard.store(delete);
        fixture.model.store(delete);
        fixture.shard.settling().adopt(SettledCells.NONE.adopt(1L << 40, CellSet.NONE));
        fixture.shard.compactFully();
        try (var pinned = fixture.shard.pinFiles()) {
            assertThat(pinned.deletes()).isEmpty();
            assertThat(pinned.files()).hasSizeBetween(2, 4);
        }
        fixture.assertHolds();
        fixture.restart();
        fixture.assertHolds();
    }

    @Test
    void filesOnBothSidesOfALargeOneStayApart() throws IOException {
        Fixture fixture =
                new Fixture(1, new TestOptions().mergeBytesMax(6_000).compactAtFiles(2).build());
        for (int[] times : new int[][] {{0, 20}, {20, 400}, {400, 420}, {420, 440}}) {
            store(fixture, times[0], times[1]);
            fixture.shard.flush();
            fixture.scheduler.runAll();
        }
        assertThat(TestEngine.opened(fixture.shard).state.files().files())
                .map(file -> file.file().summary().rows())
                .containsExactlyInAnyOrder(20L, 380L, 40L);
    }

    @Test
    void manyFilesOfAboutOneSizeAreMergedWithTheirNeighbours() throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().mergeBytesMax(12_000).build());
        storeText(fixture, 1, 0, 8); // the oldest and smallest has other series
        for (int file = 1; file <= 40; file++) {
            store(fixture, 30 * file, 30 * file + 15 + fixture.random.nextInt(15));
            fixture.shard.flush();
        }
        LocalShard shard = TestEngine.opened(fixture.shard);
        shard.compact();
        List<Long> ends =
                shard.state.files().files().stream()
                        .map(file -> file.file().summary())
                        .filter(file -> file.minTime() > 0)
                        .sorted(Comparator.comparingLong(FileSummary::minTime))
                        .flatMap(file -> Stream.of(file.minTime(), file.maxTime()))
                        .toList();
        assertThat(ends).hasSizeLessThan(2 * 12).isSorted();
    }

    @Test
    void aPurgeNeedsRoomForOneFileAtATime() throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().mergeBytesMax(1).build());
        for (int time = 0; time < 6; time++) {
            storeText(fixture, 2, time, 8);
        }
        fixture.shard.store(
                new Delete(new Stamp(100, 1, 1), new SeriesPredicate.TagIs("host", "h0"), 0, 10));
        List<String> before = fixture.blockFiles();
        List<Integer> counts = new ArrayList<>();
        fixture.reopenOn(
                HookedDirectory.onEachRead(
                        fixture.disk, path -> counts.add(fixture.blockFiles().size())));
        fixture.shard.compactFully();
        assertThat(fixture.blockFiles()).hasSize(6).doesNotContainAnyElementsOf(before);
        assertThat(Collections.max(counts)).isEqualTo(7);
    }

    @Test
    void aFlushDoesNotRewriteALargeFile() throws IOException {
        Fixture fixture =
                new Fixture(
                        1, new TestOptions().cacheBytesMax(64L << 20).compactAtFiles(2).build());
        byte[] noise = new byte[1_500_000];
        new Random(1).nextBytes(noise);
        FieldValue text = new FieldValue.StringValue(Base64.getEncoder().encodeToString(noise));
        Rows.Builder rows = Rows.builder();
        rows.add(CPU, 0, new Stamp(1, 1, 1), Map.of("s", text));
        fixture.store(rows.build());
        fixture.shard.flush();
        String large = fixture.blockFiles().get(0);
        for (int time = 1; time < 10; time++) {
            store(fixture, time, time + 1);
            fixture.shard.flush();
            fixture.scheduler.runAll();
            assertThat(fixture.blockFiles()).hasSize(2).contains(large);
        }
    }

    @Test
    void aForgottenValueTakesAlongWhatItHasOverwrittenInFilesThatStayApart() throws IOException {
        Fixture fixture = filled(1_000);
        final List<String> ofOtherTimes = fixture.blockFiles().stream().sorted().skip(1).toList();
        Rows.Builder rows = Rows.builder();
        rows.add(CPU, 5, new Stamp(1L << 40, 1, 1), Map.of("v", new FieldValue.FloatValue(1)));
        Rows later = rows.build();
        fixture.shard.store(later);
        fixture.shard.flush();
        fixture.scheduler.forget();
        try (Forgetting forgetting = fixture.shard.forgetting(1)) {
            forgetting.add(0, later, RewritePace.FREE);
            assertThat(forgetting.commit(RewritePace.FREE)).isEqualTo(1);
        }
        assertThat(fixture.blockFiles()).hasSize(8).containsAll(ofOtherTimes);
        assertThat(fixture.shard.digest().total().values()).isEqualTo(479);
    }

    private static void storeText(Fixture fixture, int series, int time, int characters)
            throws IOException {
        Random noise = new Random(time);
        Rows.Builder rows = Rows.builder();
        byte[] text = new byte[characters * 3 / 4];
        for (int host = 0; host < series; host++) {
            noise.nextBytes(text);
            rows.add(
                    SeriesKey.ofCanonical("log,host=h" + host),
                    time,
                    new Stamp(1 + time, 1, 1),
                    Map.of(
                            "v",
                            new FieldValue.StringValue(Base64.getEncoder().encodeToString(text))));
        }
        fixture.shard.store(rows.build());
        fixture.shard.flush();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void aLargeFileIsRewrittenForLatePointsOfManySeriesButNotOfFew(boolean unread)
            throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().cacheBytesMax(64L << 20).build());
        storeText(fixture, 1_000, 5, 12_000);
        String large = fixture.blockFiles().get(0);
        storeText(fixture, 2, 3, 10);
        storeText(fixture, 2, 5, 10);

        fixture.shard.compactFully();

        assertThat(fixture.blockFiles()).hasSize(2).contains(large);
        assertThat(TestEngine.opened(fixture.shard).upkeep().mergeCold()).isFalse();

        storeText(fixture, 300, 4, 10);
        if (unread) {
            fixture.restart();
        } else {
            fixture.shard.root(); // as a repair does
        }
        fixture.shard.compactFully();
        assertThat(fixture.blockFiles()).hasSize(1).doesNotContain(large);
    }

    /** A block of 16,384 fields is full with 32 rows: a merge makes no fewer blocks of these. */
    @Test
    void statisticsOfWideRowsAreNotExpectedToShrink() throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().rowsPerBlock(1_024).build());
        Map<String, FieldValue> fields = new TreeMap<>();
        for (int field = 0; field < 16_384; field++) {
            fields.put("f" + field, new FieldValue.BooleanValue(true));
        }
        for (int file = 0; file < 2; file++) {
            Rows.Builder rows = Rows.builder();
            for (int time = 32 * file; time < 32 * (file + 1); time++) {
                rows.add(CPU, time, new Stamp(1_000 + file, 1, 1), fields);
            }
            fixture.shard.store(rows.build());
            fixture.shard.flush();
        }
        List<BlockFile> files =
                TestEngine.opened(fixture.shard).state.files().files().stream()
                        .map(ShardFile::file)
                        .toList();
        long ofOne = MergeHeap.statisticsBytes(files.subList(0, 1), 1_024);
        assertThat(MergeHeap.statisticsBytes(files, 1_024)).isGreaterThan(ofOne * 3 / 2);
    }
}
