package io.annealdb.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.MeasurementRange;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.regex.TextPattern;
import io.annealdb.storage.disk.SimulatedDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.roaringbitmap.RoaringBitmap;

/** Each pod brings a series to every metric, so the numbers of one lie all over a file. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InterleavedMetricsTest {
    private static final int METRICS = 1_200;
    private static final int PODS = 100;

    /** As in keys, in ISO 8859-1: the last two are not UTF-8, and have the same text. */
    private static final List<String> ODD =
            List.of("m1#", "m1\\ a", "m1\\,a", "m1=", "m1\\=", "m1\u00FE", "m1\u00FF");

    private final SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
    private final List<SeriesKey> keys = new ArrayList<>();
    private SeriesCatalog catalog;

    @BeforeAll
    void fill() throws IOException {
        SeriesIndex index = TestIndexes.open(disk, "series/db");
        for (int number = 0; number < METRICS * PODS; number++) {
            int metric = number % METRICS;
            int pod = number / METRICS;
            String name = metric < ODD.size() ? ODD.get(metric) : "m" + (metric - ODD.size());
            String text = name + ",l" + metric % 150 + "=x,pod=p" + pod + (pod == 9 ? ",z=1" : "");
            byte[] key = text.getBytes(StandardCharsets.ISO_8859_1);
            keys.add(SeriesKey.ofCanonical(key, 0, key.length));
            index.idOf(keys.getLast());
        }
        index.pack();
        catalog = index.catalog();
    }

    private static RoaringBitmap seriesOf(IntPredicate metrics) {
        return RoaringBitmap.bitmapOf(
                IntStream.range(0, METRICS * PODS)
                        .filter(number -> metrics.test(number % METRICS))
                        .toArray());
    }

    private void assertKeysAreFound(RoaringBitmap some) {
        Map<Integer, SeriesKey> found = new HashMap<>();
        catalog.forEachKey(some, (key, number) -> assertThat(found.put(number, key)).isNull());

        assertThat(found).hasSize(some.getCardinality());
        found.forEach((number, key) -> assertThat(key).isEqualTo(keys.get(number)));
    }

    @Test
    void theKeysOfOneMetricTakeFewReads() {
        long before = disk.reads();

        assertKeysAreFound(seriesOf(metric -> metric == 500));

        assertThat(disk.reads() - before).isLessThan(PODS / 5);
    }

    @Test
    void noKeyIsLostWhateverTheNamesOfItsMetricAndOfOthers() {
        for (int odd = 0; odd < ODD.size() + 2; odd++) {
            int first = odd;
            assertKeysAreFound(seriesOf(metric -> metric == first));
            assertKeysAreFound(seriesOf(metric -> metric == first || metric == 700));
        }
        RoaringBitmap withAStray = seriesOf(metric -> metric == 300);
        withAStray.add(50 * METRICS + 900);
        assertKeysAreFound(withAStray);
    }

    @Test
    void theTagsOfOneMetricAreFoundWithoutTryingAllOthers() {
        RoaringBitmap all = seriesOf(metric -> metric == 607);
        long before = disk.reads();

        assertThat(catalog.tagKeysOf("m600", all)).containsExactly("l7", "pod", "z");

        assertThat(disk.reads() - before).isLessThan(PODS / 5);
        assertThat(catalog.tagKeysOf("m600", all.limit(9))).containsExactly("l7", "pod");
    }

    @Test
    void aMetricThatIsNotUtf8IsListedWithoutItsNewestSeriesToo() {
        RoaringBitmap some = seriesOf(metric -> metric >= ODD.size());
        some.add(0L, ODD.size());

        assertThat(catalog.measurements(some, MeasurementRange.ALL))
                .isEqualTo(catalog.measurements(seriesOf(_ -> true), MeasurementRange.ALL))
                .contains("m1\uFFFD");
    }

    @ParameterizedTest
    @ValueSource(strings = {".", "m", "[^9]\\z", "1"})
    void aPatternSelectsItsMetricsWhetherItMatchesAllOrNot(String pattern) {
        SeriesPredicate matches =
                new SeriesPredicate.MeasurementMatches(TextPattern.compile(pattern));
        RoaringBitmap among = RoaringBitmap.bitmapOfRange(METRICS, 60L * METRICS);
        RoaringBitmap expected = seriesOf(metric -> matches.matches(keys.get(metric)));

        assertThat(catalog.select(matches, among).toArray())
                .isEqualTo(RoaringBitmap.and(expected, among).toArray());
    }
}
