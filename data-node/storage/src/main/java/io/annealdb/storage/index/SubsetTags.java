package io.annealdb.storage.index;

import io.annealdb.storage.series.SeriesSet;
import io.annealdb.storage.series.WantedNumbers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.roaringbitmap.RoaringBitmap;

/** The tag keys of some series of a set, by measurement. For one thread. */
final class SubsetTags {
    /** Trying a tag on a measurement costs about as much as passing over so many names. */
    private static final int PAIR_COST = 8;

    /** With more tags, a key of each measurement is read first. */
    private static final int TRIED_TAGS_MAX = 16;

    /** A series is taken to have at most so many tags. */
    private static final int USUAL_TAGS = 8;

    private final SeriesSet set;
    private final MeasurementTables tables;
    private final RoaringBitmap some;

    SubsetTags(SeriesSet set, MeasurementTables tables, RoaringBitmap some) {
        this.set = set;
        this.tables = tables;
        this.some = some;
    }

    /** Adds the tags of all measurements together: by the keys of few series, else tag by tag. */
    void addAll(Set<String> tags) {
        long size = RoaringBitmap.andCardinality(some, set.numbers());
        if (size == set.numbers().getLongCardinality()) {
            tags.addAll(set.tags());
        } else if (size * SubsetNames.PARSED_KEY_COST < (long) set.tags().size() * PAIR_COST) {
            set.forEach(some, key -> tags.addAll(key.tags().keySet()));
        } else {
            for (String tag : set.tags()) {
                if (!tags.contains(tag) && set.anyHasTag(some, tag)) {
                    tags.add(tag);
                }
            }
        }
    }

    /**
     * Takes the cheapest way: tries each tag on each of few measurements, reads the keys of few
     * series, or joins the tags with many measurements.
     *
     * @param tags to be added to; of each measurement that the series have, and perhaps others
     */
    void addTo(Map<String, SortedSet<String>> tags) {
        Function<String, Set<String>> tagsOf =
                name -> tags.computeIfAbsent(name, _ -> new TreeSet<>());
        long size = RoaringBitmap.andCardinality(some, set.numbers());
        int tagCount = set.tags().size();
        long keysCost = size * SubsetNames.PARSED_KEY_COST;
        long pairsCost = Math.min(size, tags.size()) * tagCount * PAIR_COST;
        long joinCost =
                tags.size() > MeasurementTable.MEASUREMENTS_MAX
                        ? Long.MAX_VALUE
                        : MeasurementJoin.cost(
                                set, tables, tagCount, size * Math.min(tagCount, USUAL_TAGS));
        if (joinCost < Math.min(keysCost, pairsCost)) {
            addJoined(List.copyOf(tags.keySet()), List.copyOf(tags.values()));
        } else if (keysCost < pairsCost) {
            set.forEach(some, key -> tagsOf.apply(key.measurement()).addAll(key.tags().keySet()));
        } else {
            addOfPairs(tagsOf);
        }
    }

    private void addJoined(List<String> measurements, List<Set<String>> tags) {
        MeasurementJoin.forEachRange(
                set,
                tables,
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

    private void addOfPairs(Function<String, Set<String>> tagsOf) {
        Set<String> measurements = new LinkedHashSet<>();
        new SubsetNames(set, tables, some)
                .forEachMeasurement(
                        null,
                        name -> {
                            measurements.add(name);
                            return true;
                        });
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
