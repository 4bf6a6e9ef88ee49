package io.annealdb.query.show;

import io.annealdb.points.Page;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.TagValue;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * The names in a shard whose series have a point in a range of time. A shard that lies in the range
 * is asked for names alone. Of another one the last row in the range is asked of each series, which
 * the statistics of a block mostly tell.
 */
record NamesInTime(long minTime, long maxTime) {
    /** Of a page of several shards, each gives so much at least. */
    private static final long PART_BYTES_MIN = 4 << 10;

    List<PagedNames.Source<SeriesKey>> series(
            OpenShards open,
            List<ShardSource> shards,
            SeriesPredicate where,
            LongConsumer holding) {
        return sources(
                open,
                shards,
                wanted -> new Question.Series(where, wanted),
                shard -> new HeldNames<>(holding, found -> forEach(shard, where, found)));
    }

    /**
     * @param within what a shard that lies in the range is asked
     * @param partly finds the names of one that does not
     */
    private <T extends Page.Name<T>> List<PagedNames.Source<T>> sources(
            OpenShards open,
            List<ShardSource> shards,
            Function<Page.Wanted<T>, Question.Names<Page<T>>> within,
            Function<ShardSource, PagedNames.Source<T>> partly) {
        Map<Boolean, List<ShardSource>> inRange = inRange(shards);
        List<PagedNames.Source<T>> all = new ArrayList<>();
        if (!inRange.get(true).isEmpty()) {
            all.add(wanted -> page(open, inRange.get(true), wanted, within));
        }
        inRange.get(false).forEach(shard -> all.add(partly.apply(shard)));
        return all;
    }

    private Map<Boolean, List<ShardSource>> inRange(List<ShardSource> shards) {
        return shards.stream()
                .collect(Collectors.partitioningBy(shard -> shard.isWithin(minTime, maxTime)));
    }

    /** Asks all shards at once. */
    private static <T extends Page.Name<T>> Page<T> page(
            OpenShards open,
            List<ShardSource> shards,
            Page.Wanted<T> wanted,
            Function<Page.Wanted<T>, Question.Names<Page<T>>> question) {
        long share = Math.max(PART_BYTES_MIN, wanted.bytesMax() / shards.size());
        Page.Builder<T> merged = new Page.Builder<>(wanted);
        open.askMerged(shards, question.apply(wanted.within(share)), merged::add);
        return merged.build();
    }

    /**
     * @param each takes what each shard holds: by measurement, the tags
     */
    void tagKeys(
            OpenShards open,
            List<ShardSource> shards,
            SeriesPredicate where,
            Consumer<SortedMap<String, SortedSet<String>>> each) {
        Map<Boolean, List<ShardSource>> within = inRange(shards);
        open.askMerged(within.get(true), new Question.TagKeys(where), each);
        within.get(false).forEach(shard -> each.accept(tagKeys(shard, where)));
    }

    private SortedMap<String, SortedSet<String>> tagKeys(ShardSource shard, SeriesPredicate where) {
        SortedMap<String, SortedSet<String>> tags = new TreeMap<>();
        forEach(
                shard,
                where,
                key ->
                        tags.computeIfAbsent(key.measurement(), name -> new TreeSet<>())
                                .addAll(key.tags().keySet()));
        return tags;
    }

    /**
     * @param keys the tags asked for
     */
    List<PagedNames.Source<TagValue>> tagValues(
            OpenShards open,
            List<ShardSource> shards,
            SeriesPredicate where,
            Set<String> keys,
            LongConsumer holding) {
        return sources(
                open,
                shards,
                wanted -> new Question.TagValues(where, keys, wanted),
                shard ->
                        new HeldNames<>(
                                holding,
                                found ->
                                        forEach(
                                                shard,
                                                where,
                                                series -> tell(series, keys, found))));
    }

    private static void tell(SeriesKey series, Set<String> keys, Consumer<TagValue> found) {
        for (String key : keys) {
            String value = series.tag(key);
            if (!value.isEmpty()) {
                found.accept(new TagValue(series.measurement(), key, value));
            }
        }
    }

    private void forEach(ShardSource shard, SeriesPredicate where, Consumer<SeriesKey> each) {
        List<String> fields =
                shard.ask(new Question.FieldsByMeasurement(where)).values().stream()
                        .flatMap(ofOne -> ofOne.keySet().stream())
                        .distinct()
                        .toList();
        Iterator<SeriesColumns> last =
                shard.scan(
                        new ShardContent.Scan(
                                where, fields, minTime, maxTime, false, 1, List.of()));
        while (last.hasNext()) {
            each.accept(last.next().series());
        }
    }
}
