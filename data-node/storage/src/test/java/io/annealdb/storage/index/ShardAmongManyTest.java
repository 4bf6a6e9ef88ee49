package io.annealdb.storage.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.MeasurementRange;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.regex.TextPattern;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.series.DamagedSeriesException;
import io.annealdb.storage.series.KeyRange;
import io.annealdb.storage.series.KeyWalk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.roaringbitmap.RoaringBitmap;

/** The index has the pods of many weeks; what a shard asks costs by the pods of its own. */
class ShardAmongManyTest {
    private static final String FOLDER = "series/db";
    private static final int WEEKS = 40;
    private static final int PODS = 500;

    private final SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
    private final Random random = new Random(2);
    private final List<SeriesKey> keys = new ArrayList<>();
    private SeriesIndex index;

    /** One file of all weeks but the last five, one of three, and two weeks in memory. */
    @BeforeEach
    void fill() throws IOException {
        index = TestIndexes.open(disk, FOLDER);
        for (int week = 0; week < WEEKS; week++) {
            if (week == WEEKS - 5 || week == WEEKS - 2) {
                index.pack();
            }
            addPods(PODS);
        }
    }

    private void addPods(int count) {
        for (int pod = 0; pod < count; pod++) {
            String name = "app" + pod % 20 + "-" + Long.toHexString(random.nextLong());
            keys.add(
                    SeriesKey.of(
                            "m" + pod % 2,
                            Map.of("app", "app" + pod % 20, pod % 50 == 7 ? "job" : "pod", name)));
            index.idOf(keys.get(keys.size() - 1));
        }
    }

    private static RoaringBitmap week(int week) {
        return RoaringBitmap.bitmapOfRange(week * PODS, (week + 1) * PODS);
    }

    /** From a few series to nearly all, near each other or not. */
    private RoaringBitmap someSeries() {
        RoaringBitmap some = new RoaringBitmap();
        int span = random.nextBoolean() ? keys.size() : 1 + random.nextInt(2 * PODS);
        int first = random.nextInt(keys.size() - span + 1);
        for (int left = 1 << random.nextInt(16); left > 0; left--) {
            some.add(first + random.nextInt(span));
        }
        return some;
    }

    private int[] sorted(int[] numbers) {
        return Arrays.stream(numbers)
                .boxed()
                .sorted(Comparator.comparing(keys::get))
                .mapToInt(n -> n)
                .toArray();
    }

    private RoaringBitmap matching(SeriesPredicate predicate, RoaringBitmap among) {
        return RoaringBitmap.bitmapOf(
                among.stream().filter(n -> predicate.matches(keys.get(n))).toArray());
    }

    private static SeriesPredicate pod(String pattern) {
        return new SeriesPredicate.TagMatches("pod", TextPattern.compile(pattern));
    }

    private SeriesPredicate predicate(int depth) {
        return switch (random.nextInt(depth == 0 ? 4 : 8)) {
            case 0 -> new SeriesPredicate.TagIs("app", "app" + random.nextInt(20));
            case 1 -> new SeriesPredicate.MeasurementIs("m" + random.nextInt(2));
            case 2, 3 ->
                    pod(List.of("7-", "^app1", "a$", ".*", ".+", "^$|f$").get(random.nextInt(6)));
            case 4 -> new SeriesPredicate.Not(predicate(depth - 1));
            case 5 -> new SeriesPredicate.Any(List.of(predicate(depth - 1), predicate(depth - 1)));
            default -> new SeriesPredicate.All(List.of(predicate(depth - 1), predicate(depth - 1)));
        };
    }

    /** By names in a file and in memory, and by the keys of few series. */
    @ParameterizedTest
    @CsvSource({"0, 30", "0, 1", "38, 40"})
    void aSearchCanBeEndedAndLeavesNothingHalfKnown(int fromWeek, int toWeek) {
        RoaringBitmap among = RoaringBitmap.bitmapOfRange(fromWeek * PODS, toWeek * PODS);
        SeriesPredicate search = pod("7-");
        assertThatThrownBy(() ->
                        index.catalog()
                                .select(
                                        search,
                                        among,
                                        () -> {
                                            throw new CancellationException();
                                        }))
                .isInstanceOf(CancellationException.class);
        assertThat(index.catalog().select(search, among)).isEqualTo(matching(search, among));
    }

    @ParameterizedTest
    @ValueSource(strings = {"7-", "^$|f$"})
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void seriesAreAddedAndPackedDuringASearchInMemory(String pattern) {
        RoaringBitmap newest = RoaringBitmap.or(week(WEEKS - 2), week(WEEKS - 1));
        SeriesPredicate search = pod(pattern);
        Runnable write =
                () -> {
                    addPods(2 * PODS);
                    assertThatCode(index::pack).doesNotThrowAnyException();
                };
        assertThat(
                        index.catalog()
                                .select(
                                        search,
                                        newest,
                                        () -> CompletableFuture.runAsync(write).join()))
                .isEqualTo(matching(search, newest));
        assertThat(keys).hasSizeGreaterThan(WEEKS * PODS);
        assertThat(index.catalog().select(search, week(WEEKS)))
                .isEqualTo(matching(search, week(WEEKS)));
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void seriesAreAddedWhileNamesInMemoryAreListed() {
        Predicate<String> afterAWrite =
                name ->
                        CompletableFuture.supplyAsync(
                                                () -> index.idOf(SeriesKey.ofCanonical(name + "x")))
                                        .join()
                                > 0;
        assertThat(index.catalog().measurements(week(WEEKS - 1), MeasurementRange.ALL, afterAWrite))
                .containsExactly("m0", "m1");
    }

    private long readsOf(Runnable work) {
        long before = disk.reads();
        work.run();
        return disk.reads() - before;
    }

    @Test
    void aPredicateSelectsTheSameWhateverItWasAskedBefore() {
        for (int statement = 0; statement < 40; statement++) {
            SeriesPredicate predicate = predicate(3);
            for (int shard = 0; shard < 6; shard++) {
                RoaringBitmap among =
                        random.nextBoolean()
                                ? someSeries()
                                : week(random.nextInt(keys.size() / PODS));
                assertThat(index.catalog().select(predicate, among))
                        .as("%s", predicate)
                        .isEqualTo(matching(predicate, among));
                addPods(3);
            }
            assertThat(index.catalog().select(predicate))
                    .as("%s", predicate)
                    .isEqualTo(matching(predicate, RoaringBitmap.bitmapOfRange(0, keys.size())));
        }
    }

    @Test
    void aStatementSearchesTheNamesOnceAndKeepsNothingForTheNext() {
        SeriesPredicate statement = pod("7-");
        for (int week = 0; week < 10; week++) {
            index.catalog().select(statement, week(week));
        }
        assertThat(readsOf(() -> index.catalog().select(statement, week(20)))).isZero();
        assertThat(readsOf(() -> index.catalog().select(pod("7-"), week(20)))).isPositive();
    }

    @Test
    void aNarrowConditionIsLookedUpOnceForAllShards() {
        SeriesPredicate statement = new SeriesPredicate.TagIs("app", "app3");
        for (int week = 0; week < 5; week++) {
            index.catalog().select(statement, week(week));
        }
        RoaringBitmap ofOtherFile = week(WEEKS - 4);
        assertThat(
                        readsOf(() ->
                                assertThat(index.catalog().select(statement, ofOtherFile))
                                        .isEqualTo(matching(statement, ofOtherFile))))
                .isZero();
    }

    @Test
    void theTagsOfAMeasurementAreThoseOfTheSeriesAskedAbout() {
        for (int round = 0; round < 60; round++) {
            keys.add(SeriesKey.ofCanonical("m1,t" + round + "=x"));
            int added = index.idOf(keys.get(keys.size() - 1));
            RoaringBitmap some = someSeries();
            some.add(added - random.nextInt(3));
            String name = "m" + random.nextInt(2);
            some = index.catalog().select(new SeriesPredicate.MeasurementIs(name), some);
            Set<String> expected = new TreeSet<>();
            some.forEach((int number) -> expected.addAll(keys.get(number).tags().keySet()));
            assertThat(index.catalog().tagKeysOf(name, some)).isEqualTo(expected);
        }
    }

    /** Shared and further bytes take more than one byte to count. */
    @Test
    void aFewLongKeysAreReadAmongMany() throws IOException {
        int first = keys.size();
        for (int pod = 0; pod < 1_000; pod++) {
            keys.add(
                    SeriesKey.ofCanonical(
                            "long,a="
                                    + "x".repeat(random.nextInt(5) * 90)
                                    + random.nextInt(30)
                                    + "y".repeat(random.nextInt(300))
                                    + ",b="
                                    + pod));
            index.idOf(keys.get(first + pod));
        }
        index.pack();
        for (int from = first; from < keys.size(); from += 50) {
            List<SeriesKey> read = new ArrayList<>();
            index.catalog()
                    .forEachKey(
                            RoaringBitmap.bitmapOfRange(from, from + 50),
                            (key, number) -> read.add(key));
            assertThat(read).containsExactlyInAnyOrderElementsOf(keys.subList(from, from + 50));
        }
    }

    @Test
    void filesWithoutASeriesOfTheShardAreNotRead() {
        assertThat(
                        readsOf(() ->
                                assertThat(index.catalog().select(pod("7-"), week(WEEKS - 1)))
                                        .isNotEmpty()))
                .isZero();
    }

    @Test
    void anySeriesAreWalkedInOrderAndInParts() {
        for (int round = 0; round < 60; round++) {
            RoaringBitmap some = someSeries();
            int[] expected = sorted(some.toArray());
            try (SeriesListing listing = index.catalog().listing()) {
                OrderedSeries series = listing.inOrder(some);
                assertThat(series.numbers()).isEqualTo(expected);
                List<SeriesKey> walked = new ArrayList<>();
                for (KeyRange part : series.parts(1 + random.nextInt(8))) {
                    for (KeyWalk walk = series.walk(part); walk.next(); ) {
                        walked.add(walk.series());
                    }
                }
                assertThat(walked).isEqualTo(Arrays.stream(expected).mapToObj(keys::get).toList());
                IntFunction<SeriesKey> inOrder = listing.keysInOrder(some);
                assertThat(Arrays.stream(expected).mapToObj(inOrder).toList()).isEqualTo(walked);
            }
        }
    }

    @Test
    void theKeysOfAWeekAreNotReadOneByOne() {
        List<SeriesKey> read = new ArrayList<>();
        assertThat(
                        readsOf(() ->
                                index.catalog()
                                        .forEachKey(week(3), (key, number) -> read.add(key))))
                .isLessThan(PODS / 4);
        assertThat(read).containsExactlyInAnyOrderElementsOf(keys.subList(3 * PODS, 4 * PODS));
    }

    @Test
    void partsHaveAboutAsManyOfTheSeriesThatAreWanted() {
        RoaringBitmap some =
                index.catalog().select(new SeriesPredicate.MeasurementIs("m0"), week(3));
        try (SeriesListing listing = index.catalog().listing()) {
            OrderedSeries series = listing.inOrder(some);
            assertThat(series.parts(4))
                    .hasSize(4)
                    .allSatisfy(part -> {
                        int count = 0;
                        for (KeyWalk walk = series.walk(part); walk.next(); ) {
                            count++;
                        }
                        assertThat(count).isBetween(PODS / 16, PODS / 4);
                    });
        }
    }

    @Test
    void aDamagedPlaceIsNoticedAtTheFirstRead() throws IOException {
        damagePlaceOf(3 * PODS);
        assertThatThrownBy(() -> index.catalog().forEachKey(week(3), (key, number) -> {}))
                .isInstanceOf(DamagedSeriesException.class);
    }

    @Test
    void aPlaceThatIsDamagedLaterIsNoticedToo() throws IOException {
        index.catalog().forEachKey(week(3), (key, number) -> {});
        damagePlaceOf(3 * PODS);
        assertThatThrownBy(() -> index.catalog().forEachKey(week(3), (key, number) -> {}))
                .isInstanceOf(DamagedSeriesException.class);
    }

    /** In the first file; its end says where the places stand, as docs/format/series.md has it. */
    private void damagePlaceOf(int number) throws IOException {
        String file =
                FOLDER
                        + "/"
                        + disk.list(FOLDER).stream()
                                .filter(name -> name.endsWith(".series"))
                                .sorted()
                                .findFirst()
                                .orElseThrow();
        byte[] content = disk.contentOf(file);
        long places =
                ByteBuffer.wrap(content)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .getLong(content.length - 9 - 3 * 16);
        disk.flipBit(file, Byte.SIZE * (places + (long) Integer.BYTES * number));
    }
}
