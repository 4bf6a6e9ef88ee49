package io.annealdb.points;

import io.annealdb.points.regex.TextPattern;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Which series a read or a delete speaks of, by names alone: it means the same on every node, also
 * for a series that the node meets later. A missing tag equals the empty string, as in InfluxQL.
 */
public sealed interface SeriesPredicate {
    boolean matches(SeriesKey series);

    /** The measurement of all series that match, where the predicate begins by naming it. */
    default Optional<String> onlyMeasurement() {
        if (this instanceof All all && !all.parts().isEmpty()) {
            return all.parts().get(0).onlyMeasurement();
        }
        return this instanceof MeasurementIs only ? Optional.of(only.name()) : Optional.empty();
    }

    /** The measurements of all series that match, where the predicate begins by naming them. */
    default Optional<Set<String>> onlyMeasurements() {
        return onlyMeasurements(Long.MAX_VALUE);
    }

    /** The same, unless it has more names than so many, which is at least one. */
    default Optional<Set<String>> onlyMeasurements(long max) {
        if (this instanceof All all && !all.parts().isEmpty()) {
            return all.parts().get(0).onlyMeasurements(max);
        }
        if (!(this instanceof Any any)) {
            return onlyMeasurement().map(Set::of);
        }
        if (any.parts().size() > max) {
            return Optional.empty();
        }
        Set<String> names = new HashSet<>();
        for (SeriesPredicate part : any.parts()) {
            if (!(part instanceof MeasurementIs one)) {
                return Optional.empty();
            }
            names.add(one.name());
        }
        return Optional.of(names);
    }

    /** Every series. */
    record Every() implements SeriesPredicate {
        @Override
        public boolean matches(SeriesKey series) {
            return true;
        }
    }

    record MeasurementIs(String name) implements SeriesPredicate {
        @Override
        public boolean matches(SeriesKey series) {
            return series.measurement().equals(name);
        }
    }

    /** The measurement's name contains a match of the expression. */
    record MeasurementMatches(TextPattern pattern) implements SeriesPredicate {
        @Override
        public boolean matches(SeriesKey series) {
            return pattern.find(series.measurement());
        }
    }

    /** The one series of that key. */
    record SeriesIs(SeriesKey key) implements SeriesPredicate {
        @Override
        public boolean matches(SeriesKey series) {
            return series.equals(key);
        }
    }

    record TagIs(String tag, String value) implements SeriesPredicate {
        @Override
        public boolean matches(SeriesKey series) {
            return series.tag(tag).equals(value);
        }
    }

    /** The tag's value, empty where missing, contains a match of the expression. */
    record TagMatches(String tag, TextPattern pattern) implements SeriesPredicate {
        @Override
        public boolean matches(SeriesKey series) {
            return pattern.find(series.tag(tag));
        }
    }

    record Not(SeriesPredicate inner) implements SeriesPredicate {
        @Override
        public boolean matches(SeriesKey series) {
            return !inner.matches(series);
        }
    }

    record All(List<SeriesPredicate> parts) implements SeriesPredicate {
        public All {
            parts = List.copyOf(parts);
        }

        @Override
        public boolean matches(SeriesKey series) {
            for (SeriesPredicate part : parts) {
                if (!part.matches(series)) {
                    return false;
                }
            }
            return true;
        }
    }

    record Any(List<SeriesPredicate> parts) implements SeriesPredicate {
        public Any {
            parts = List.copyOf(parts);
        }

        @Override
        public boolean matches(SeriesKey series) {
            for (SeriesPredicate part : parts) {
                if (part.matches(series)) {
                    return true;
                }
            }
            return false;
        }
    }
}
