package io.annealdb.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.TagValue;
import io.annealdb.points.regex.TextPattern;
import io.annealdb.storage.disk.SimulatedDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.roaringbitmap.RoaringBitmap;

/** Postings that span several containers of a file are intersected in place, the smallest first. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LargePostingsTest {
    private static final int IN_FILE = 140_000;
    private static final int SERIES = 150_000;

    private final SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
    private final List<SeriesKey> keys = new ArrayList<>();
    private SeriesIndex index;

    /** Measurements make bitmap containers, nodes array containers, environments run containers. */
    @BeforeAll
    void fill() throws IOException {
        index = TestIndexes.open(disk, "series/db");
        for (int number = 0; number < SERIES; number++) {
            int pod = number / 10;
            String env = pod % 3 == 2 ? "" : ",env=e" + pod % 3;
            keys.add(
                    SeriesKey.ofCanonical(
                            "m" + number % 10 + env + ",node=n" + number % 23 + ",pod=p" + pod));
            index.idOf(keys.get(number));
            if (number == IN_FILE) {
                index.pack();
            }
        }
    }

    @Test
    void aPredicateSelectsWhatItMatchesAmongFewOrMany() {
        Random random = new Random(2);
        for (int statement = 0; statement < 120; statement++) {
            SeriesPredicate predicate = predicate(random, 3);
            for (int shard = 0; shard < 3; shard++) {
                RoaringBitmap among = someSeries(random);
                int[] expected =
                        among.stream()
                                .filter(number -> predicate.matches(keys.get(number)))
                                .toArray();

                assertThat(index.catalog().select(predicate, among).toArray())
                        .as("%s", predicate)
                        .isEqualTo(expected);
                if (shard == 2) {
                    assertThat(
                                    RoaringBitmap.and(index.catalog().select(predicate), among)
                                            .toArray())
                            .as("%s", predicate)
                            .isEqualTo(expected);
                }
            }
        }
    }

    @Test
    void tagValuesAreThoseOfTheSeriesWhetherTheirMeasurementIsNamedOrNot() {
        Random random = new Random(3);
        for (int statement = 0; statement < 40; statement++) {
            RoaringBitmap some = index.catalog().select(measurement(3), someSeries(random));
            var expected =
                    some.stream()
                            .mapToObj(number -> new TagValue("m3", "node", "n" + number % 23))
                            .collect(Collectors.toSet());

            for (var named : List.of(Optional.of("m3"), Optional.<String>empty())) {
                assertThat(
                                index.catalog()
                                        .tagValues(
                                                some,
                                                named,
                                                Set.of("node"),
                                                Page.Wanted.all(),
                                                Long.MAX_VALUE)
                                        .names())
                        .containsExactlyInAnyOrderElementsOf(expected);
            }
        }
    }

    @Test
    void tagKeysAreThoseOfTheSeries() {
        RoaringBitmap withoutEnv =
                index.catalog()
                        .select(
                                new SeriesPredicate.TagIs("env", ""),
                                index.catalog().select(measurement(3)));
        for (RoaringBitmap some :
                List.of(withoutEnv.limit(3), withoutEnv.limit(3_000), withoutEnv)) {
            assertThat(index.catalog().tagKeysOf("m3", some)).containsExactly("node", "pod");
            some.add(135_003);
            assertThat(index.catalog().tagKeysOf("m3", some)).containsExactly("env", "node", "pod");
        }
    }

    @Test
    void aFileWithoutThePodIsNotAskedForTheMeasurement() {
        SeriesPredicate pod = new SeriesPredicate.TagIs("pod", "p14999");
        index.catalog().select(pod);
        index.postingsCache().clear();
        long reads = disk.reads();

        for (int number = 0; number < 10; number++) {
            assertThat(
                            index.catalog()
                                    .select(
                                            new SeriesPredicate.All(
                                                    List.of(measurement(number), pod))))
                    .containsExactly(149_990 + number);
        }
        assertThat(disk.reads()).isEqualTo(reads);
    }

    @Test
    void largePostingsAreReadOnceForManyQueries() {
        long reads = 0;
        for (int round = 0; round < 3; round++) {
            reads = disk.reads();
            for (int number = 0; number < 10; number++) {
                assertThat(index.catalog().select(measurement(number)).getCardinality())
                        .isEqualTo(SERIES / 10);
            }
        }
        assertThat(disk.reads()).isEqualTo(reads);
    }

    @Test
    void theListOfADashboardIsNotLookedUpForEachShard() {
        String pods =
                IntStream.range(0, 200)
                        .mapToObj(pod -> "p" + pod * 70)
                        .collect(Collectors.joining("|"));
        SeriesPredicate listed =
                new SeriesPredicate.TagMatches("pod", TextPattern.compile("^(?:" + pods + ")\\z"));
        assertThat(index.catalog().select(listed, RoaringBitmap.bitmapOfRange(0, 3_500)))
                .hasSize(50);
        assertThat(index.catalog().select(listed, RoaringBitmap.bitmapOfRange(3_500, 7_000)))
                .hasSize(50);
        long reads = disk.reads();

        assertThat(index.catalog().select(listed, RoaringBitmap.bitmapOfRange(7_000, 14_000)))
                .hasSize(100);
        assertThat(disk.reads()).isEqualTo(reads);
    }

    private static SeriesPredicate measurement(int number) {
        return new SeriesPredicate.MeasurementIs("m" + number);
    }

    private static RoaringBitmap someSeries(Random random) {
        int first = random.nextInt(SERIES);
        RoaringBitmap some =
                RoaringBitmap.bitmapOfRange(
                        first, Math.min(SERIES, first + (1L << random.nextInt(14))));
        random.ints(1L << random.nextInt(11), random.nextInt(SERIES), SERIES).forEach(some::add);
        return some;
    }

    private SeriesPredicate predicate(Random random, int depth) {
        return switch (random.nextInt(depth == 0 ? 7 : 16)) {
            case 0 -> measurement(random.nextInt(11));
            case 1 ->
                    new SeriesPredicate.MeasurementMatches(
                            pattern(random, "^(?:m1|m2)\\z", "[3-7]"));
            case 2 ->
                    new SeriesPredicate.TagIs(
                            "env", List.of("", "e0", "e1").get(random.nextInt(3)));
            case 3 ->
                    new SeriesPredicate.TagMatches(
                            "env", pattern(random, "^(?:|e1)\\z", ".*", ".+"));
            case 4 ->
                    new SeriesPredicate.TagMatches(
                            "node", pattern(random, "^(?:n1|n10|n2)\\z", "^n1", "^n1\\z|^n10|^n2"));
            case 5 -> new SeriesPredicate.SeriesIs(keys.get(random.nextInt(SERIES)));
            case 6 -> longList(random);
            case 7, 8 -> new SeriesPredicate.Not(predicate(random, depth - 1));
            case 9, 10, 11 ->
                    new SeriesPredicate.Any(
                            List.of(predicate(random, depth - 1), predicate(random, depth - 1)));
            default ->
                    new SeriesPredicate.All(
                            List.of(predicate(random, depth - 1), predicate(random, depth - 1)));
        };
    }

    /** What it matches is remembered for the next shard. */
    private static SeriesPredicate longList(Random random) {
        List<SeriesPredicate> parts =
                new ArrayList<>(List.of(new SeriesPredicate.TagIs("env", "")));
        random.ints(32, 0, SERIES / 10)
                .forEach(pod -> parts.add(new SeriesPredicate.TagIs("pod", "p" + pod)));
        return new SeriesPredicate.Any(parts);
    }

    private static TextPattern pattern(Random random, String... texts) {
        return TextPattern.compile(texts[random.nextInt(texts.length)]);
    }
}
