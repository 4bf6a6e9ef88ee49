package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** A predicate for many series: its lists of measurements and keys are sets. */
public final class SeriesMatcher {
    private SeriesMatcher() {}

    /** As {@link SeriesPredicate#matches}. */
    public static Predicate<SeriesKey> of(SeriesPredicate predicate) {
        if (predicate instanceof SeriesPredicate.All all) {
            List<Predicate<SeriesKey>> parts = Each.map(all.parts(), SeriesMatcher::of);
            return series -> Iterables.all(parts, part -> part.test(series));
        }
        return predicate instanceof SeriesPredicate.Any any ? ofAny(any) : predicate::matches;
    }

    private static Predicate<SeriesKey> ofAny(SeriesPredicate.Any any) {
        Set<String> measurements = new HashSet<>();
        Set<SeriesKey> keys = new HashSet<>();
        List<Predicate<SeriesKey>> others = new ArrayList<>();
        for (SeriesPredicate part : any.parts()) {
            if (part instanceof SeriesPredicate.MeasurementIs one) {
                measurements.add(one.name());
            } else if (part instanceof SeriesPredicate.SeriesIs one) {
                keys.add(one.key());
            } else {
                others.add(of(part));
            }
        }
        return series ->
                keys.contains(series)
                        || !measurements.isEmpty() && measurements.contains(series.measurement())
                        || Iterables.any(others, part -> part.test(series));
    }
}
