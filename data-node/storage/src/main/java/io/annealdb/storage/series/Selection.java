package io.annealdb.storage.series;

import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.regex.TextPattern;
import java.util.List;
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
            return ofAll(every.parts(), series);
        }
        if (predicate instanceof SeriesPredicate.Any any) {
            return ofAny(any, series);
        }
        return series.numbers().clone();
    }

    /**
     * What parts that follow one another begin with is selected once: the measurement of many
     * deletes.
     */
    private static RoaringBitmap ofAny(SeriesPredicate.Any any, SeriesSet series) {
        RoaringBitmap found = new RoaringBitmap();
        SeriesPredicate first = null;
        RoaringBitmap ofFirst = null;
        for (SeriesPredicate part : any.parts()) {
            if (part instanceof SeriesPredicate.All all && all.parts().size() > 1) {
                if (!all.parts().get(0).equals(first)) {
                    first = all.parts().get(0);
                    ofFirst = of(first, series);
                }
                if (!ofFirst.isEmpty()) {
                    found.or(
                            RoaringBitmap.and(
                                    ofFirst,
                                    ofAll(all.parts().subList(1, all.parts().size()), series)));
                }
            } else {
                found.or(of(part, series));
            }
        }
        return found;
    }

    private static RoaringBitmap ofAll(List<SeriesPredicate> parts, SeriesSet series) {
        RoaringBitmap found = null;
        for (SeriesPredicate part : parts) {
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
