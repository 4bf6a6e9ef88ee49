package io.annealdb.points;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The names of the series that have a point in a range of time, for a copy that cannot tell them
 * itself: a scan reads the last row in the range of each series.
 *
 * @param fields as {@link NameSource#fieldsByMeasurement}, of all times
 * @param scan gives all runs of a scan
 * @param minTime ns, included
 * @param maxTime ns, included
 */
public record ScannedNames(
        Function<SeriesPredicate, SortedMap<String, Map<String, Set<FieldType>>>> fields,
        BiConsumer<ShardContent.Scan, Consumer<SeriesColumns>> scan,
        long minTime,
        long maxTime)
        implements NameSource {
    private void forEach(SeriesPredicate where, Consumer<SeriesKey> each) {
        List<String> all =
                fields.apply(where).values().stream()
                        .flatMap(ofOne -> ofOne.keySet().stream())
                        .distinct()
                        .toList();
        scan.accept(
                new ShardContent.Scan(where, all, minTime, maxTime, false, 1, List.of()),
                run -> each.accept(run.series()));
    }

    @Override
    public SortedSet<String> measurements(SeriesPredicate predicate) {
        return new TreeSet<>(tagKeys(predicate).keySet());
    }

    @Override
    public Page<SeriesKey> series(SeriesPredicate predicate, Page.Wanted<SeriesKey> wanted) {
        Page.Builder<SeriesKey> page = new Page.Builder<>(wanted.large());
        forEach(predicate, page::add);
        return page.build();
    }

    @Override
    public SortedMap<String, SortedSet<String>> tagKeys(SeriesPredicate predicate) {
        SortedMap<String, SortedSet<String>> tags = new TreeMap<>();
        forEach(
                predicate,
                key ->
                        tags.computeIfAbsent(key.measurement(), name -> new TreeSet<>())
                                .addAll(key.tags().keySet()));
        return tags;
    }

    @Override
    public Page<TagValue> tagValues(
            SeriesPredicate predicate, Set<String> keys, Page.Wanted<TagValue> wanted) {
        Page.Builder<TagValue> page = new Page.Builder<>(wanted.large());
        forEach(predicate, series -> TagValue.forEachOf(series, keys, page::add));
        return page.build();
    }

    @Override
    public SortedMap<String, Map<String, Set<FieldType>>> fieldsByMeasurement(
            SeriesPredicate predicate,
            MeasurementRange range,
            UnaryOperator<Map<String, Set<FieldType>>> narrow) {
        Function<String, Map<String, Set<FieldType>>> all = fields.apply(predicate)::get;
        return NameSource.fieldsOf(measurements(predicate), range, all.andThen(narrow));
    }
}
