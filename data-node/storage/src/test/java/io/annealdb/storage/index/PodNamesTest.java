package io.annealdb.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSketch;
import io.annealdb.points.TagValue;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.series.PostingsCache;
import io.annealdb.storage.series.SeriesFile;
import io.annealdb.storage.series.SeriesSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.roaringbitmap.RoaringBitmap;

/** Counts and a few names of many pods, in files and in memory: the cost goes with the answer. */
class PodNamesTest {
    private static final int HOSTS = 20;

    private final SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
    private final Random random = new Random(2);
    private final List<SeriesKey> keys = new ArrayList<>();
    private SeriesIndex index;

    @BeforeEach
    void open() throws IOException {
        index = TestIndexes.open(disk, "series/db");
    }

    private void add(String pod) {
        String host = "h" + keys.size() % HOSTS;
        keys.add(SeriesKey.of("m", Map.of("host", host, "pod", pod)));
        index.idOf(keys.get(keys.size() - 1));
    }

    private void addPods(int count) {
        for (int pod = 0; pod < count; pod++) {
            add(Long.toHexString(random.nextLong()));
        }
    }

    private RoaringBitmap series(IntPredicate wanted) {
        return RoaringBitmap.bitmapOf(IntStream.range(0, keys.size()).filter(wanted).toArray());
    }

    private RoaringBitmap all() {
        return series(number -> true);
    }

    @Test
    void aSketchIsThatOfAllKeysWhileSeriesAreAdded() throws IOException {
        addPods(40_000);
        assertSketches();
        addPods(1_000);
        assertSketches();
        addPods(15_000);
        assertSketches();
        index.pack();
        addPods(34_000);
        assertSketches();
    }

    private void assertSketches() {
        int size = keys.size();
        for (RoaringBitmap some :
                List.of(
                        all(),
                        series(number -> number % 4 == 0),
                        series(number -> number > size - 15_000),
                        series(number -> number % 100 == 0))) {
            SeriesSketch expected = new SeriesSketch();
            some.forEach((int number) -> expected.add(keys.get(number)));
            try (SeriesListing listing = index.catalog().listing()) {
                assertThat(listing.sketch(some)).isEqualTo(expected);
            }
        }
    }

    @Test
    void newestKeysThatAreNotWantedAreSkipped() {
        addPods(2_000);
        SeriesKey last = keys.stream().sorted().toList().get(2);
        List<SeriesKey> visited = new ArrayList<>();

        index.catalog()
                .forEachKey(
                        all(), null, (key, number) -> visited.add(key) && key.compareTo(last) <= 0);

        assertThat(visited).hasSizeLessThan(100);
        assertThat(visited).filteredOn(key -> key.compareTo(last) <= 0).hasSize(3);
    }

    @Test
    void newestNamesThatAreNotWantedAreSkipped() {
        NamePostings names = new NamePostings();
        for (int number = 0; number < 200; number++) {
            byte[] name = {(byte) ('a' + number % 20), (byte) ('a' + number / 20)};
            names.add(name, 0, name.length, number);
        }
        List<String> visited = new ArrayList<>();

        names.forEach(names.ofAll(), null, name -> visited.add(name) && name.compareTo("ac") <= 0);

        assertThat(visited).containsExactly("aa", "ba", "ab", "ac", "ad");
    }

    /** By its bytes the emoji is the last of them, as a text the first. */
    @Test
    void theFirstValueIsFoundInTheOrderOfTexts() {
        List.of("Ａ", "Ｂ", "😀").forEach(this::add);
        addPodsAbove();

        assertThat(pods(all(), 1)).containsExactly("😀");
    }

    /** So many that the values are read, not the keys. */
    private void addPodsAbove() {
        for (int pod = 0; pod < 100; pod++) {
            add("Ｚ" + pod / HOSTS);
        }
    }

    @Test
    void thePodsOfOneHostAreReadFromTheirKeys() throws IOException {
        addPods(20_000);
        index.pack();
        RoaringBitmap ofHost = index.catalog().select(new SeriesPredicate.TagIs("host", "h3"));
        RoaringBitmap scattered = series(number -> number % (HOSTS - 1) == 0);

        assertThat(pods(ofHost, Long.MAX_VALUE)).isEqualTo(podsOf(ofHost));
        assertThat(pods(scattered, Long.MAX_VALUE)).isEqualTo(podsOf(scattered));
        assertThat(readsKeys(ofHost, Long.MAX_VALUE)).isTrue();
        assertThat(readsKeys(ofHost, 3)).as("the first values come soon").isFalse();
        assertThat(readsKeys(scattered, Long.MAX_VALUE)).as("in all chunks").isFalse();
    }

    @Test
    void theFirstValuesOfFewSeriesAreTriedBeforeTheirKeys() throws IOException {
        addPods(40_000);
        index.pack();
        RoaringBitmap spread = series(number -> number % 67 == 0);
        RoaringBitmap last = series(number -> keys.get(number).tag("pod").compareTo("fc") > 0);

        assertThat(pods(spread, 2)).isEqualTo(podsOf(spread).subList(0, 2));
        assertThat(pods(last, 2)).isEqualTo(podsOf(last).subList(0, 2));
        assertThat(readsKeys(spread, 2)).isFalse();
        assertThat(readsKeys(spread, Long.MAX_VALUE)).isTrue();
        assertThat(readsKeys(last, 2)).as("the attempt is given up").isTrue();
    }

    private boolean readsKeys(RoaringBitmap some, long valuesMax) {
        SeriesFile file = index.catalog().pinned().get(0);
        Set<String> calls = new HashSet<>();
        SeriesSet watched =
                Reflection.newProxy(
                        SeriesSet.class,
                        (proxy, method, arguments) -> {
                            calls.add(method.getName());
                            return method.invoke(file, arguments);
                        });
        FirstValues page = new FirstValues(Page.Wanted.all(), valuesMax);
        new SubsetValues(
                        watched,
                        new MeasurementTables(new PostingsCache(0)),
                        some,
                        Set.of("pod"),
                        page)
                .addAll(Optional.of("m"));
        file.unpin();
        return calls.contains("forEach") || calls.contains("forEachOf");
    }

    private List<String> podsOf(RoaringBitmap some) {
        return some.stream().mapToObj(number -> keys.get(number).tag("pod")).sorted().toList();
    }

    private List<String> pods(RoaringBitmap some, long valuesMax) {
        return index
                .catalog()
                .tagValues(some, Optional.of("m"), Set.of("pod"), Page.Wanted.all(), valuesMax)
                .names()
                .stream()
                .map(TagValue::value)
                .toList();
    }
}
