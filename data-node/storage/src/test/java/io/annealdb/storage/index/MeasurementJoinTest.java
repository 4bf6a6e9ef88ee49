package io.annealdb.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.TagValue;
import io.annealdb.storage.series.PostingsCache;
import io.annealdb.storage.series.SeriesSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.roaringbitmap.RoaringBitmap;

/** The tags and values of many measurements, in a head and in files of far-flung numbers. */
class MeasurementJoinTest extends ManyMetricsSets {
    private List<TagValue> paged(
            SeriesSet set, RoaringBitmap some, Set<String> tags, long bytes, long valuesMax) {
        List<TagValue> values = new ArrayList<>();
        Page<TagValue> page;
        do {
            TagValue after = values.isEmpty() ? null : values.getLast();
            FirstValues first = new FirstValues(new Page.Wanted<>(after, bytes), valuesMax);
            new SubsetValues(set, tables, some, tags, first).addAll(Optional.empty());
            page = first.build();
            values.addAll(page.names());
        } while (page.more());
        return values;
    }

    private static List<TagValue> firstOfEach(List<TagValue> values, long count) {
        Map<String, Integer> seen = new HashMap<>();
        return values.stream()
                .filter(value -> seen.merge(value.measurement(), 1, Integer::sum) <= count)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"0, 60", "1, 100", "500, 60"})
    void tagKeysAreFoundWithoutAKey(int gap, int percent) throws IOException {
        SeriesSet set = set(gap);
        RoaringBitmap some = random(percent);
        Map<String, Set<String>> expected = new HashMap<>();
        forEachKey(
                some,
                key ->
                        expected.computeIfAbsent(key.measurement(), _ -> new TreeSet<>())
                                .addAll(key.tags().keySet()));

        Map<String, SortedSet<String>> found = new HashMap<>();
        expected.keySet().forEach(name -> found.put(name, new TreeSet<>()));

        new SubsetTags(set, tables, some).addTo(found);

        assertThat(found).isEqualTo(expected);
        assertThat(keyReads).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, 60", "1, 100", "500, 60"})
    void theValuesOfMostMeasurementsAreFoundWithoutTheirKeys(int gap, int percent)
            throws IOException {
        SeriesSet set = set(gap);
        RoaringBitmap some = random(percent);

        assertThat(paged(set, some, TAGS, 1 << 20, Long.MAX_VALUE)).isEqualTo(valuesOf(some, TAGS));
        assertThat(keyReads).isLessThan(METRICS / 10);
    }

    @ParameterizedTest
    @CsvSource({"0, 20000, 9999", "500, 20000, 9999", "0, 9000, 2", "500, 90000, 3"})
    @Tag("long")
    void pagesAndLimitsLoseNoValue(int gap, long bytes, long valuesMax) throws IOException {
        SeriesSet set = set(gap);
        RoaringBitmap some = random(70);

        for (Set<String> tags : List.of(TAGS, Set.of("pod", "zone"))) {
            assertThat(firstOfEach(paged(set, some, tags, bytes, valuesMax), valuesMax))
                    .isEqualTo(firstOfEach(valuesOf(some, tags), valuesMax));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {100, 20_000})
    void aJoinGivesUpTheMeasurementsThatOutgrowItsPage(long bytes) throws IOException {
        SeriesSet set = set(WIDE);
        List<String> names =
                keys.values().stream().map(SeriesKey::measurement).distinct().sorted().toList();
        FirstValues page = new FirstValues(new Page.Wanted<>(null, bytes), Long.MAX_VALUE);

        int joined =
                new JoinedValues(names, page)
                        .addAll(set, tables, set.numbers(), new String[] {"pod"});

        long bytesOfOne = PODS * new TagValue("", "", "p10").heapBytes();
        assertThat(joined).isEqualTo(bytes / bytesOfOne);
        assertThat(valuesOf(set.numbers(), Set.of("pod")).subList(0, joined * PODS))
                .containsAll(page.build().names());
    }

    /** The first keys name all of five; of a hundred they name some, and postings the others. */
    @ParameterizedTest
    @CsvSource({"0, 5, 5", "1, 5, 5", "0, 100, 16", "500, 100, 16"})
    void eachOfSomeMeasurementsIsVisitedOnce(int gap, int count, int keysRead) throws IOException {
        SeriesSet set = set(gap);
        List<String> names =
                keys.values().stream().limit(count).map(SeriesKey::measurement).toList();
        List<String> visited = new ArrayList<>();

        new SubsetNames(set, tables, set.measurements().ofAny(names))
                .forEachMeasurement(null, visited::add);

        assertThat(visited).containsExactlyInAnyOrderElementsOf(names);
        assertThat(keyReads).isEqualTo(keysRead);
    }

    @ParameterizedTest
    @CsvSource({"0, 100", "0, 3", "1, 100", "1, 30"})
    void theTableOfOneJoinServesLaterOnesOfOtherSeries(int gap, int percent) throws IOException {
        SeriesSet set = set(gap);
        paged(set, random(60), TAGS, 1 << 20, Long.MAX_VALUE);
        RoaringBitmap some = random(percent);
        Set<String> job = Set.of("job");
        SortedSet<String> names = new TreeSet<>();
        forEachKey(some, key -> names.add(key.measurement()));
        List<String> visited = new ArrayList<>();
        passes = 0;
        keyReads = 0;

        new SubsetNames(set, tables, some).forEachMeasurement(null, visited::add);

        assertThat(visited).containsExactlyElementsOf(names);
        assertThat(paged(set, some, job, 1 << 20, Long.MAX_VALUE)).isEqualTo(valuesOf(some, job));
        assertThat(passes).as("over the values alone").isEqualTo(1);
        assertThat(keyReads).isZero();
    }

    @Test
    void aHeadThatHasGrownGetsAnotherTable() {
        SeriesHead head = new SeriesHead(0);
        head.add(key(1, 0));
        HeadView earlier = new HeadView(head, this);
        assertThat(tables.load(earlier).orElseThrow().size()).isEqualTo(1);
        assertThat(tables.cached(new HeadView(head, this))).isPresent();

        int added = head.add(key(0, 0));

        HeadView later = new HeadView(head, this);
        assertThat(tables.cached(later)).isEmpty();
        MeasurementTable table = tables.load(later).orElseThrow();
        assertThat(table.name(table.entryOf(added))).isEqualTo("m0");
        assertThat(tables.load(earlier).orElseThrow().entryOf(added))
                .isEqualTo(MeasurementTable.NONE);
    }

    @Test
    void aTableWhoseNamesAreTooLargeIsNotCached() throws IOException {
        SeriesSet set = set(1);
        MeasurementTables small =
                new MeasurementTables(
                        new PostingsCache(2 * MeasurementTable.entryBytes(set.numbers())));

        small.load(set);

        assertThat(small.load(set)).isEmpty();
        assertThat(passes).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "0, 30", "0, 12000", "500, 1", "500, 30", "500, 12000"})
    void theTagsOfAllMeasurementsAreThoseOfTheSeries(int gap, int count) throws IOException {
        SeriesSet set = set(gap);
        RoaringBitmap some = set.numbers().limit(count);
        Set<String> expected = new TreeSet<>();
        forEachKey(some, key -> expected.addAll(key.tags().keySet()));
        Set<String> found = new TreeSet<>();

        new SubsetTags(set, tables, some).addAll(found);

        assertThat(found).isEqualTo(expected);
        assertThat(passes).isZero();
    }

    @Test
    void aPageThatFewMeasurementsFillIsReadFromTheirKeys() throws IOException {
        SeriesSet set = set(1);
        int measurements = 15;
        long bytes = measurements * PODS * new TagValue("", "", "p10").heapBytes();
        FirstValues page = new FirstValues(new Page.Wanted<>(null, bytes), Long.MAX_VALUE);
        Set<String> tags = Set.of("pod", "job", "l1", "l2", "l3");

        new SubsetValues(set, tables, set.numbers(), tags, page).addAll(Optional.empty());

        assertThat(page.build().more()).isTrue();
        assertThat(passes).isZero();
    }

    @Test
    void aLimitThatEndsEachMeasurementEarlyNeedsNoPassOverAllValues() throws IOException {
        Map<SeriesKey, Integer> sorted = new TreeMap<>();
        Postings postings = new Postings();
        for (int number = 0; number < 40_000; number++) {
            SeriesKey key = SeriesKey.ofCanonical("m" + number % 40 + ",id=" + (100_000 + number));
            sorted.put(key, number);
            postings.add(key, number);
        }
        SeriesSet set = file(sorted, postings);

        assertThat(paged(set, set.numbers(), Set.of("id"), 1 << 20, 1)).hasSize(40);
        assertThat(passes).isZero();
    }

    /** In a head values come as they were written: p10 after p9. */
    @ParameterizedTest
    @ValueSource(ints = {IN_MEMORY, 1, WIDE})
    void aJoinUnderALimitKeepsTheFirstValuesInWhateverOrderTheyCome(int gap) throws IOException {
        SeriesSet set = set(gap);
        List<String> names =
                keys.values().stream().map(SeriesKey::measurement).distinct().sorted().toList();
        FirstValues page = new FirstValues(Page.Wanted.all(), 3);

        new JoinedValues(names, page)
                .addAll(set, tables, set.numbers(), new String[] {"pod", "zone"});

        assertThat(page.build().names())
                .isEqualTo(firstOfEach(valuesOf(set.numbers(), Set.of("pod", "zone")), 3));
    }

    @Test
    void measurementsBeyondThoseOfAJoinHaveTheirValuesToo() {
        SeriesHead head = new SeriesHead(0);
        for (int metric = 0; metric < MeasurementTable.MEASUREMENTS_MAX + 5_000; metric++) {
            SeriesKey key = SeriesKey.ofCanonical("m" + metric + ",job=j" + metric % 3);
            keys.put(head.add(key), key);
        }

        assertThat(paged(head, head.numbers(), TAGS, 1 << 24, Long.MAX_VALUE))
                .isEqualTo(valuesOf(head.numbers(), TAGS));
    }
}
