package io.annealdb.storage.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.points.SeriesKey;
import io.annealdb.storage.StorageLimits;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.series.DamagedSeriesException;
import io.annealdb.storage.series.SeriesFile;
import io.annealdb.storage.series.SeriesFileRebuild;
import io.annealdb.storage.series.SeriesFileWriter;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SeriesFileDamageTest {
    private static final String FOLDER = "series/db";
    private static final int SERIES = 400;
    private static final int IN_FIRST_KEYS = 60;

    private final SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
    private final StepScheduler scheduler = new StepScheduler();
    private final List<SeriesKey> keys =
            IntStream.range(0, SERIES).mapToObj(SeriesFileDamageTest::key).toList();

    private static SeriesKey key(int number) {
        if (number % 50 == 0) {
            return SeriesKey.of("bare " + number, Map.of());
        }
        Map<String, String> tags = new HashMap<>(Map.of("host", "h" + number * 7919));
        tags.put("a b=" + number % 2, "x,é\\y=" + number % 3);
        tags.put("dc", number % 5 == 0 ? "" : "d" + number % 5);
        return SeriesKey.of("m,=" + number % 7, tags);
    }

    private SeriesIndex open() throws IOException {
        return SeriesIndex.open(
                disk,
                FOLDER,
                new TestOptions().seriesMap(400, 10 * SERIES).build(),
                new SeriesHeap(0),
                new StorageMetrics(new MetricRegistry()),
                scheduler);
    }

    private String onlyFile() throws IOException {
        List<String> files = disk.list(FOLDER).stream().filter(n -> n.endsWith(".series")).toList();
        assertThat(files).hasSize(1);
        return FOLDER + "/" + files.get(0);
    }

    private byte[] store(List<SeriesKey> some) throws IOException {
        try (SeriesIndex index = open()) {
            some.forEach(index::idOf);
            index.pack();
        }
        return disk.contentOf(onlyFile());
    }

    /** As docs/format/series.md has it. */
    private static int sectionOffset(byte[] file, int section) {
        return (int)
                ByteBuffer.wrap(file)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .getLong(file.length - 9 - (6 - section) * 16);
    }

    private byte[] rebuilt(byte[] content, int damagedByte, long heapBytes) throws IOException {
        disk.put("damaged", content);
        disk.flipBit("damaged", 8L * damagedByte);
        SeriesFile file = SeriesFile.open(disk, "damaged", () -> {});
        try (SeriesFileWriter out = new SeriesFileWriter(disk, "rebuilt", SERIES)) {
            new SeriesFileRebuild(file, heapBytes, () -> false).write(out);
            out.end();
        }
        return disk.contentOf("rebuilt");
    }

    @Test
    void whatAStartDoesNotReadIsRebuiltByteForByte() throws IOException {
        byte[] content = store(keys);
        for (int at = 5; at < sectionOffset(content, 5); at += 61) {
            if (at < sectionOffset(content, 2) || at >= sectionOffset(content, 3)) {
                assertThat(rebuilt(content, at, 1 << 20)).as("byte " + at).isEqualTo(content);
            }
        }
        assertThat(rebuilt(content, sectionOffset(content, 0), 1 << 20)).isEqualTo(content);
    }

    @Test
    void littleMemoryFindsNamesInSeveralPassesAndRefusesKeys() throws IOException {
        byte[] content = store(keys);
        assertThat(rebuilt(content, sectionOffset(content, 1), 5_000)).isEqualTo(content);
        assertThatThrownBy(() -> rebuilt(content, IN_FIRST_KEYS, 5_000))
                .hasMessage("damaged has lost more keys than memory has room for");
    }

    @Test
    void aKeyThatItsNamesDoNotGiveBackIsNotGuessed() throws IOException {
        byte[] notUtf8 = {'m', ',', 'a', '=', (byte) 0xE9};
        byte[] content = store(List.of(SeriesKey.ofCanonical(notUtf8, 0, notUtf8.length)));
        assertThatThrownBy(() -> rebuilt(content, 8, 1 << 20))
                .hasMessage("damaged has lost keys that do not follow from its names");
    }

    @Test
    void theScrubHasTheFileRebuiltWithTheSameNumbers() throws IOException {
        final byte[] content = store(keys);
        SeriesIndex index = open();
        final long meaning = index.meaning();
        disk.flipBit(onlyFile(), 8 * IN_FIRST_KEYS);
        assertThat(index.scrub().damaged()).isEqualTo(1);
        scheduler.runAll();
        assertThat(index.scrub().damaged()).isZero();

        disk.crash();
        assertThat(open().meaning()).isEqualTo(meaning);
        assertThat(disk.contentOf(onlyFile())).isEqualTo(content);
    }

    @Test
    void aWriterWaitsForTheRebuild() throws IOException {
        store(keys);
        disk.flipBit(onlyFile(), 8 * IN_FIRST_KEYS);
        SeriesIndex index = open();
        for (int number = 0; number < SERIES; number++) {
            assertThat(index.idOf(keys.get(number))).isEqualTo(number);
        }
    }

    @Test
    void soDoesOneWhoseSeriesAreLimited() throws IOException {
        store(keys);
        disk.flipBit(onlyFile(), 8 * IN_FIRST_KEYS);
        assertThat(open().admit(keys.get(0), StorageLimits.NONE)).isEmpty();
    }

    @Test
    void aFullDiskOrACrashLeavesTheFileForTheNextAttempt() throws IOException {
        store(keys);
        disk.flipBit(onlyFile(), 8 * IN_FIRST_KEYS);
        SeriesIndex index = open();
        disk.fillUpAfter(100);
        assertThatThrownBy(() -> index.idOf(keys.get(0)))
                .isInstanceOf(DamagedSeriesException.class);
        disk.fillUpAfter(Long.MAX_VALUE);
        assertThat(index.idOf(keys.get(0))).isZero();

        disk.flipBit(onlyFile(), 8 * IN_FIRST_KEYS);
        SimulatedDirectory.Backup damaged = disk.backUp();
        for (int steps = 0; steps < 20; steps++) {
            disk.putBack(damaged);
            SeriesIndex doomed = open();
            disk.crashAfter(steps);
            doomed.scrub();
            scheduler.runAll();
            disk.crash();
            assertThat(open().idOf(keys.get(0))).isZero();
            scheduler.forget();
        }
    }

    @Test
    void withBothTablesDamagedTheNextStartDoesWithoutTheFile() throws IOException {
        byte[] content = store(keys);
        disk.flipBit(onlyFile(), 8 * IN_FIRST_KEYS);
        disk.flipBit(onlyFile(), 8L * (sectionOffset(content, 1) - 1));
        try (SeriesIndex index = open()) {
            assertThatThrownBy(() -> index.idOf(keys.get(0)))
                    .isInstanceOf(DamagedSeriesException.class);
        }
        SeriesIndex index = open();
        assertThat(index.size()).isZero();
        assertThat(keys.stream().map(index::idOf)).doesNotHaveDuplicates();
    }
}
