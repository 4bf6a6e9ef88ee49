package io.annealdb.query.rows;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.codec.PredicateCodec;
import io.annealdb.query.exec.GroupKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Names the groups that SLIMIT has picked, by predicates that nodes can be sent. Measurements that
 * follow one another share a predicate, and so a read, until it is full. For one thread.
 */
final class PickedSeries {
    /** For the tags of groups of several series, which each shard evaluates. */
    static final int TERMS_MAX = 2_048;

    /** Of one predicate. */
    static final int TEXT_BYTES_MAX = PredicateCodec.BYTES_MAX / 8 * 3;

    /** Each is a request to each node. */
    static final int PREDICATES_MAX = 64;

    /** What a group takes of the heap beside its text, about. */
    private static final int GROUP_BYTES = 80;

    private final List<String> tags;
    private final Map<String, SeriesPredicate> byMeasurement = new HashMap<>();
    private int predicates;
    private long heapLeft;

    // Of the predicate that is not complete yet.
    private final List<String> measurements = new ArrayList<>();
    private final List<SeriesPredicate> keys = new ArrayList<>();
    private long bytes;

    /** Groups of several series: many measurements have the same values. */
    private final Map<GroupKey, List<SeriesPredicate>> measurementsByValues = new TreeMap<>();

    /**
     * @param tags that series are grouped by, sorted
     * @param heapBytes for all predicates; the first is allowed in any case
     */
    PickedSeries(List<String> tags, long heapBytes) {
        this.tags = tags;
        this.heapLeft = heapBytes;
    }

    /**
     * Adds the picked groups of a measurement.
     *
     * @param groups each with its only series, or with two if it has several
     * @return false if they cannot be named; then it is of no use any more
     */
    boolean add(String measurement, List<Map.Entry<GroupKey, List<SeriesKey>>> groups) {
        List<SeriesKey> single = new ArrayList<>();
        List<GroupKey> several = new ArrayList<>();
        for (Map.Entry<GroupKey, List<SeriesKey>> group : groups) {
            if (group.getValue().size() == 1) {
                single.add(Iterables.getOnlyElement(group.getValue()));
            } else {
                several.add(group.getKey().withMeasurement(""));
            }
        }
        if (!fits(measurement, single, several)) {
            complete();
            if (predicates == PREDICATES_MAX || !fits(measurement, single, several)) {
                return false;
            }
        }
        long added = bytesOf(measurement, single, several);
        heapLeft -= added + (long) GROUP_BYTES * groups.size();
        if (heapLeft < 0 && predicates > 0) {
            return false;
        }
        bytes += added;
        measurements.add(measurement);
        single.forEach(series -> keys.add(new SeriesPredicate.SeriesIs(series)));
        for (GroupKey values : several) {
            measurementsByValues
                    .computeIfAbsent(values, first -> new ArrayList<>())
                    .add(new SeriesPredicate.MeasurementIs(measurement));
        }
        return true;
    }

    /** Of each measurement that was added; neighbours have the same object. Once. */
    Map<String, SeriesPredicate> byMeasurement() {
        complete();
        return byMeasurement;
    }

    private boolean fits(String measurement, List<SeriesKey> single, List<GroupKey> several) {
        long values = measurementsByValues.size() + unknown(several).size();
        return values * (1 + tags.size()) <= TERMS_MAX
                && bytes + bytesOf(measurement, single, several) <= TEXT_BYTES_MAX;
    }

    private List<GroupKey> unknown(List<GroupKey> values) {
        return Each.filter(values, each -> !measurementsByValues.containsKey(each));
    }

    private long bytesOf(String measurement, List<SeriesKey> single, List<GroupKey> several) {
        long tagBytes = Each.sum(tags, String::length);
        return Each.sum(single, series -> series.bytes().length)
                + (long) several.size() * measurement.getBytes(StandardCharsets.UTF_8).length
                + Each.sum(unknown(several), values -> values.bytes().length + tagBytes);
    }

    private void complete() {
        List<SeriesPredicate> parts = new ArrayList<>();
        measurementsByValues.forEach((values, names) -> parts.add(membersOf(values, names)));
        // In a list of their own, which a node looks up once for all its shards.
        parts.add(new SeriesPredicate.Any(List.copyOf(keys)));
        SeriesPredicate picked = new SeriesPredicate.Any(parts);
        measurements.forEach(name -> byMeasurement.put(name, picked));
        predicates++;
        measurements.clear();
        keys.clear();
        measurementsByValues.clear();
        bytes = 0;
    }

    private static SeriesPredicate membersOf(GroupKey values, List<SeriesPredicate> measurements) {
        List<SeriesPredicate> parts = new ArrayList<>();
        parts.add(
                measurements.size() == 1
                        ? measurements.get(0)
                        : new SeriesPredicate.Any(measurements));
        values.tagMap().forEach((tag, value) -> parts.add(new SeriesPredicate.TagIs(tag, value)));
        return new SeriesPredicate.All(parts);
    }
}
