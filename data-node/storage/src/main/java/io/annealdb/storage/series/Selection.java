package io.annealdb.storage.series;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.regex.Prefix;
import io.annealdb.points.regex.TextPattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds the series of a set that a predicate means, by their names. A regular expression comes
 * last: where the series that are still in question are few, and the names many, it is tried on
 * their keys.
 */
public final class Selection {
    /** Trying the key of a series costs about as much as trying so many names. */
    private static final int KEY_COST = 16;

    /** Fewer names are tried again each time. */
    private static final int REMEMBERED_MIN = 256;

    /** Fewer names are looked up again each time. */
    private static final int LISTED_MIN = 32;

    private static final int NAMES_PER_CHECKPOINT = 256;

    private final SeriesSet series;
    private final PatternMatches matches;
    private final Runnable checkpoint;
    private int steps;

    /**
     * @param matches of the set's database
     * @param checkpoint run every few names or keys that are tried; ends the work by throwing
     */
    public Selection(SeriesSet series, PatternMatches matches, Runnable checkpoint) {
        this.series = series;
        this.matches = matches;
        this.checkpoint = checkpoint;
    }

    private void step() {
        if (++steps % NAMES_PER_CHECKPOINT == 0) {
            checkpoint.run();
        }
    }

    /** Whether a predicate has a regular expression that is more than a list of names. */
    public static boolean searches(SeriesPredicate predicate) {
        if (predicate instanceof SeriesPredicate.TagMatches tag) {
            return searches(tag.pattern());
        }
        if (predicate instanceof SeriesPredicate.MeasurementMatches measurement) {
            return searches(measurement.pattern());
        }
        if (predicate instanceof SeriesPredicate.Not not) {
            return searches(not.inner());
        }
        if (predicate instanceof SeriesPredicate.All all) {
            return Iterables.any(all.parts(), Selection::searches);
        }
        return predicate instanceof SeriesPredicate.Any any
                && Iterables.any(any.parts(), Selection::searches);
    }

    /** A predicate that matches these series and perhaps others, and has no such expression. */
    public static SeriesPredicate withoutSearches(SeriesPredicate predicate) {
        if (!searches(predicate)) {
            return predicate;
        }
        return predicate instanceof SeriesPredicate.All all
                ? new SeriesPredicate.All(Each.map(all.parts(), Selection::withoutSearches))
                : new SeriesPredicate.Every();
    }

    /** How large the smallest postings are that bound a predicate without searches; reads none. */
    public static double postingsBytes(SeriesPredicate predicate, SeriesSet series) {
        return IntersectionOrder.bytes(predicate, series);
    }

    private static boolean searches(TextPattern pattern) {
        return !Iterables.all(pattern.prefixes(), Prefix::whole);
    }

    /** Those of some series that are in the set and match; a bitmap of the caller's own. */
    public RoaringBitmap of(SeriesPredicate predicate, RoaringBitmap among) {
        if (predicate instanceof SeriesPredicate.MeasurementIs is) {
            return series.measurements().of(is.name(), among);
        }
        if (predicate instanceof SeriesPredicate.MeasurementMatches measurement) {
            return matching(predicate, series.measurements(), measurement.pattern(), among);
        }
        if (predicate instanceof SeriesPredicate.SeriesIs is) {
            int number = series.find(is.key());
            return number < 0 || !among.contains(number)
                    ? new RoaringBitmap()
                    : RoaringBitmap.bitmapOf(number);
        }
        if (predicate instanceof SeriesPredicate.TagIs is) {
            Names values = series.values(is.tag());
            return is.value().isEmpty() ? without(values, among) : values.of(is.value(), among);
        }
        if (predicate instanceof SeriesPredicate.TagMatches tag) {
            return matching(predicate, series.values(tag.tag()), tag.pattern(), among);
        }
        if (predicate instanceof SeriesPredicate.Not not) {
            return RoaringBitmap.andNot(inSet(among), of(not.inner(), among));
        }
        if (predicate instanceof SeriesPredicate.All every) {
            return ofAll(every.parts(), among);
        }
        if (predicate instanceof SeriesPredicate.Any any) {
            return isLongList(any) ? listed(any, among) : ofAny(any, among);
        }
        return inSet(among);
    }

    private RoaringBitmap inSet(RoaringBitmap some) {
        return RoaringBitmap.and(some, series.numbers());
    }

    private static boolean isLongList(SeriesPredicate.Any any) {
        return any.parts().size() >= LISTED_MIN && Iterables.all(any.parts(), Selection::isName);
    }

    private static boolean isName(SeriesPredicate part) {
        return part instanceof SeriesPredicate.MeasurementIs
                || part instanceof SeriesPredicate.SeriesIs
                || part instanceof SeriesPredicate.TagIs;
    }

    /** Looks names up once for all shards of a statement. */
    private RoaringBitmap listed(SeriesPredicate.Any names, RoaringBitmap among) {
        PatternMatches.Known known = matches.of(names);
        RoaringBitmap found = inSet(among);
        if (!known.tried().contains(found)) {
            known = known.and(series.numbers(), ofNames(names));
            matches.keep(names, known);
        }
        found.and(known.matching());
        return found;
    }

    /** The measurements are looked up together, and so are the values of each tag. */
    private RoaringBitmap ofNames(SeriesPredicate.Any names) {
        SeriesUnion found = new SeriesUnion();
        List<String> measurements = new ArrayList<>();
        Map<String, List<String>> values = new HashMap<>();
        for (SeriesPredicate part : names.parts()) {
            if (part instanceof SeriesPredicate.MeasurementIs is) {
                measurements.add(is.name());
            } else if (part instanceof SeriesPredicate.TagIs is && !is.value().isEmpty()) {
                values.computeIfAbsent(is.tag(), first -> new ArrayList<>()).add(is.value());
            } else {
                found.add(of(part, series.numbers()));
            }
        }
        found.add(series.measurements().ofAny(measurements));
        values.forEach((tag, some) -> found.add(series.values(tag).ofAny(some)));
        return found.finish();
    }

    /**
     * What parts that follow one another begin with is selected once: the measurement of many
     * deletes. Any other part begins with its smallest postings.
     */
    private RoaringBitmap ofAny(SeriesPredicate.Any any, RoaringBitmap among) {
        SeriesUnion found = new SeriesUnion();
        SeriesPredicate first = null;
        RoaringBitmap ofFirst = null;
        List<SeriesPredicate> parts = any.parts();
        for (int at = 0; at < parts.size(); at++) {
            SeriesPredicate part = parts.get(at);
            SeriesPredicate begin = firstOf(part);
            if (begin != null
                    && !begin.equals(first)
                    && at + 1 < parts.size()
                    && begin.equals(firstOf(parts.get(at + 1)))) {
                first = begin;
                ofFirst = of(first, among);
            }
            if (begin == null || !begin.equals(first)) {
                found.add(of(part, among));
            } else if (!ofFirst.isEmpty()) {
                List<SeriesPredicate> terms = ((SeriesPredicate.All) part).parts();
                found.add(ofAll(terms.subList(1, terms.size()), ofFirst));
            }
        }
        return found.finish();
    }

    /** Of several terms that must all hold; else null. */
    private static SeriesPredicate firstOf(SeriesPredicate part) {
        return part instanceof SeriesPredicate.All all && all.parts().size() > 1
                ? all.parts().getFirst()
                : null;
    }

    private RoaringBitmap ofAll(List<SeriesPredicate> parts, RoaringBitmap among) {
        RoaringBitmap found = null;
        for (SeriesPredicate part : IntersectionOrder.of(parts, series)) {
            found = of(part, found == null ? among : found);
            if (found.isEmpty()) {
                break;
            }
        }
        return found == null ? inSet(among) : found;
    }

    /**
     * Nobody knows how many shards are to come. So keys are tried until all that were have cost as
     * much as the names do: that is never more than twice the better way.
     */
    private RoaringBitmap matching(
            SeriesPredicate predicate, Names names, TextPattern pattern, RoaringBitmap among) {
        int tried = names.triedBy(pattern);
        // Each prefix is a seek of its own, as in the list that Grafana makes of a variable.
        if (tried < REMEMBERED_MIN && Math.min(tried, pattern.prefixes().size()) < LISTED_MIN) {
            return byNames(names, pattern, among);
        }
        PatternMatches.Known known = matches.of(predicate);
        RoaringBitmap found = inSet(among);
        RoaringBitmap open = RoaringBitmap.andNot(found, known.tried());
        if (!open.isEmpty()) {
            long before = RoaringBitmap.andCardinality(known.tried(), series.numbers());
            if (KEY_COST * (before + open.getLongCardinality()) < tried) {
                known = known.and(open, byKeys(predicate, open));
            } else {
                // Few names may have large postings: they are read whole only for a second shard.
                RoaringBitmap asked =
                        before == 0 && tried < REMEMBERED_MIN ? open : series.numbers();
                known = known.and(asked, byNames(names, pattern, asked));
            }
            matches.keep(predicate, known);
        }
        found.and(known.matching());
        return found;
    }

    private RoaringBitmap byKeys(SeriesPredicate predicate, RoaringBitmap some) {
        RoaringBitmap found = new RoaringBitmap();
        series.forEach(
                some,
                null,
                (key, number) -> {
                    step();
                    if (predicate.matches(key)) {
                        found.add(number);
                    }
                    return true;
                });
        return found;
    }

    /** A missing tag counts as the empty text. */
    private RoaringBitmap byNames(Names names, TextPattern pattern, RoaringBitmap among) {
        RoaringBitmap found = names.matching(pattern, among, this::step);
        if (pattern.find("")) {
            found.or(without(names, among));
        }
        return found;
    }

    private RoaringBitmap without(Names names, RoaringBitmap among) {
        return RoaringBitmap.andNot(inSet(among), names.ofAll());
    }
}
