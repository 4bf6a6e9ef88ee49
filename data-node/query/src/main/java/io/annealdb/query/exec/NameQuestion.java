package io.annealdb.query.exec;

import io.annealdb.points.FieldType;
import io.annealdb.points.MeasurementRange;
import io.annealdb.points.NameSource;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSketch;
import io.annealdb.points.ShardContent;
import io.annealdb.points.TagValue;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/** About names; of several shards the answer is about the union of theirs. */
public sealed interface NameQuestion<A> extends Question<A> {
    A answer(NameSource names);

    @Override
    default A answer(ShardContent copy, Means means) {
        return answer(copy);
    }

    @Override
    default NameQuestion<A> within(long bytesMax) {
        return this;
    }

    /** The same of so many shards together: their pages add up. */
    default NameQuestion<A> ofShards(int shards) {
        return this;
    }

    /**
     * Measurements with a series that matches.
     *
     * @param range those that are needed; others may come too
     */
    record Measurements(SeriesPredicate where, MeasurementRange range)
            implements NameQuestion<SortedSet<String>> {
        public Measurements(SeriesPredicate where) {
            this(where, MeasurementRange.ALL);
        }

        @Override
        public SortedSet<String> answer(NameSource names) {
            return names.measurements(where, range);
        }

        @Override
        public SortedSet<String> ofNothing() {
            return Collections.emptySortedSet();
        }
    }

    /**
     * By measurement: the tags of series that match.
     *
     * @param range as that of {@link Measurements}
     */
    record TagKeys(SeriesPredicate where, MeasurementRange range)
            implements NameQuestion<SortedMap<String, SortedSet<String>>> {
        public TagKeys(SeriesPredicate where) {
            this(where, MeasurementRange.ALL);
        }

        @Override
        public SortedMap<String, SortedSet<String>> answer(NameSource names) {
            return names.tagKeys(where, range);
        }

        @Override
        public SortedMap<String, SortedSet<String>> ofNothing() {
            return Collections.emptySortedMap();
        }
    }

    /** As {@link TagKeys}, for a caller who needs only the union over all measurements. */
    record AllTags(SeriesPredicate where) implements NameQuestion<SortedSet<String>> {
        @Override
        public SortedSet<String> answer(NameSource names) {
            return names.allTags(where);
        }

        @Override
        public SortedSet<String> ofNothing() {
            return Collections.emptySortedSet();
        }
    }

    /**
     * The values that series which match have.
     *
     * @param keys the tags asked for
     * @param valuesMax as that of {@link NameSource#firstTagValues}
     */
    record TagValues(
            SeriesPredicate where, Set<String> keys, Page.Wanted<TagValue> wanted, long valuesMax)
            implements NameQuestion<Page<TagValue>> {
        public TagValues(SeriesPredicate where, Set<String> keys, Page.Wanted<TagValue> wanted) {
            this(where, keys, wanted, Long.MAX_VALUE);
        }

        @Override
        public Page<TagValue> answer(NameSource names) {
            return names.firstTagValues(where, keys, wanted, valuesMax);
        }

        @Override
        public Page<TagValue> ofNothing() {
            return Page.empty();
        }

        @Override
        public TagValues within(long bytesMax) {
            return new TagValues(where, keys, wanted.within(bytesMax), valuesMax);
        }

        @Override
        public TagValues ofShards(int shards) {
            return new TagValues(where, keys, wanted.times(shards), valuesMax);
        }
    }

    /**
     * Series that match.
     *
     * @param groups present if only the series that stand for these are needed; others may come too
     */
    record Series(
            SeriesPredicate where, Page.Wanted<SeriesKey> wanted, Optional<FirstGroups.Spec> groups)
            implements NameQuestion<Page<SeriesKey>> {
        public Series(SeriesPredicate where, Page.Wanted<SeriesKey> wanted) {
            this(where, wanted, Optional.empty());
        }

        @Override
        public Page<SeriesKey> answer(NameSource names) {
            return groups.isPresent()
                    ? FirstGroups.page(groups.get(), names, where, wanted)
                    : names.series(where, wanted);
        }

        @Override
        public Page<SeriesKey> ofNothing() {
            return Page.empty();
        }

        @Override
        public Series within(long bytesMax) {
            return new Series(where, wanted.within(bytesMax), groups);
        }

        @Override
        public Series ofShards(int shards) {
            return new Series(where, wanted.times(shards), groups);
        }
    }

    /**
     * By measurement: how many series match.
     *
     * @param range as that of {@link Measurements}
     */
    record SeriesCounts(SeriesPredicate where, MeasurementRange range)
            implements NameQuestion<SortedMap<String, Long>> {
        /** In place of a count, as from a node of an earlier release. */
        public static final long UNKNOWN = -1;

        @Override
        public SortedMap<String, Long> answer(NameSource names) {
            return names.seriesCounts(where, range);
        }

        @Override
        public SortedMap<String, Long> ofNothing() {
            return Collections.emptySortedMap();
        }
    }

    /**
     * How many series match.
     *
     * @param alone whether no other answer is counted with this one
     */
    record SeriesCount(SeriesPredicate where, boolean alone) implements NameQuestion<SeriesSketch> {
        @Override
        public SeriesSketch answer(NameSource names) {
            return names.count(where, alone);
        }

        @Override
        public SeriesSketch ofNothing() {
            return new SeriesSketch();
        }
    }

    /**
     * By measurement: the fields of those that have a series which matches.
     *
     * @param range as that of {@link Measurements}
     */
    record FieldsByMeasurement(SeriesPredicate where, MeasurementRange range, FieldChoice choice)
            implements NameQuestion<SortedMap<String, Map<String, Set<FieldType>>>> {
        public FieldsByMeasurement(SeriesPredicate where, MeasurementRange range) {
            this(where, range, FieldChoice.ALL);
        }

        public FieldsByMeasurement(SeriesPredicate where) {
            this(where, MeasurementRange.ALL);
        }

        @Override
        public SortedMap<String, Map<String, Set<FieldType>>> answer(NameSource names) {
            return names.fieldsByMeasurement(where, range, choice::applyTo);
        }

        @Override
        public SortedMap<String, Map<String, Set<FieldType>>> ofNothing() {
            return Collections.emptySortedMap();
        }
    }

    /** As {@link ColumnQuestion.Fields}, for a caller who needs only the union. */
    record AllFields(String measurement) implements NameQuestion<Map<String, Set<FieldType>>> {
        @Override
        public Map<String, Set<FieldType>> answer(NameSource names) {
            return names.fields(measurement);
        }

        @Override
        public Map<String, Set<FieldType>> ofNothing() {
            return Map.of();
        }
    }
}
