package io.annealdb.points;

import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;

/** The names in one shard, or in several together: of visible points alone. For one thread. */
public interface NameSource {
    /** Measurements of the series of which a point is visible. */
    SortedSet<String> measurements(SeriesPredicate predicate);

    /** The same, of which only the first so many are needed; more may come. */
    default SortedSet<String> firstMeasurements(SeriesPredicate predicate, int max) {
        return measurements(predicate);
    }

    /** Series of which a point is visible. */
    Page<SeriesKey> series(SeriesPredicate predicate, Page.Wanted<SeriesKey> wanted);

    /**
     * How many series have a visible point.
     *
     * @param alone whether they are not to be counted with those of other shards
     */
    default SeriesSketch count(SeriesPredicate predicate, boolean alone) {
        return SeriesSketch.of(wanted -> series(predicate, wanted));
    }

    /** By measurement: the tags of the series of which a point is visible. */
    SortedMap<String, SortedSet<String>> tagKeys(SeriesPredicate predicate);

    /**
     * The values that series with a visible point have.
     *
     * @param keys the tags asked for
     */
    Page<TagValue> tagValues(
            SeriesPredicate predicate, Set<String> keys, Page.Wanted<TagValue> wanted);

    /** The fields of each measurement, in the shards where it has a series that matches. */
    SortedMap<String, Map<String, Set<FieldType>>> fieldsByMeasurement(SeriesPredicate predicate);

    /**
     * @param fields of one measurement
     */
    static SortedMap<String, Map<String, Set<FieldType>>> fieldsOf(
            Set<String> measurements, Function<String, Map<String, Set<FieldType>>> fields) {
        SortedMap<String, Map<String, Set<FieldType>>> all = new TreeMap<>();
        measurements.forEach(name -> all.put(name, fields.apply(name)));
        return all;
    }
}
