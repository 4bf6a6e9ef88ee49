package io.annealdb.query.show;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.TagValue;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Source;
import io.annealdb.query.plan.SeriesFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The values of tags. In a condition the name {@code value} means the value that is listed, as in
 * InfluxDB 1.8.
 */
final class TagValueReader {
    private static final String VALUE = "value";

    /** Each tag is a question; for more, one listing of all series costs less. */
    private static final int ASKED_TAGS_MAX = 256;

    private TagValueReader() {}

    /**
     * The values of some tags.
     *
     * @param reader closed by the caller, after the last value was read
     * @param counted whether values are counted: then each comparison asks for series that have the
     *     tag
     * @param valuesMax how many of each measurement are read; later ones may be missing
     */
    static PagedNames<TagValue> values(
            SchemaReader reader,
            List<Source.Measurement> sources,
            KeyFilter keys,
            boolean counted,
            long valuesMax) {
        if (!speaksOfValue(reader.condition())) {
            return reader.tagValues(
                    sources, keys, counted ? TagValueReader::present : same -> same, valuesMax);
        }
        SeriesPredicate valued = SeriesFilter.of(reader.condition(), name -> false).series();
        Set<String> tags =
                keys.named().orElseGet(() -> Sets.filter(reader.everyTag(sources), keys::test));
        if (tags.size() <= ASKED_TAGS_MAX) {
            return reader.tagValues(
                    sources, Maps.toMap(tags, tag -> withValueOf(tag, valued)), valuesMax);
        }
        return reader.held(found ->
                reader.series(sources, predicate -> new SeriesPredicate.Every())
                        .forEachRemaining(series -> addMatching(series, keys, valued, found)));
    }

    /**
     * A series that has a tag named {@code value} is compared by that. Those without the key are
     * left out, or a negation would have all series checked for their times, once for each key.
     */
    private static SeriesPredicate withValueOf(String key, SeriesPredicate valued) {
        SeriesPredicate hasNone = new SeriesPredicate.TagIs(VALUE, "");
        SeriesPredicate hasKey = new SeriesPredicate.Not(new SeriesPredicate.TagIs(key, ""));
        return new SeriesPredicate.Any(
                List.of(
                        new SeriesPredicate.All(
                                List.of(new SeriesPredicate.Not(hasNone), hasKey, valued)),
                        new SeriesPredicate.All(List.of(hasNone, hasKey, renamed(valued, key)))));
    }

    /** Compares a tag in place of {@code value}. */
    private static SeriesPredicate renamed(SeriesPredicate predicate, String key) {
        if (predicate instanceof SeriesPredicate.All all) {
            return new SeriesPredicate.All(Each.map(all.parts(), part -> renamed(part, key)));
        }
        if (predicate instanceof SeriesPredicate.Any any) {
            return new SeriesPredicate.Any(Each.map(any.parts(), part -> renamed(part, key)));
        }
        if (predicate instanceof SeriesPredicate.Not not) {
            return new SeriesPredicate.Not(renamed(not.inner(), key));
        }
        if (predicate instanceof SeriesPredicate.TagIs is && is.tag().equals(VALUE)) {
            return new SeriesPredicate.TagIs(key, is.value());
        }
        return predicate instanceof SeriesPredicate.TagMatches matches
                        && matches.tag().equals(VALUE)
                ? new SeriesPredicate.TagMatches(key, matches.pattern())
                : predicate;
    }

    private static void addMatching(
            SeriesKey series,
            Predicate<String> keys,
            SeriesPredicate valued,
            Consumer<TagValue> found) {
        series.tags()
                .forEach((key, value) -> {
                    if (keys.test(key) && valued.matches(named(series, value))) {
                        found.accept(new TagValue(series.measurement(), key, value));
                    }
                });
    }

    /** The series as it would be with the listed value as a tag named {@code value}. */
    private static SeriesKey named(SeriesKey series, String value) {
        Map<String, String> tags = new TreeMap<>(series.tags());
        tags.putIfAbsent(VALUE, value);
        return SeriesKey.of(series.measurement(), tags);
    }

    private static boolean speaksOfValue(Expr expr) {
        if (expr instanceof Expr.Paren paren) {
            return speaksOfValue(paren.inner());
        }
        if (expr instanceof Expr.Binary binary) {
            return speaksOfValue(binary.left()) || speaksOfValue(binary.right());
        }
        return expr instanceof Expr.VarRef ref && ref.name().equals(VALUE);
    }

    /** The same, of series alone that have the tags compared. */
    static SeriesPredicate present(SeriesPredicate predicate) {
        if (predicate instanceof SeriesPredicate.All all) {
            return new SeriesPredicate.All(
                    all.parts().stream().map(TagValueReader::present).toList());
        }
        if (predicate instanceof SeriesPredicate.Any any) {
            return new SeriesPredicate.Any(
                    any.parts().stream().map(TagValueReader::present).toList());
        }
        SeriesPredicate inner =
                predicate instanceof SeriesPredicate.Not not ? not.inner() : predicate;
        List<SeriesPredicate> parts = new ArrayList<>(List.of(predicate));
        comparedTags(inner)
                .distinct()
                .forEach(tag ->
                        parts.add(new SeriesPredicate.Not(new SeriesPredicate.TagIs(tag, ""))));
        return parts.size() == 1 ? predicate : new SeriesPredicate.All(parts);
    }

    /** Of one comparison, or of a list of excluded values. */
    private static Stream<String> comparedTags(SeriesPredicate predicate) {
        if (predicate instanceof SeriesPredicate.Any list) {
            return list.parts().stream().flatMap(TagValueReader::comparedTags);
        }
        if (predicate instanceof SeriesPredicate.TagIs is) {
            return Stream.of(is.tag());
        }
        return predicate instanceof SeriesPredicate.TagMatches matches
                ? Stream.of(matches.tag())
                : Stream.empty();
    }
}
