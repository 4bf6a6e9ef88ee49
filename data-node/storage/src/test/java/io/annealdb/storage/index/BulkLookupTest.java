package io.annealdb.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.keyed.KeyList;
import io.annealdb.storage.cache.RowCache;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.roaringbitmap.RoaringBitmap;

/** The keys of a replayed log get the numbers that they would get one by one. */
class BulkLookupTest {
    private static final String FOLDER = "series/db";
    private static final int IN_FILES = 2_000;
    private static final int KNOWN = 2_100;

    private final SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
    private final StorageMetrics metrics = new StorageMetrics(new MetricRegistry());

    @BeforeEach
    void storeTwoFilesAndALog() throws IOException {
        try (SeriesIndex index = open()) {
            for (int number = 0; number < KNOWN; number++) {
                index.idOf(key(number));
                if (number % 1_000 == 999) {
                    index.pack();
                }
            }
        }
    }

    @Test
    void manyKeysCostNoSearchInAFile() throws IOException {
        int[] numbers = shuffled(KNOWN);
        long searches = metrics.seriesTableMisses.getCount();

        assertThat(open().numbersOf(keys(numbers))).isEqualTo(numbers);
        assertThat(metrics.seriesTableMisses.getCount()).isEqualTo(searches);
    }

    @Test
    void fewKeysAreSearchedAndNewOnesAreNumbered() throws IOException {
        long searches = metrics.seriesTableMisses.getCount();

        assertThat(open().numbersOf(keys(1_500, 9_999, 7, 2_050)))
                .containsExactly(1_500, KNOWN, 7, 2_050);
        assertThat(metrics.seriesTableMisses.getCount()).isEqualTo(searches + 3);
    }

    @Test
    void shardsWithTheSameSeriesDoNotScanTheFileEach() throws IOException {
        SeriesIndex index = open();
        int[] numbers = shuffled(100);
        index.numbersOf(keys(numbers));
        index.numbersOf(keys(numbers));
        long reads = disk.reads();

        assertThat(index.numbersOf(keys(numbers))).isEqualTo(numbers);
        assertThat(disk.reads()).isEqualTo(reads);
    }

    @Test
    void aSweepUnderWayKeepsTheSeriesOfTheLog() throws IOException {
        SeriesIndex index = open();
        index.beginSweep();
        index.numbersOf(keys(shuffled(IN_FILES)));

        assertThat(index.endSweep(new RoaringBitmap()).toArray())
                .isEqualTo(IntStream.range(IN_FILES, KNOWN).toArray());
    }

    @Test
    void keysOfADamagedFileKeepTheirNumbers() throws IOException {
        String file =
                disk.list(FOLDER).stream()
                        .filter(name -> name.endsWith(".series"))
                        .findFirst()
                        .orElseThrow();
        disk.flipBit(FOLDER + "/" + file, 8 * 3_000);
        int[] numbers = shuffled(KNOWN);

        assertThat(open().numbersOf(keys(numbers))).isEqualTo(numbers);
    }

    private SeriesIndex open() throws IOException {
        var options = new TestOptions().seriesMap(1 << 20, 10 * KNOWN).build();
        return SeriesIndex.open(
                disk, FOLDER, options, new SeriesHeap(0), metrics, new StepScheduler());
    }

    private static int[] shuffled(int count) {
        return IntStream.range(0, count).map(at -> at * 7919 % count).toArray();
    }

    private static SeriesKey key(int number) {
        return SeriesKey.ofCanonical("m" + number % 7 + ",host=h" + number);
    }

    private static KeyList keys(int... numbers) {
        var series = new RowCache().beginReplay();
        for (int number : numbers) {
            ByteWriter out = new ByteWriter(0);
            out.writeBlock(key(number).bytes());
            series.read(new ByteReader(out.toBytes(), 0, out.toBytes().length));
        }
        return series;
    }
}
