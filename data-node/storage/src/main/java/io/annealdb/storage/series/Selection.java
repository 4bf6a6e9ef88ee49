package io.annealdb.storage.series;

import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.regex.TextPattern;
import org.roaringbitmap.RoaringBitmap;

/** Finds the series that a predicate means by their names, so that none is looked at. */
public final class Selection {
    private Selection() {}

    /** Exactly those of a set that match; a bitmap of the caller's own. */
    public static RoaringBitmap of(SeriesPredicate predicate, SeriesSet series) {
        if (predicate instanceof SeriesPredicate.MeasurementIs is) {
            return series.measurements().of(is.name());
        }
        if (predicate instanceof SeriesPredicate.MeasurementMatches matches) {
            return series.measurements().matching(matches.pattern());
        }
        if (predicate instanceof SeriesPredicate.SeriesIs is) {
            int number = series.find(is.key());
            return number < 0 ? new RoaringBitmap() : RoaringBitmap.bitmapOf(number);
        }
        if (predicate instanceof SeriesPredicate.TagIs is) {
            return is.value().isEmpty()
                    ? without(is.tag(), series)
                    : series.values(is.tag()).of(is.value());
        }
        if (predicate instanceof SeriesPredicate.TagMatches matches) {
            return matching(matches.tag(), matches.pattern(), series);
        }
        if (predicate instanceof SeriesPredicate.Not not) {
            return RoaringBitmap.andNot(series.numbers(), of(not.inner(), series));
        }
        if (predicate instanceof SeriesPredicate.All every) {
            return ofAll(every, series);
        }
        if (predicate instanceof SeriesPredicate.Any any) {
            RoaringBitmap found = new RoaringBitmap();
            any.parts().forEach(part -> found.or(of(part, series)));
            return found;
        }
        return series.numbers().clone();
    }

    private static RoaringBitmap ofAll(SeriesPredicate.All every, SeriesSet series) {
        RoaringBitmap found = null;
        for (SeriesPredicate part : every.parts()) {
            if (found == null) {
                found = of(part, series);
            } else if (!found.isEmpty() && !(part instanceof SeriesPredicate.Every)) {
                found.and(of(part, series));
            }
        }
        return found == null ? series.numbers().clone() : found;
    }

    /** A missing tag counts as the empty text. */
    private static RoaringBitmap matching(String tag, TextPattern pattern, SeriesSet series) {
        RoaringBitmap found = series.values(tag).matching(pattern);
        if (pattern.find("")) {
            found.or(without(tag, series));
        }
        return found;
    }

    private static RoaringBitmap without(String tag, SeriesSet series) {
        return RoaringBitmap.andNot(series.numbers(), series.values(tag).ofAll());
    }
}
