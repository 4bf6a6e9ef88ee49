package io.annealdb.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.MeasurementRange;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.TagValue;
import io.annealdb.storage.disk.SimulatedDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.roaringbitmap.RoaringBitmap;

/** Names in an index as Prometheus fills it: each pod has many metrics, each with its labels. */
class ManyMetricsTest {
    private static final int METRICS = 100;
    private static final int PODS = 120;

    /** Whose keys do not stand in the order of these names. */
    private static final List<String> ODD = List.of("m1#", "m1 a", "m1,a", "m1-", "é", "m1=");

    private final SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
    private final List<SeriesKey> keys = new ArrayList<>();
    private SeriesIndex index;

    /** Two files, and the last pods in memory. */
    @BeforeEach
    void fill() throws IOException {
        index = TestIndexes.open(disk, "series/db");
        for (int pod = 0; pod < PODS; pod++) {
            if (pod == PODS - 30 || pod == PODS - 5) {
                index.pack();
            }
            for (int metric = 0; metric < METRICS; metric++) {
                add(key(metric, pod));
            }
        }
    }

    private static SeriesKey key(int metric, int pod) {
        String name = metric < ODD.size() ? ODD.get(metric) : "m" + (metric - ODD.size());
        Map<String, String> tags = new HashMap<>();
        if (pod != 7) {
            tags.putAll(Map.of("__name__", name, "pod", "p " + pod, "l" + metric % 40, "x"));
        }
        if ((metric + pod) % 97 == 0) {
            tags.put("l" + pod % 40, "rare");
        }
        return SeriesKey.of(name, tags);
    }

    private void add(SeriesKey key) {
        assertThat(index.idOf(key)).isEqualTo(keys.size());
        keys.add(key);
    }

    private RoaringBitmap every(int step) {
        return RoaringBitmap.bitmapOf(
                IntStream.range(0, keys.size()).filter(number -> number % step == 0).toArray());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 301})
    void tagKeysAreThoseOfAllSeriesAskedFor(int step) {
        Map<String, Set<String>> expected = new TreeMap<>();
        for (int number : every(step)) {
            SeriesKey key = keys.get(number);
            expected.computeIfAbsent(key.measurement(), name -> new TreeSet<>())
                    .addAll(key.tags().keySet());
        }
        assertThat(index.catalog().tagKeys(every(step), MeasurementRange.ALL)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 301})
    void tagValuesAreThoseOfAllSeriesAskedFor(int step) {
        Set<String> all = new TreeSet<>();
        keys.forEach(key -> all.addAll(key.tags().keySet()));
        for (Set<String> tags :
                List.of(Set.of("__name__"), Set.of("pod", "l3", "none"), Set.of("l3"), all)) {
            assertThat(paged(every(step), tags)).isEqualTo(valuesOf(every(step), tags));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 50000", "7, 3, 50000", "1, 4, 200"})
    @Tag("long")
    void theFirstValuesOfEachMeasurementComeWithFewOthers(int step, int first, long pageBytes) {
        Set<String> tags = Set.of("pod", "l3");
        List<TagValue> given = paged(every(step), tags, pageBytes, first);

        assertThat(firstOfEach(given, first))
                .isEqualTo(firstOfEach(valuesOf(every(step), tags), first));
        if (pageBytes > 1_000) {
            assertThat(given).as("of two files and the head").hasSizeLessThan(4 * first * METRICS);
        }
    }

    private static List<TagValue> firstOfEach(List<TagValue> values, int count) {
        Map<String, Integer> seen = new HashMap<>();
        return values.stream()
                .filter(value -> seen.merge(value.measurement(), 1, Integer::sum) <= count)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 301, 5_003})
    void seriesAreCountedByMeasurement(int step) {
        NavigableMap<String, Long> expected = new TreeMap<>();
        for (int number : every(step)) {
            expected.merge(keys.get(number).measurement(), 1L, Long::sum);
        }
        String second = expected.higherKey(expected.firstKey());

        assertThat(index.catalog().seriesCounts(every(step), MeasurementRange.ALL))
                .isEqualTo(expected);
        assertThat(
                        index.catalog()
                                .seriesCounts(
                                        every(step), new MeasurementRange(expected.firstKey(), 1)))
                .isEqualTo(Map.of(second, expected.get(second)));
    }

    @Test
    void aMeasurementThatIsNoUtf8HasItsValues() throws IOException {
        for (int pod = 0; pod < 20; pod++) {
            byte[] key = ("mÿ,__name__=n" + pod).getBytes(StandardCharsets.ISO_8859_1);
            add(SeriesKey.ofCanonical(key, 0, key.length));
        }
        index.pack();
        Set<String> tags = Set.of("__name__");
        assertThat(paged(every(1), tags)).isEqualTo(valuesOf(every(1), tags));
    }

    @Test
    void aLongListSelectsTheSameForEachShardAndFindsNewSeries() {
        List<SeriesPredicate> names = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            names.add(new SeriesPredicate.MeasurementIs("m" + 2 * i));
            names.add(new SeriesPredicate.SeriesIs(keys.get(251 * i)));
        }
        names.add(new SeriesPredicate.TagIs("pod", ""));
        SeriesPredicate list = new SeriesPredicate.Any(names);
        for (int step : new int[] {301, 7, 1, 1}) {
            add(SeriesKey.of("m2", Map.of("new", "n" + keys.size())));
            int[] matching =
                    every(step).stream().filter(number -> list.matches(keys.get(number))).toArray();
            assertThat(index.catalog().select(list, every(step)).toArray()).isEqualTo(matching);
        }
    }

    private List<TagValue> valuesOf(RoaringBitmap some, Set<String> tags) {
        SortedSet<TagValue> values = new TreeSet<>();
        some.forEach((int number) -> TagValue.forEachOf(keys.get(number), tags, values::add));
        return List.copyOf(values);
    }

    private List<TagValue> paged(RoaringBitmap some, Set<String> tags) {
        return paged(some, tags, 50_000, Long.MAX_VALUE);
    }

    private List<TagValue> paged(RoaringBitmap some, Set<String> tags, long bytes, long valuesMax) {
        List<TagValue> values = new ArrayList<>();
        Page<TagValue> page;
        do {
            TagValue after = values.isEmpty() ? null : values.get(values.size() - 1);
            page =
                    index.catalog()
                            .tagValues(
                                    some,
                                    Optional.empty(),
                                    tags,
                                    new Page.Wanted<>(after, bytes),
                                    valuesMax);
            values.addAll(page.names());
        } while (page.more());
        return values;
    }
}
