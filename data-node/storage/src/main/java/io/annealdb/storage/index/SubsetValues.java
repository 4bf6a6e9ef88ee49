package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.TagFinder;
import io.annealdb.points.TagValue;
import io.annealdb.storage.series.Names;
import io.annealdb.storage.series.SeriesSet;
import io.annealdb.storage.series.SeriesUnion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.roaringbitmap.RoaringBitmap;

/**
 * Adds the tag values of some series of a set to a page, measurement by measurement. The values of
 * a tag are kept for all measurements together, so a measurement with a small part of them is read
 * from its keys, and many measurements are joined with them at once. For one thread.
 */
final class SubsetValues {
    /** Finding the values of a tag costs as much as passing over so many. */
    private static final int LOOKUP_COST = 16;

    /** And so does finding the series of a measurement, and the first of their keys. */
    private static final int MEASUREMENT_COST = 64;

    /** And so does reading one key after another. */
    private static final int NEXT_KEY_COST = 2;

    /** Taking one value out of a key costs as much as passing over so many. */
    private static final int TAG_OF_KEY_COST = 4;

    /**
     * Where a page may end soon, values are tried first: for one part in so many of the keys' cost.
     */
    private static final int ATTEMPT_SHARE = 4;

    /** Keys are read whole for each page, whereas values end with it. */
    private static final int WALKED_KEYS_MAX = 1 << 16;

    /** For more tags a key is parsed. */
    private static final int FOUND_TAGS_MAX = 16;

    private final SeriesSet set;
    private final MeasurementTables tables;
    private final RoaringBitmap some;
    private final Set<String> wanted;
    private final TagValue after;
    private final FirstValues page;

    /** Those that are wanted and that the set has, sorted. */
    private final String[] tags;

    private final int keyCost;

    SubsetValues(
            SeriesSet set,
            MeasurementTables tables,
            RoaringBitmap some,
            Set<String> wanted,
            FirstValues page) {
        this.set = set;
        this.tables = tables;
        this.some = some;
        this.wanted = wanted;
        this.after = page.after();
        this.page = page;
        this.tags = wanted.stream().filter(set.tags()::contains).sorted().toArray(String[]::new);
        this.keyCost =
                tags.length > FOUND_TAGS_MAX ? SubsetNames.PARSED_KEY_COST : SubsetNames.KEY_COST;
    }

    /**
     * @param only the measurement of all the series, if it is known
     */
    void addAll(Optional<String> only) {
        if (tags.length == 0) {
            return;
        }
        long valuesCost =
                Arrays.stream(tags).mapToLong(tag -> LOOKUP_COST + set.values(tag).size()).sum();
        if (only.isPresent()) {
            add(only.get(), valuesCost);
            return;
        }
        // Most measurements may have none of the tags.
        SeriesUnion withAnyTag = new SeriesUnion();
        long postings = 0;
        for (String tag : tags) {
            RoaringBitmap having = set.values(tag).ofAll();
            withAnyTag.add(having, some);
            postings += having.getLongCardinality();
        }
        RoaringBitmap tagged = withAnyTag.finish(some);
        JoinChoice choice = choice(tagged.getLongCardinality(), postings, valuesCost);
        List<String> others = addFirst(tagged, choice, valuesCost);
        others.removeIf(this::isLeftOut);
        others.sort(null);
        int joined =
                choice.joins(others.size())
                        ? new JoinedValues(others, page).addAll(set, tables, tagged, tags)
                        : 0;
        others.subList(joined, others.size()).forEach(name -> add(name, valuesCost));
    }

    private JoinChoice choice(long series, long postings, long valuesCost) {
        long measurements = Math.min(series, set.measurements().size());
        return new JoinChoice(
                page,
                measurements * MEASUREMENT_COST,
                measurements * MEASUREMENT_COST
                        + Math.min(series * keyCost, measurements * valuesCost),
                MeasurementJoin.cost(set, tables, valuesCost, postings));
    }

    /**
     * Adds measurements one by one, as long as that is the choice.
     *
     * @return the others
     */
    private List<String> addFirst(RoaringBitmap tagged, JoinChoice choice, long valuesCost) {
        List<String> others = new ArrayList<>();
        Names.Visitor visitor =
                name -> {
                    if (isLeftOut(name)) {
                        return false;
                    }
                    int order = after == null ? 1 : name.compareTo(after.measurement());
                    if (order > 0
                            && !choice.addsNextByItself()
                            && others.size() < MeasurementTable.MEASUREMENTS_MAX) {
                        others.add(name);
                    } else if (order >= 0) {
                        choice.count(add(name, valuesCost));
                    }
                    return true;
                };
        new SubsetNames(set, tables, tagged).forEachMeasurement(null, visitor);
        return others;
    }

    private boolean isLeftOut(String measurement) {
        return page.isLeftOut(new TagValue(measurement, "", ""));
    }

    /**
     * @return what it has cost, about
     */
    private long add(String measurement, long valuesCost) {
        if (isLeftOut(measurement)
                || after != null && measurement.compareTo(after.measurement()) < 0) {
            return 0;
        }
        RoaringBitmap members = set.measurements().of(measurement);
        long all = members.getLongCardinality();
        members.and(some);
        long count = members.getLongCardinality();
        long keysCost = count * keyCost;
        // If each series has a value of its own, and these are spread evenly among the others.
        long pageCost = count <= page.room() ? valuesCost : valuesCost * page.room() / count;
        if (keysCost < valuesCost || all <= WALKED_KEYS_MAX && all * NEXT_KEY_COST < valuesCost) {
            long attempt = Math.min(keysCost, all * NEXT_KEY_COST) / ATTEMPT_SHARE;
            if (pageCost >= attempt || !addOfValues(measurement, members, attempt)) {
                set.forEachOf(measurement, members, adderOfKeys(measurement));
            }
        } else if (set.findsKeysWithin(members, pageCost - count * tags.length * TAG_OF_KEY_COST)) {
            set.forEach(members, adderOfKeys(measurement));
        } else {
            addOfValues(measurement, members, Long.MAX_VALUE);
        }
        page.endMeasurement();
        return MEASUREMENT_COST + Math.min(keysCost, pageCost);
    }

    /** Adds the values of each key that it is given. */
    private Consumer<SeriesKey> adderOfKeys(String measurement) {
        if (tags.length > FOUND_TAGS_MAX) {
            return key -> TagValue.forEachOf(key, wanted, page::add);
        }
        TagFinder finder = new TagFinder(tags);
        String[] last = new String[tags.length];
        return key -> {
            String[] values = finder.values(key);
            for (int tag = 0; tag < tags.length; tag++) {
                if (!values[tag].isEmpty() && !values[tag].equals(last[tag])) {
                    last[tag] = values[tag];
                    page.add(new TagValue(measurement, tags[tag], values[tag]));
                }
            }
        };
    }

    /**
     * @param costMax for all tags together
     * @return false if that was too little; some values may have been added
     */
    private boolean addOfValues(String measurement, RoaringBitmap members, long costMax) {
        for (String tag : tags) {
            int order = after == null ? -1 : after.compareTag(measurement, tag);
            if (order > 0 || page.isLeftOut(new TagValue(measurement, tag, ""))) {
                continue;
            }
            Names.Visitor visitor =
                    value -> {
                        TagValue next = new TagValue(measurement, tag, value);
                        page.add(next);
                        return !page.isLeftOut(next);
                    };
            String from = order == 0 ? after.value() : null;
            if (!set.values(tag).forEachWithin(costMax / tags.length, members, from, visitor)) {
                return false;
            }
        }
        return true;
    }
}
