package io.annealdb.query.rows;

import com.google.common.collect.Iterators;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.exec.NameQuestion;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the groups that SLIMIT and SOFFSET pick where one measurement is grouped by one tag. They
 * are its first values, which the index has in order: the work ends with the slice, however many
 * series there are.
 *
 * @param start how many groups come before the slice
 * @param end the same with those of the slice
 */
record ValueSlice(TagValuePages.Source source, String tag, long start, long end) {
    /**
     * The series of the picked groups.
     *
     * @return empty if the values are too long to be named, or their order is in doubt
     */
    Optional<SeriesPredicate> among(SeriesPredicate where) {
        Iterator<String> values = source.values(where, tag, end);
        if (hasSeriesWithoutTag(where)) {
            values = Iterators.concat(Iterators.singletonIterator(""), values);
        }
        List<SeriesPredicate> picked = new ArrayList<>();
        long bytes = 0;
        for (long rank = 0; rank < end && values.hasNext(); rank++) {
            String value = values.next();
            if (rank >= start) {
                picked.add(new SeriesPredicate.TagIs(tag, value));
                bytes += tag.length() + value.length();
            }
            if (bytes > PickedSeries.TEXT_BYTES_MAX || !TagValuePages.isPlain(value)) {
                return Optional.empty();
            }
        }
        return Optional.of(new SeriesPredicate.Any(picked));
    }

    /** Such series are the first group. */
    private boolean hasSeriesWithoutTag(SeriesPredicate where) {
        SeriesPredicate without =
                new SeriesPredicate.All(List.of(where, new SeriesPredicate.TagIs(tag, "")));
        Page.Wanted<SeriesKey> one = new Page.Wanted<>(null, 1);
        Page<SeriesKey> first =
                source.shards()
                        .mergedPage(
                                source.stored(),
                                one,
                                some -> new NameQuestion.Series(without, some));
        return !first.names().isEmpty();
    }
}
