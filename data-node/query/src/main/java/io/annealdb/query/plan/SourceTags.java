package io.annealdb.query.plan;

import java.util.Map;
import java.util.Set;
import java.util.SortedSet;

/**
 * The tags of the sources of a statement.
 *
 * @param byMeasurement without those that have none; null unless it was asked for
 */
public record SourceTags(SortedSet<String> all, Map<String, Set<String>> byMeasurement) {
    public SourceTags(SortedSet<String> all) {
        this(all, null);
    }

    /** Those that series of a measurement may have. */
    Set<String> of(String measurement) {
        return byMeasurement == null ? all : byMeasurement.getOrDefault(measurement, Set.of());
    }
}
