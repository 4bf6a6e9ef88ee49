package io.annealdb.storage.index;

import io.annealdb.points.Each;
import io.annealdb.storage.series.Names;
import io.annealdb.storage.series.SeriesSet;
import io.annealdb.storage.series.WantedNumbers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import org.roaringbitmap.RoaringBitmap;

/** The measurements and tag keys of some series of a set. For one thread. */
final class SubsetNames {
    /** Reading the key of a series costs about as much as passing over so many names. */
    static final int KEY_COST = 32;

    /** Parsing a key costs as much as passing over so many. */
    static final int PARSED_KEY_COST = 2 * KEY_COST;

    /** And so does trying a tag on a measurement. */
    private static final int PAIR_COST = 8;

    /** With more tags, a key of each measurement is read first. */
    private static final int TRIED_TAGS_MAX = 16;

    private final SeriesSet set;
    private final RoaringBitmap some;
    private final long size;

    SubsetNames(SeriesSet set, RoaringBitmap some) {
        this.set = set;
        this.some = some;
        this.size = RoaringBitmap.andCardinality(some, set.numbers());
    }

    /** As {@link Names#forEach}; where the series are few and the names many, out of their keys. */
    void forEachMeasurement(String after, Names.Visitor visitor) {
        Names names = set.measurements();
        if (size >= names.size() / KEY_COST) {
            names.forEach(some, after, visitor);
            return;
        }
        Set<String> found = new HashSet<>();
        set.forEach(
                some,
                null,
                (key, number) -> {
                    String name = key.measurement();
                    if (found.add(name)) {
                        visitor.name(name);
                    }
                    return true;
                });
    }

    /** All series that the set has of some measurements. */
    RoaringBitmap seriesOf(List<String> measurements) {
        return set.measurements().ofAny(measurements);
    }

    /**
     * Adds how many of the series each of some measurements has.
     *
     * @param counts by measurement, at least one
     * @param after a name before all of them; null for none
     */
    void addCounts(SortedMap<String, Long> counts, String after) {
        String last = counts.lastKey();
        forEachMeasurement(
                after,
                name -> {
                    if (name.compareTo(last) > 0) {
                        return false;
                    }
                    counts.computeIfPresent(
                            name, (same, count) -> count + membersOf(name).getLongCardinality());
                    return true;
                });
    }

    /**
     * Takes the cheapest way: tries each tag on each of few measurements, reads the keys of few
     * series, or joins the tags with many measurements.
     *
     * @param tagsOf a measurement's, to be added to
     */
    void addTagKeys(Function<String, Set<String>> tagsOf) {
        Set<String> measurements = new LinkedHashSet<>();
        forEachMeasurement(
                null,
                name -> {
                    measurements.add(name);
                    return true;
                });

        long keysCost = size * PARSED_KEY_COST;
        long pairsCost = (long) measurements.size() * set.tags().size() * PAIR_COST;
        long joinCost =
                measurements.size() > MeasurementJoin.MEASUREMENTS_MAX
                        ? Long.MAX_VALUE
                        : MeasurementJoin.cost(set, set.tags().size(), set.tags().size());
        if (joinCost < Math.min(keysCost, pairsCost)) {
            addJoined(List.copyOf(measurements), tagsOf);
        } else if (keysCost < pairsCost) {
            set.forEach(some, key -> tagsOf.apply(key.measurement()).addAll(key.tags().keySet()));
        } else {
            addOfPairs(measurements, tagsOf);
        }
    }

    private void addJoined(List<String> measurements, Function<String, Set<String>> tagsOf) {
        List<Set<String>> tags = Each.map(measurements, tagsOf);
        MeasurementJoin.forEachRange(
                set,
                some,
                measurements,
                join -> {
                    List<String> ofAll = new ArrayList<>();
                    for (String tag : set.tags()) {
                        RoaringBitmap having =
                                RoaringBitmap.and(set.values(tag).ofAll(), join.series());
                        if (having.getCardinality() == join.series().getCardinality()) {
                            ofAll.add(tag);
                        } else {
                            join.forEachMeasurement(
                                    having::forEach, ordinal -> tags.get(ordinal).add(tag));
                        }
                    }
                    join.forEachMeasurement(
                            join.series()::forEach, ordinal -> tags.get(ordinal).addAll(ofAll));
                });
    }

    private void addOfPairs(Set<String> measurements, Function<String, Set<String>> tagsOf) {
        Map<String, RoaringBitmap> tagged = new HashMap<>();
        set.tags().forEach(tag -> tagged.put(tag, set.values(tag).ofAll()));
        if (measurements.size() > 1 && tagged.size() > TRIED_TAGS_MAX) {
            addFirstKeys(measurements, tagged, tagsOf);
        }
        for (String name : measurements) {
            Set<String> tags = tagsOf.apply(name);
            WantedNumbers members = tagged.isEmpty() ? null : new WantedNumbers(membersOf(name));
            tagged.forEach((tag, having) -> {
                if (!tags.contains(tag) && members.hasAny(having)) {
                    tags.add(tag);
                }
            });
        }
    }

    /**
     * A tag that a measurement does not have is tried on all its series, and most measurements of
     * Prometheus have few of all tags. But one series mostly has all tags of its measurement: after
     * one key of each, few tags have series left that would add anything.
     *
     * @param tagged the series of each tag; is left with these tags and series
     */
    private void addFirstKeys(
            Set<String> measurements,
            Map<String, RoaringBitmap> tagged,
            Function<String, Set<String>> tagsOf) {
        tagged.replaceAll((tag, having) -> RoaringBitmap.and(having, some));
        for (String name : measurements) {
            RoaringBitmap members = membersOf(name);
            for (String tag : set.key(members.first()).tags().keySet()) {
                tagsOf.apply(name).add(tag);
                tagged.get(tag).andNot(members);
            }
        }
        tagged.values().removeIf(RoaringBitmap::isEmpty);
    }

    private RoaringBitmap membersOf(String measurement) {
        return set.measurements().of(measurement, some);
    }
}
