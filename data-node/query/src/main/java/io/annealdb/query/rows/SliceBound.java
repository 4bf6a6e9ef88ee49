package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesPredicate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Narrows the series of one measurement to some that hold its first groups by several tags, so that
 * SLIMIT need not list the others.
 *
 * <p>Groups that have all the tags are picked by the first tag, then by the second, and so on. So
 * it follows the first value of each tag, and takes the first values of the deepest tag that has
 * enough of them there. Series that miss a tag have another place in that order: they all stay.
 *
 * @param tags that series are grouped by, sorted
 * @param groups how many are wanted
 */
record SliceBound(TagValuePages.Source source, List<String> tags, int groups) {
    /** As {@link GroupKey#PICKING} has the values of any tag but the last. */
    private static final Comparator<String> ORDER = Comparator.comparing(value -> value + '|');

    /** Values that are usually read beyond those wanted: the last, and those it begins with. */
    private static final int SPARE = 8;

    /**
     * @return empty if no tag has enough values
     */
    Optional<SeriesPredicate> among(SeriesPredicate where) {
        SeriesPredicate incomplete =
                new SeriesPredicate.Any(Each.map(tags, tag -> new SeriesPredicate.TagIs(tag, "")));
        List<SeriesPredicate> path = new ArrayList<>(List.of(new SeriesPredicate.Not(incomplete)));
        Optional<SeriesPredicate> bound = Optional.empty();
        for (String tag : tags) {
            List<String> values = firstValues(all(path, where), tag);
            if (values.isEmpty()) {
                break;
            }
            if (areEnough(values)) {
                List<SeriesPredicate> named =
                        Each.map(values, value -> new SeriesPredicate.TagIs(tag, value));
                bound = Optional.of(all(path, new SeriesPredicate.Any(named)));
            }
            path.add(new SeriesPredicate.TagIs(tag, Collections.min(values, ORDER)));
        }
        return bound.map(first -> new SeriesPredicate.Any(List.of(first, incomplete)));
    }

    private static SeriesPredicate all(List<SeriesPredicate> path, SeriesPredicate more) {
        List<SeriesPredicate> parts = new ArrayList<>(path);
        parts.add(more);
        return new SeriesPredicate.All(parts);
    }

    /**
     * Enough of them, or all; none if they are too long to be named, or their order is in doubt.
     */
    private List<String> firstValues(SeriesPredicate where, String tag) {
        Iterator<String> all = source.values(where, tag, groups + SPARE);
        List<String> values = new ArrayList<>();
        long bytes = 0;
        while (!areEnough(values) && all.hasNext()) {
            String value = all.next();
            bytes += tag.length() + value.length();
            if (bytes > PickedSeries.TEXT_BYTES_MAX / tags.size()
                    || !TagValuePages.isPlain(value)) {
                return List.of();
            }
            values.add(value);
        }
        return values;
    }

    /** One that the last begins with does not count: values yet to come may be picked before it. */
    private boolean areEnough(List<String> values) {
        if (values.size() <= groups) {
            return false;
        }
        String last = Iterables.getLast(values);
        return values.stream().filter(value -> !last.startsWith(value)).count() >= groups;
    }
}
