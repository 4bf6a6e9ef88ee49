package io.annealdb.storage.series;

import io.annealdb.points.Each;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.regex.TextPattern;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * In which order the parts of an AND are looked up in a set. Each narrows the series that the next
 * is asked about, so the smallest postings come first, then negations, then searches by regular
 * expression, of these the one that tries the fewest names.
 */
final class IntersectionOrder {
    /** In a smaller set, estimating the postings costs as much as reading them. */
    private static final int ESTIMATED_SERIES_MIN = 4_096;

    /** A longer list is estimated by its first names. */
    private static final int SAMPLED_MAX = 4;

    private static final double NEGATION = 1e12;
    private static final double SEARCH = 2 * NEGATION;

    private final SeriesSet series;
    private final boolean estimates;
    private final List<Step> steps = new ArrayList<>();

    private record Step(SeriesPredicate part, double cost) {}

    private IntersectionOrder(SeriesSet series) {
        this.series = series;
        this.estimates = series.numbers().cardinalityExceeds(ESTIMATED_SERIES_MIN);
    }

    /** With the parts of nested ANDs, and without those that match every series. */
    static List<SeriesPredicate> of(List<SeriesPredicate> parts, SeriesSet series) {
        IntersectionOrder order = new IntersectionOrder(series);
        order.addAll(parts);
        order.steps.sort(Comparator.comparingDouble(Step::cost));
        return Each.map(order.steps, Step::part);
    }

    static double bytes(SeriesPredicate predicate, SeriesSet series) {
        return new IntersectionOrder(series).bytes(predicate);
    }

    private void addAll(List<SeriesPredicate> parts) {
        for (SeriesPredicate part : parts) {
            if (part instanceof SeriesPredicate.All all) {
                addAll(all.parts());
            } else if (Selection.searches(part)) {
                steps.add(new Step(part, SEARCH + namesTried(part)));
            } else if (!(part instanceof SeriesPredicate.Every)) {
                steps.add(new Step(part, estimates ? bytes(part) : 0));
            }
        }
    }

    private double namesTried(SeriesPredicate search) {
        if (search instanceof SeriesPredicate.TagMatches some) {
            return namesTried(series.values(some.tag()), some.pattern());
        }
        if (search instanceof SeriesPredicate.MeasurementMatches some) {
            return namesTried(series.measurements(), some.pattern());
        }
        if (search instanceof SeriesPredicate.Any any) {
            return sum(any.parts(), this::namesTried);
        }
        if (search instanceof SeriesPredicate.All all) {
            return all.parts().stream().mapToDouble(this::namesTried).min().orElse(0);
        }
        return search instanceof SeriesPredicate.Not ? NEGATION : 0;
    }

    /** What matches the empty text, as {@code .*}, narrows as little as a negation. */
    private static double namesTried(Names names, TextPattern pattern) {
        return pattern.find("") ? NEGATION : names.triedBy(pattern);
    }

    private double bytes(SeriesPredicate part) {
        if (part instanceof SeriesPredicate.MeasurementIs is) {
            return bytes(series.measurements(), is.name());
        }
        if (part instanceof SeriesPredicate.TagIs is) {
            return bytes(series.values(is.tag()), is.value());
        }
        if (part instanceof SeriesPredicate.MeasurementMatches some) {
            return sum(
                    some.pattern().prefixes(), name -> bytes(series.measurements(), name.text()));
        }
        if (part instanceof SeriesPredicate.TagMatches some) {
            Names values = series.values(some.tag());
            return sum(some.pattern().prefixes(), name -> bytes(values, name.text()));
        }
        if (part instanceof SeriesPredicate.Any any) {
            return sum(any.parts(), this::bytes);
        }
        if (part instanceof SeriesPredicate.All all) {
            return all.parts().stream().mapToDouble(this::bytes).min().orElse(NEGATION);
        }
        return part instanceof SeriesPredicate.SeriesIs ? 0 : NEGATION;
    }

    /** The empty text stands for the series without a tag. */
    private static double bytes(Names names, String name) {
        return name.isEmpty() ? NEGATION : names.postingsBytes(name);
    }

    private static <T> double sum(List<T> list, ToDoubleFunction<T> bytes) {
        int sampled = Math.min(list.size(), SAMPLED_MAX);
        double sum = 0;
        for (int at = 0; at < sampled; at++) {
            sum += bytes.applyAsDouble(list.get(at)) * list.size() / sampled;
        }
        return Math.min(sum, NEGATION);
    }
}
