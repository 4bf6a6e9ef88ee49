package io.annealdb.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import com.google.common.collect.Maps;
import io.annealdb.points.MeasurementRange;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.TagValue;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.roaringbitmap.RoaringBitmap;

/** The names and keys of some series are listed, wherever these lie. */
class SeriesCatalogTest {
    private final StepScheduler scheduler = new StepScheduler();

    /** How many series are in memory before they go into a file. */
    private int newestMax = 50;

    private static SeriesKey key(int number) {
        return SeriesKey.of("m" + number % 7, Map.of("host", "h" + number, "dc", "d" + number % 3));
    }

    private SeriesIndex open(Directory disk) throws IOException {
        EngineOptions options = new TestOptions().seriesMap(400, newestMax).build();
        StorageMetrics metrics = new StorageMetrics(new MetricRegistry());
        return SeriesIndex.open(disk, "series/db", options, new SeriesHeap(0), metrics, scheduler);
    }

    private void number(SeriesIndex index, int from, int to) {
        for (int number = from; number < to; number++) {
            assertThat(index.idOf(key(number))).isEqualTo(number);
            if (number % 20 == 0) {
                scheduler.runAll();
            }
        }
    }

    @Test
    void namesAreListedPageByPage() throws IOException {
        SeriesIndex index = open(new SimulatedDirectory(new Random(1)));
        number(index, 0, 1_200);
        Random random = new Random(2);
        for (int round = 0; round < 20; round++) {
            RoaringBitmap some = new RoaringBitmap();
            SortedSet<TagValue> values = new TreeSet<>();
            SortedSet<SeriesKey> keys = new TreeSet<>();
            SortedSet<String> measurements = new TreeSet<>();
            for (int i = 0; i < 1 + 40 * round; i++) {
                int number = random.nextInt(1_200);
                SeriesKey key = key(number);
                some.add(number);
                keys.add(key);
                measurements.add(key.measurement());
                key.tags().forEach((t, v) -> values.add(new TagValue(key.measurement(), t, v)));
            }
            assertThat(index.catalog().measurements(some, MeasurementRange.ALL))
                    .isEqualTo(measurements);
            assertThat(index.catalog().measurements(some, new MeasurementRange(null, 2)))
                    .containsExactlyElementsOf(measurements.stream().limit(2).toList());
            assertThat(index.catalog().tagKeys(some, MeasurementRange.ALL).keySet())
                    .isEqualTo(measurements);
            assertThat(index.catalog().tagKeys(some, MeasurementRange.ALL).values())
                    .allMatch(Set.of("dc", "host")::equals);
            for (String after : measurements) {
                MeasurementRange next = new MeasurementRange(after, 1);
                List<String> following =
                        measurements.tailSet(after).stream().skip(1).limit(1).toList();
                assertThat(index.catalog().measurements(some, next))
                        .containsExactlyElementsOf(following);
                assertThat(index.catalog().tagKeys(some, next))
                        .isEqualTo(Maps.toMap(following, name -> Set.of("dc", "host")));
            }
            List<TagValue> listed = new ArrayList<>();
            Page<TagValue> page;
            do {
                TagValue last = listed.isEmpty() ? null : listed.get(listed.size() - 1);
                page =
                        index.catalog()
                                .tagValues(
                                        some,
                                        Optional.empty(),
                                        Set.of("host", "dc", "no"),
                                        new Page.Wanted<>(last, 3_000),
                                        Long.MAX_VALUE);
                listed.addAll(page.names());
            } while (page.more());
            assertThat(listed).containsExactlyElementsOf(values);
            SortedSet<SeriesKey> told = new TreeSet<>();
            index.catalog().forEachKey(some, (key, number) -> assertThat(told.add(key)).isTrue());
            assertThat(told).isEqualTo(keys);
        }
    }

    @Test
    void seriesInMemoryAreReadInTheOrderOfTheirKeys() throws IOException {
        newestMax = 1_000;
        try (SeriesIndex index = open(new SimulatedDirectory(new Random(1)))) {
            RoaringBitmap odd = new RoaringBitmap();
            SortedSet<SeriesKey> keys = new TreeSet<>();
            for (int number = 0; number < 300; number++) {
                int id = index.idOf(key(number));
                if (number % 2 == 1) {
                    odd.add(id);
                    keys.add(key(number));
                }
            }
            List<SeriesKey> all = new ArrayList<>();
            List<SeriesKey> first = new ArrayList<>();

            index.catalog().forEachToRead(odd, (key, number) -> all.add(key(number)));
            index.catalog().forEachToReadWhile(odd, (key, _) -> first.add(key) && first.size() < 3);

            assertThat(all).containsExactlyElementsOf(keys);
            assertThat(first).isEqualTo(all.subList(0, 3));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 10_000})
    void namesOfFewSeriesAmongManyAreReadFromTheirKeys(int inMemory) throws IOException {
        newestMax = inMemory;
        SeriesIndex index = open(new SimulatedDirectory(new Random(1)));
        number(index, 0, 4_000);
        int untagged = index.idOf(SeriesKey.ofCanonical("m0"));
        RoaringBitmap some = RoaringBitmap.bitmapOf(7, 14, 3_001, untagged);
        assertThat(
                        index.catalog()
                                .tagValues(
                                        some,
                                        Optional.empty(),
                                        Set.of("host"),
                                        Page.Wanted.all(),
                                        Long.MAX_VALUE)
                                .names())
                .containsExactly(
                        new TagValue("m0", "host", "h14"),
                        new TagValue("m0", "host", "h7"),
                        new TagValue("m5", "host", "h3001"));
        Page.Wanted<TagValue> second = new Page.Wanted<>(new TagValue("m0", "host", "h14"), 1);
        assertThat(
                        index.catalog()
                                .tagValues(
                                        some,
                                        Optional.empty(),
                                        Set.of("host"),
                                        second,
                                        Long.MAX_VALUE))
                .isEqualTo(new Page<>(List.of(new TagValue("m0", "host", "h7")), true));
    }

    @Test
    void measurementsWithTagsOfTheirOwnHaveThoseOfTheSeriesAskedFor() throws IOException {
        SeriesIndex index = open(new SimulatedDirectory(new Random(1)));
        RoaringBitmap some = new RoaringBitmap();
        Map<String, Set<String>> tags = new HashMap<>();
        for (int number = 0; number < 300; number++) {
            SeriesKey key =
                    SeriesKey.of("m" + number % 50, Map.of("a b" + number, "x", "job", "y"));
            int id = index.idOf(key);
            scheduler.runAll();
            if (number % 3 > 0) {
                some.add(id);
                tags.computeIfAbsent(key.measurement(), name -> new TreeSet<>())
                        .addAll(key.tags().keySet());
            }
        }
        assertThat(index.catalog().tagKeys(some, MeasurementRange.ALL)).isEqualTo(tags);
        Set<String> all = new TreeSet<>();
        tags.values().forEach(all::addAll);
        assertThat(
                        index.catalog()
                                .tagValues(
                                        some,
                                        Optional.empty(),
                                        all,
                                        Page.Wanted.all(),
                                        Long.MAX_VALUE)
                                .names())
                .hasSize(200 + 50)
                .isSorted()
                .contains(new TagValue("m1", "a b1", "x"))
                .doesNotContain(new TagValue("m3", "a b3", "x"));
    }
}
