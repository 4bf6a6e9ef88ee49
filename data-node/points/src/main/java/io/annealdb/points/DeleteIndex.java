package io.annealdb.points;

import io.annealdb.points.regex.Prefix;
import io.annealdb.points.regex.TextPattern;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds the deletes of a series without trying each: whoever cleans up drops thousands of hosts one
 * by one, and a shard keeps these deletes until it is rewritten. Each is filed under names of which
 * all its series have one. Immutable.
 */
public final class DeleteIndex {
    /**
     * A name that a series may have.
     *
     * @param tag null for a measurement
     */
    private record Name(String tag, String value) {}

    private final List<Delete> deletes;

    /** Positions in {@link #deletes}, ascending. */
    private final Map<Name, List<Integer>> byName = new HashMap<>();

    private final List<Integer> unnamed = new ArrayList<>();
    private final String[] tags;
    private final KeyPartFilter filter;

    /** Of all deletes: a scan of other times looks at no series. */
    private final long minTime;

    private final long maxTime;

    /**
     * Of each delete; equal ones in a row are one object, as those of a DELETE that is repeated
     * each hour.
     */
    private final List<Predicate<SeriesKey>> matchers = new ArrayList<>();

    public DeleteIndex(List<Delete> deletes) {
        this.deletes = List.copyOf(deletes);
        this.minTime = deletes.stream().mapToLong(Delete::minTime).min().orElse(Long.MAX_VALUE);
        this.maxTime = deletes.stream().mapToLong(Delete::maxTime).max().orElse(Long.MIN_VALUE);
        for (int position = 0; position < deletes.size(); position++) {
            SeriesPredicate series = deletes.get(position).series();
            boolean repeated = position > 0 && series.equals(deletes.get(position - 1).series());
            matchers.add(repeated ? matchers.get(position - 1) : SeriesMatcher.of(series));
            Optional<List<Name>> names = names(series);
            if (names.isEmpty()) {
                unnamed.add(position);
            }
            for (Name name : Set.copyOf(names.orElse(List.of()))) {
                byName.computeIfAbsent(name, first -> new ArrayList<>(1)).add(position);
            }
        }
        tags =
                byName.keySet().stream()
                        .map(Name::tag)
                        .filter(tag -> tag != null)
                        .distinct()
                        .sorted()
                        .toArray(String[]::new);
        filter = new KeyPartFilter(byName.size());
        byName.keySet().forEach(name -> filter.add(name.tag, name.value));
    }

    /** Each series that matches has one of them; empty if there are no such names. */
    private Optional<List<Name>> names(SeriesPredicate predicate) {
        if (predicate instanceof SeriesPredicate.MeasurementIs is) {
            return Optional.of(List.of(new Name(null, is.name())));
        }
        if (predicate instanceof SeriesPredicate.TagIs is) {
            return Optional.of(List.of(new Name(is.tag(), is.value())));
        }
        if (predicate instanceof SeriesPredicate.TagMatches matches) {
            return names(matches.tag(), matches.pattern());
        }
        if (predicate instanceof SeriesPredicate.All all) {
            List<List<Name>> options = new ArrayList<>();
            for (SeriesPredicate part : all.parts()) {
                names(part).ifPresent(options::add);
            }
            // Of equals the last: a tag has fewer series than the measurement before it.
            Collections.reverse(options);
            return options.stream().min(Comparator.comparingLong(this::filed));
        }
        return predicate instanceof SeriesPredicate.Any any ? namesOfEach(any) : Optional.empty();
    }

    private static Optional<List<Name>> names(String tag, TextPattern pattern) {
        return Optional.of(pattern.prefixes())
                .filter(prefixes -> prefixes.stream().allMatch(Prefix::whole))
                .map(prefixes ->
                        prefixes.stream().map(whole -> new Name(tag, whole.text())).toList());
    }

    private Optional<List<Name>> namesOfEach(SeriesPredicate.Any any) {
        List<Name> all = new ArrayList<>();
        for (SeriesPredicate part : any.parts()) {
            Optional<List<Name>> names = names(part);
            if (names.isEmpty()) {
                return names;
            }
            all.addAll(names.get());
        }
        return Optional.of(all);
    }

    /** What many deletes have in common, as their measurement, tells them apart least. */
    private long filed(List<Name> names) {
        return names.stream().mapToLong(name -> byName.getOrDefault(name, List.of()).size()).sum();
    }

    /** Those that speak of a series, in their order. */
    public List<Delete> of(SeriesKey series) {
        return of(series, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /** The same of a range of time, both ends included. */
    public List<Delete> of(SeriesKey series, long from, long to) {
        if (deletes.isEmpty() || to < minTime || from > maxTime) {
            return List.of();
        }
        if (unnamed.isEmpty() && !filter.mayHaveAny(series)) {
            return List.of();
        }
        List<Integer> found = new ArrayList<>();
        find(unnamed, series, from, to, found);
        find(byName.get(new Name(null, series.measurement())), series, from, to, found);
        String[] values = series.tags(tags);
        for (int tag = 0; tag < tags.length; tag++) {
            find(byName.get(new Name(tags[tag], values[tag])), series, from, to, found);
        }
        return switch (found.size()) {
            case 0 -> List.of();
            case 1 -> List.of(deletes.get(found.get(0)));
            default -> Each.map(new TreeSet<>(found), deletes::get);
        };
    }

    /**
     * @param positions null for none
     */
    private void find(
            List<Integer> positions, SeriesKey series, long from, long to, List<Integer> found) {
        Predicate<SeriesKey> tried = null;
        boolean matches = false;
        for (int i = 0; positions != null && i < positions.size(); i++) {
            int position = positions.get(i);
            Delete delete = deletes.get(position);
            if (delete.minTime() <= to && from <= delete.maxTime()) {
                if (matchers.get(position) != tried) {
                    tried = matchers.get(position);
                    matches = tried.test(series);
                }
                if (matches) {
                    found.add(positions.get(i));
                }
            }
        }
    }
}
