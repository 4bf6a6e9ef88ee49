package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.TagFinder;
import io.annealdb.points.TagValue;
import io.annealdb.storage.series.Names;
import io.annealdb.storage.series.SeriesSet;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.roaringbitmap.RoaringBitmap;

/**
 * Adds the tag values of some series of a set to a page, measurement by measurement. The values of
 * a tag are kept for all measurements together, so a measurement with a small part of them is read
 * from its keys. For one thread.
 */
final class SubsetValues {
    /** Finding the values of a tag costs as much as passing over so many. */
    private static final int LOOKUP_COST = 16;

    /** And so does reading one key after another. */
    private static final int NEXT_KEY_COST = 2;

    /** And taking one value out of a key. */
    private static final int VALUE_OF_KEY_COST = 4;

    /** Keys are read whole for each page, whereas values end with it. */
    private static final int WALKED_KEYS_MAX = 1 << 16;

    /** For more tags a key is parsed. */
    private static final int FOUND_TAGS_MAX = 16;

    private final SeriesSet set;
    private final RoaringBitmap some;
    private final Set<String> wanted;
    private final TagValue after;
    private final FirstValues page;

    /** Those that are wanted and that the set has, sorted. */
    private final String[] tags;

    SubsetValues(SeriesSet set, RoaringBitmap some, Set<String> wanted, FirstValues page) {
        this.set = set;
        this.some = some;
        this.wanted = wanted;
        this.after = page.after();
        this.page = page;
        this.tags = wanted.stream().filter(set.tags()::contains).sorted().toArray(String[]::new);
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
        String first = after == null ? "" : after.measurement();
        Names.Visitor visitor =
                name -> {
                    if (page.isLeftOut(new TagValue(name, "", ""))) {
                        return false;
                    }
                    if (name.compareTo(first) >= 0) {
                        add(name, valuesCost);
                        page.endMeasurement();
                    }
                    return true;
                };
        only.ifPresentOrElse(
                visitor::name, () -> new SubsetNames(set, some).forEachMeasurement(null, visitor));
    }

    private void add(String measurement, long valuesCost) {
        RoaringBitmap members = set.measurements().of(measurement);
        long all = members.getLongCardinality();
        members.and(some);
        if (members.getLongCardinality() * SubsetNames.KEY_COST < valuesCost
                || all <= WALKED_KEYS_MAX && all * NEXT_KEY_COST < valuesCost) {
            set.forEachOf(measurement, members, adderOfKeys(measurement));
        } else if (areKeysTogether(members, valuesCost)) {
            set.forEach(members, adderOfKeys(measurement));
        } else {
            for (String tag : tags) {
                addOfValues(measurement, members, tag);
            }
        }
    }

    /**
     * Whether reading the keys costs less than one page of values. Series that share their first
     * tags, as the pods of a host do, fill few chunks of a file.
     */
    private boolean areKeysTogether(RoaringBitmap members, long valuesCost) {
        long count = members.getLongCardinality();
        long pageCost = count <= page.room() ? valuesCost : valuesCost * page.room() / count;
        long saved = pageCost - count * tags.length * VALUE_OF_KEY_COST;
        return saved > 0 && count > 0 && set.searchCost(members) < saved;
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

    private void addOfValues(String measurement, RoaringBitmap members, String tag) {
        int order = after == null ? -1 : after.compareTag(measurement, tag);
        if (order <= 0 && !page.isLeftOut(new TagValue(measurement, tag, ""))) {
            Names.Visitor visitor =
                    value -> {
                        TagValue next = new TagValue(measurement, tag, value);
                        page.add(next);
                        return !page.isLeftOut(next);
                    };
            set.values(tag).forEach(members, order == 0 ? after.value() : null, visitor);
        }
    }
}
