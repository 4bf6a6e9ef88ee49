package io.annealdb.points;

import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The names in one shard, or in several together: of visible points alone. For one thread. */
public interface NameSource {
    /** Measurements of the series of which a point is visible. */
    SortedSet<String> measurements(SeriesPredicate predicate);

    /** Those of them that are in a range; others may come too. */
    default SortedSet<String> measurements(SeriesPredicate predicate, MeasurementRange range) {
        return measurements(predicate);
    }

    /** Series of which a point is visible. */
    Page<SeriesKey> series(SeriesPredicate predicate, Page.Wanted<SeriesKey> wanted);

    /** The same in one pass and in any order, each once. */
    default void forEachSeries(SeriesPredicate predicate, Consumer<SeriesKey> each) {
        Page.forEach(wanted -> series(predicate, wanted), each);
    }

    /**
     * How many series have a visible point.
     *
     * @param alone whether they are not to be counted with those of other shards
     */
    default SeriesSketch count(SeriesPredicate predicate, boolean alone) {
        return SeriesSketch.of(wanted -> series(predicate, wanted));
    }

    /**
     * By measurement in a range: how many series have a visible point. Other measurements may come
     * too.
     */
    default SortedMap<String, Long> seriesCounts(
            SeriesPredicate predicate, MeasurementRange range) {
        SortedMap<String, Long> counts = new TreeMap<>();
        forEachSeries(predicate, series -> counts.merge(series.measurement(), 1L, Long::sum));
        return counts;
    }

    /** By measurement: the tags of the series of which a point is visible. */
    SortedMap<String, SortedSet<String>> tagKeys(SeriesPredicate predicate);

    /** The same of the measurements in a range; others may come too. */
    default SortedMap<String, SortedSet<String>> tagKeys(
            SeriesPredicate predicate, MeasurementRange range) {
        return tagKeys(predicate);
    }

    /** The same of all measurements together. */
    default SortedSet<String> allTags(SeriesPredicate predicate) {
        SortedSet<String> all = new TreeSet<>();
        tagKeys(predicate).values().forEach(all::addAll);
        return all;
    }

    /**
     * The values that series with a visible point have.
     *
     * @param keys the tags asked for
     */
    Page<TagValue> tagValues(
            SeriesPredicate predicate, Set<String> keys, Page.Wanted<TagValue> wanted);

    /**
     * The same where only so many values of each measurement are needed, from where the page
     * begins; of those after them any may be left out.
     */
    default Page<TagValue> firstTagValues(
            SeriesPredicate predicate,
            Set<String> keys,
            Page.Wanted<TagValue> wanted,
            long valuesMax) {
        return tagValues(predicate, keys, wanted);
    }

    /**
     * The fields of a measurement, each with all its types. As in InfluxDB, a shard has them also
     * when its series are deleted; a source that does not know of these leaves them out.
     */
    default Map<String, Set<FieldType>> fields(String measurement) {
        return fieldsByMeasurement(
                        new SeriesPredicate.MeasurementIs(measurement), MeasurementRange.ALL)
                .getOrDefault(measurement, Map.of());
    }

    /**
     * The fields of each measurement in a range, in the shards where it has a series that matches.
     */
    default SortedMap<String, Map<String, Set<FieldType>>> fieldsByMeasurement(
            SeriesPredicate predicate, MeasurementRange range) {
        return fieldsByMeasurement(predicate, range, UnaryOperator.identity());
    }

    /**
     * The same for a caller who needs only some fields.
     *
     * @param narrow picks them from those of a measurement in one shard
     */
    SortedMap<String, Map<String, Set<FieldType>>> fieldsByMeasurement(
            SeriesPredicate predicate,
            MeasurementRange range,
            UnaryOperator<Map<String, Set<FieldType>>> narrow);

    /**
     * @param fields of one measurement; asked for those in the range alone
     */
    static SortedMap<String, Map<String, Set<FieldType>>> fieldsOf(
            SortedSet<String> measurements,
            MeasurementRange range,
            Function<String, Map<String, Set<FieldType>>> fields) {
        MeasurementPage<Map<String, Set<FieldType>>> page = MeasurementPage.ofFields(range);
        page.addAll(
                measurements.stream()
                        .filter(name -> !range.isBefore(name))
                        .map(name -> Map.entry(name, fields.apply(name)))
                        .iterator());
        return page.toMap();
    }
}
