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
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.roaringbitmap.RoaringBitmap;

class TagSummariesTest extends ManyMetricsSets {
    private final TagSummaries summaries = new TagSummaries(new PostingsCache(1 << 20), tables);

    /** By metric and pod. */
    private RoaringBitmap series(BiPredicate<Integer, Integer> wanted) {
        RoaringBitmap some = new RoaringBitmap();
        int at = 0;
        for (int number : keys.keySet()) {
            if (wanted.test(at % METRICS, at / METRICS)) {
                some.add(number);
            }
            at++;
        }
        return some;
    }

    private static Arguments subset(String name, int left, BiPredicate<Integer, Integer> wanted) {
        return Arguments.of(name, left, wanted);
    }

    /** Each with the number of series that a summary leaves to be read. */
    static Stream<Arguments> subsets() {
        return Stream.of(
                subset("all", 0, (_, _) -> true),
                subset("the oldest pods have expired", 0, (_, pod) -> pod >= PODS - 12),
                subset("some measurements", 0, (metric, _) -> metric % 3 == 0),
                subset("one has lost values", 1, (metric, pod) -> metric != 3 || pod == 1),
                subset("one has lost a tag", 1, (metric, pod) -> metric != 7 || pod == 0),
                subset("the oldest pods", 20 * METRICS, (_, pod) -> pod < 20),
                subset("few series", METRICS, (_, pod) -> pod == PODS - 1));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("subsets")
    void aSummaryAndTheSeriesThatItLeavesHaveAllValues(
            String name, int leftCount, BiPredicate<Integer, Integer> wanted) throws IOException {
        SeriesSet file = set(WIDE);
        RoaringBitmap some = series(wanted);
        FirstValues page = new FirstValues(Page.Wanted.all(), Long.MAX_VALUE);

        RoaringBitmap left = summaries.addValues(file, some, TAGS, page);

        valuesOf(left, TAGS).forEach(page::add);
        assertThat(page.build().names()).isEqualTo(valuesOf(some, TAGS));
        assertThat(left.getCardinality()).isLessThanOrEqualTo(leftCount);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("subsets")
    void aSummaryAndTheSeriesThatItLeavesHaveAllTags(
            String name, int leftCount, BiPredicate<Integer, Integer> wanted) throws IOException {
        SeriesSet file = set(1);
        RoaringBitmap some = series(wanted);
        Map<String, SortedSet<String>> found = new HashMap<>();

        RoaringBitmap left = summaries.addTags(file, some, found);

        assertThat(withTagsOf(left, found)).isEqualTo(withTagsOf(some, new HashMap<>()));
        assertThat(left.getCardinality()).isEqualTo(leftCount);
    }

    private Map<String, SortedSet<String>> withTagsOf(
            RoaringBitmap some, Map<String, SortedSet<String>> tags) {
        forEachKey(
                some,
                key ->
                        tags.computeIfAbsent(key.measurement(), _ -> new TreeSet<>())
                                .addAll(key.tags().keySet()));
        return tags;
    }

    @Test
    void laterPagesReadNothing() throws IOException {
        SeriesSet file = set(1);
        List<TagValue> values = new ArrayList<>();
        Page<TagValue> page;
        int pages = 0;
        do {
            passes = 0;
            TagValue after = values.isEmpty() ? null : values.getLast();
            FirstValues first = new FirstValues(new Page.Wanted<>(after, 9_000), Long.MAX_VALUE);
            assertThat(summaries.addValues(file, file.numbers(), TAGS, first)).isEmpty();
            page = first.build();
            values.addAll(page.names());
            pages++;
        } while (page.more());

        assertThat(values).isEqualTo(valuesOf(file.numbers(), TAGS));
        assertThat(pages).isGreaterThan(1);
        assertThat(passes + keyReads).isZero();
    }

    @Test
    void aSummaryThatIsTooLargeIsTriedOnce() throws IOException {
        SeriesSet file = set(1);
        TagSummaries small = new TagSummaries(new PostingsCache(100_000), tables);
        FirstValues page = new FirstValues(Page.Wanted.all(), Long.MAX_VALUE);
        assertThat(small.addValues(file, file.numbers(), TAGS, page)).isEmpty();
        assertThat(small.addValues(file, file.numbers(), Set.of("pod"), page))
                .isEqualTo(file.numbers());
        passes = 0;

        assertThat(small.addValues(file, file.numbers(), Set.of("pod"), page))
                .isEqualTo(file.numbers());

        assertThat(passes).isZero();
        assertThat(page.build().names()).isEqualTo(valuesOf(file.numbers(), TAGS));
    }

    @Test
    void measurementsAreListedWhereMostHaveTheirWitnessAndAllFit() throws IOException {
        SeriesSet file = set(1);
        List<String> visited = new ArrayList<>();
        TagSummaries small = new TagSummaries(new PostingsCache(1_000), tables);

        assertThat(small.listsMeasurements(file, file.numbers(), visited::add)).isFalse();
        assertThat(
                        summaries.listsMeasurements(
                                file, series((_, pod) -> pod < PODS - 1), visited::add))
                .isFalse();
        RoaringBitmap some = series((metric, pod) -> metric > 1 || metric == 1 && pod == 0);
        assertThat(summaries.listsMeasurements(file, some, visited::add)).isTrue();

        assertThat(visited)
                .isEqualTo(
                        keys.values().stream()
                                .map(SeriesKey::measurement)
                                .filter(name -> !name.equals("m0"))
                                .distinct()
                                .sorted()
                                .toList());
    }
}
