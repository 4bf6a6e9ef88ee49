package io.annealdb.query.show;

import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.TagValue;
import io.annealdb.query.exec.Inquiry;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Asks shards for the names of the series that have a point in a range of time. Those that lie in
 * the range are asked for all their names, which each node merges.
 */
record NamesInTime(OpenShards open, long minTime, long maxTime) {
    /** Of a page of several shards, each gives so much at least. */
    private static final long PART_BYTES_MIN = 4 << 10;

    PagedNames.Source<SeriesKey> series(List<ShardSource> shards, SeriesPredicate where) {
        return pages(shards, wanted -> new Question.Series(where, wanted));
    }

    /**
     * @param keys the tags asked for
     */
    PagedNames.Source<TagValue> tagValues(
            List<ShardSource> shards, SeriesPredicate where, Set<String> keys) {
        return pages(shards, wanted -> new Question.TagValues(where, keys, wanted));
    }

    private <T extends Page.Name<T>> PagedNames.Source<T> pages(
            List<ShardSource> shards, Function<Page.Wanted<T>, Question.Names<Page<T>>> question) {
        return wanted -> {
            long share = Math.max(PART_BYTES_MIN, wanted.bytesMax() / Math.max(1, shards.size()));
            Page.Builder<T> merged = new Page.Builder<>(wanted);
            ask(shards, question.apply(wanted.within(share)), merged::add);
            return merged.build();
        };
    }

    /**
     * @param each takes parts of the union; they may overlap
     */
    <A> void ask(List<ShardSource> shards, Question.Names<A> question, Consumer<A> each) {
        Map<Boolean, List<ShardSource>> within =
                shards.stream()
                        .collect(
                                Collectors.partitioningBy(
                                        shard -> shard.isWithin(minTime, maxTime)));
        BiConsumer<ShardSource, A> parts = (shard, part) -> each.accept(part);
        open.ask(
                List.of(
                        new Inquiry<>(within.get(true), new Question.Merged<>(question), parts),
                        new Inquiry<>(
                                within.get(false),
                                new Question.InTime<>(question, minTime, maxTime),
                                parts)));
    }
}
