package io.annealdb.query.show;

import com.google.common.collect.Lists;
import com.google.common.primitives.Longs;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.TagValue;
import io.annealdb.query.exec.Inquiry;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Asks shards for the names of the series that have a point in a range of time. Those that lie in
 * the range are asked for all their names, which each node merges.
 */
record NamesInTime(OpenShards open, long minTime, long maxTime) {
    /** Of a page of several shards, each gives so much at least. */
    private static final long PART_BYTES_MIN = 4 << 10;

    /**
     * Shards that a node merges get one part in so many of a small page, however little that is.
     */
    private static final int MERGED_PARTS_MAX = 64;

    /** Questions of one round trip; their pages may all be held at once. */
    private static final int QUESTIONS_MAX = 16;

    /** Some tags of some series. */
    record Tagged(SeriesPredicate series, Set<String> keys) {}

    /** Makes the question for the page that is wanted. */
    private interface Paged<T extends Page.Name<T>> {
        NameQuestion<Page<T>> of(Page.Wanted<T> wanted);
    }

    PagedNames.Source<SeriesKey> series(List<ShardSource> shards, SeriesPredicate where) {
        Paged<SeriesKey> question = wanted -> new NameQuestion.Series(where, wanted);
        return pages(shards, List.of(question));
    }

    /**
     * The values of all parts together.
     *
     * @param valuesMax as that of {@link NameQuestion.TagValues}
     */
    PagedNames.Source<TagValue> tagValues(
            List<ShardSource> shards, List<Tagged> parts, long valuesMax) {
        List<Paged<TagValue>> questions = new ArrayList<>();
        for (Tagged part : parts) {
            questions.add(wanted ->
                    new NameQuestion.TagValues(part.series, part.keys, wanted, valuesMax));
        }
        return pages(shards, questions);
    }

    /** Pages follow one another, so a question without names for one is not asked again. */
    private <T extends Page.Name<T>> PagedNames.Source<T> pages(
            List<ShardSource> shards, List<Paged<T>> questions) {
        Set<Paged<T>> unfinished = new LinkedHashSet<>(questions);
        return wanted -> {
            Page.Builder<T> merged = new Page.Builder<>(wanted);
            List<Paged<T>> asked = List.copyOf(unfinished);
            unfinished.clear();
            for (List<Paged<T>> some : Lists.partition(asked, QUESTIONS_MAX)) {
                long answers = Math.max(1, (long) shards.size() * some.size());
                long share = Math.max(PART_BYTES_MIN, wanted.bytesMax() / answers);
                long merging = wanted.bytesMax() / Math.min(answers, MERGED_PARTS_MAX);
                Page.Wanted<T> ofWhole = wanted.within(Longs.constrainToRange(merging, 1, share));
                Page.Wanted<T> ofCut = wanted.within(share);
                List<Inquiry<Page<T>>> inquiries = new ArrayList<>();
                for (Paged<T> question : some) {
                    Consumer<Page<T>> each =
                            part -> {
                                merged.add(part);
                                if (!part.names().isEmpty()) {
                                    unfinished.add(question);
                                }
                            };
                    inquiries.addAll(
                            inquiries(shards, question.of(ofWhole), question.of(ofCut), each));
                }
                open.ask(inquiries);
            }
            return merged.build();
        };
    }

    /**
     * @param each takes parts of the union; they may overlap
     */
    <A> void ask(List<ShardSource> shards, NameQuestion<A> question, Consumer<A> each) {
        open.ask(inquiries(shards, question, question, each));
    }

    /**
     * @param ofWhole for the shards within the range
     * @param ofCut for those that it cuts
     */
    private <A> List<Inquiry<A>> inquiries(
            List<ShardSource> shards,
            NameQuestion<A> ofWhole,
            NameQuestion<A> ofCut,
            Consumer<A> each) {
        Map<Boolean, List<ShardSource>> within =
                shards.stream()
                        .collect(
                                Collectors.partitioningBy(
                                        shard -> shard.isWithin(minTime, maxTime)));
        BiConsumer<ShardSource, A> parts = (shard, part) -> each.accept(part);
        return List.of(
                new Inquiry<>(within.get(true), new Question.Merged<>(ofWhole), parts),
                new Inquiry<>(
                        within.get(false), new Question.InTime<>(ofCut, minTime, maxTime), parts));
    }
}
