package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells what makes series: the tag that has by far the most values among those that came last. */
final class NewestSeries {
    private final Set<String> measurements = new HashSet<>();

    /** By measurement, then tag: the values seen. */
    private final Map<String, Map<String, Set<String>>> values = new HashMap<>();

    private final int size;

    NewestSeries(List<SeriesKey> newest) {
        size = newest.size();
        for (SeriesKey key : newest) {
            SeriesKey copy = SeriesKey.ofCanonical(key.bytes(), 0, key.bytes().length);
            measurements.add(copy.measurement()); // of a copy: a key keeps its tags
            Map<String, Set<String>> tags =
                    values.computeIfAbsent(copy.measurement(), name -> new HashMap<>());
            copy.tags()
                    .forEach((tag, value) ->
                            tags.computeIfAbsent(tag, name -> new HashSet<>()).add(value));
        }
    }

    /** Where a series that finds no room comes from, in words for whoever sent it. */
    String originOf(SeriesKey refused) {
        if (2 * measurements.size() > size) {
            return "each measurement=\"%s\" is new; put what tells them apart into a field"
                    .formatted(refused.measurement());
        }
        Map<String, Set<String>> tags = values.getOrDefault(refused.measurement(), Map.of());
        String most = "";
        int count = 0;
        for (String tag : SeriesKey.ofCanonical(refused.toString()).tags().keySet()) {
            int known = tags.getOrDefault(tag, Set.of()).size();
            if (known > count) {
                most = tag;
                count = known;
            }
        }
        return count < 2
                ? "measurement=\"" + refused.measurement() + "\" gets new series"
                : "measurement=\"%s\" tag=\"%s\" has %d values in the newest series; make it a field or leave it out"
                        .formatted(refused.measurement(), most, count);
    }
}
