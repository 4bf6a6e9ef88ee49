package io.annealdb.points;

import java.util.Set;
import java.util.function.Consumer;

/** A value that a tag has in some series of a measurement. */
public record TagValue(String measurement, String key, String value)
        implements Page.Name<TagValue> {
    /** An object, a text of its own, and a place in a list; most share the other two texts. */
    private static final int HEAP_BYTES = 72;

    @Override
    public long heapBytes() {
        return HEAP_BYTES + value.length();
    }

    @Override
    public int compareTo(TagValue other) {
        int order = compareTag(other.measurement, other.key);
        return order != 0 ? order : value.compareTo(other.value);
    }

    /** Whether its tag comes before another (negative), after it (positive), or is the same. */
    public int compareTag(String otherMeasurement, String otherKey) {
        // Mostly they are the same objects, which equals() sees at once.
        if (!measurement.equals(otherMeasurement)) {
            return measurement.compareTo(otherMeasurement);
        }
        return key.equals(otherKey) ? 0 : key.compareTo(otherKey);
    }

    /** The values that a series has of some tags. */
    public static void forEachOf(SeriesKey series, Set<String> keys, Consumer<TagValue> each) {
        series.tags()
                .forEach((key, value) -> {
                    if (keys.contains(key)) {
                        each.accept(new TagValue(series.measurement(), key, value));
                    }
                });
    }
}
