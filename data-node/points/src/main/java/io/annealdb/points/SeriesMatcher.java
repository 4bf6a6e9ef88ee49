package io.annealdb.points;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A predicate for many series: its lists of measurements, keys and values of tags are sets, and
 * alternatives of several parts are looked up by the value of a tag.
 */
public final class SeriesMatcher {
    private final Set<String> measurements = new HashSet<>();
    private final Set<SeriesKey> keys = new HashSet<>();
    private final Map<String, Set<String>> valuesByTag = new HashMap<>();
    private final List<Predicate<SeriesKey>> alternatives = new ArrayList<>();

    private final List<SeriesPredicate.All> conjunctions = new ArrayList<>();

    private SeriesMatcher() {}

    /** As {@link SeriesPredicate#matches}. */
    public static Predicate<SeriesKey> of(SeriesPredicate predicate) {
        if (predicate instanceof SeriesPredicate.Not not) {
            return of(not.inner()).negate();
        }
        if (predicate instanceof SeriesPredicate.All all) {
            List<Predicate<SeriesKey>> parts = Each.map(all.parts(), SeriesMatcher::of);
            return series -> !anySays(false, parts, series);
        }
        return predicate instanceof SeriesPredicate.Any any
                ? new SeriesMatcher().ofAny(any)
                : predicate::matches;
    }

    private Predicate<SeriesKey> ofAny(SeriesPredicate.Any any) {
        add(any);
        indexConjunctions();
        valuesByTag.forEach(
                (tag, values) -> alternatives.add(series -> values.contains(series.tag(tag))));
        return series ->
                keys.contains(series)
                        || !measurements.isEmpty() && measurements.contains(series.measurement())
                        || anySays(true, alternatives, series);
    }

    /** In any nesting: earlier releases send a tree of pairs. */
    private void add(SeriesPredicate alternative) {
        if (alternative instanceof SeriesPredicate.Any any) {
            any.parts().forEach(this::add);
        } else if (alternative instanceof SeriesPredicate.MeasurementIs one) {
            measurements.add(one.name());
        } else if (alternative instanceof SeriesPredicate.SeriesIs one) {
            keys.add(one.key());
        } else if (alternative instanceof SeriesPredicate.TagIs is) {
            valuesByTag.computeIfAbsent(is.tag(), tag -> new HashSet<>()).add(is.value());
        } else if (alternative instanceof SeriesPredicate.All all) {
            conjunctions.add(all);
        } else {
            alternatives.add(of(alternative));
        }
    }

    /** Each by its tag that has the most values among all. */
    private void indexConjunctions() {
        SetMultimap<String, String> values = HashMultimap.create();
        conjunctions.forEach(all -> tagsOf(all).forEach(is -> values.put(is.tag(), is.value())));
        Map<String, ListMultimap<String, Predicate<SeriesKey>>> byTag = new HashMap<>();
        for (SeriesPredicate.All all : conjunctions) {
            tagsOf(all)
                    .max(Comparator.comparingInt(is -> values.get(is.tag()).size()))
                    .ifPresentOrElse(
                            is ->
                                    byTag.computeIfAbsent(is.tag(), _ -> ArrayListMultimap.create())
                                            .put(is.value(), of(all)),
                            () -> alternatives.add(of(all)));
        }
        byTag.forEach((tag, byValue) ->
                alternatives.add(series -> anySays(true, byValue.get(series.tag(tag)), series)));
    }

    private static Stream<SeriesPredicate.TagIs> tagsOf(SeriesPredicate.All all) {
        return all.parts().stream()
                .filter(SeriesPredicate.TagIs.class::isInstance)
                .map(SeriesPredicate.TagIs.class::cast);
    }

    private static boolean anySays(
            boolean answer, List<Predicate<SeriesKey>> parts, SeriesKey series) {
        for (Predicate<SeriesKey> part : parts) {
            if (part.test(series) == answer) {
                return true;
            }
        }
        return false;
    }
}
