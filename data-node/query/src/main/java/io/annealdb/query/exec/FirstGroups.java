package io.annealdb.query.exec;

import io.annealdb.points.NameSource;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The first groups of each measurement in the order of {@link GroupKey#PICKING}, out of series that
 * come in any order. Two series stand for a group, or its only one. So those that several nodes
 * keep give the same groups as all their series would. For one thread.
 */
public final class FirstGroups {
    /** Enough to say whether a group has several. */
    private static final int SERIES_MAX = 2;

    /**
     * @param tags that series are grouped by, sorted
     * @param count groups of each measurement
     */
    public record Spec(List<String> tags, int count) {
        public Spec {
            tags = List.copyOf(tags);
            if (count < 1) {
                throw new IllegalArgumentException("the first " + count + " groups");
            }
        }
    }

    private static final class OfMeasurement {
        private final NavigableMap<GroupKey, List<SeriesKey>> groups =
                new TreeMap<>(GroupKey.PICKING);

        /** The picking bytes of the last group; null while there is room for more. */
        private byte[] last;
    }

    private final int count;
    private final Function<SeriesKey, GroupKey> groupOf;
    private final PickingText text;
    private final Map<String, OfMeasurement> measurements = new HashMap<>();

    public FirstGroups(Spec spec) {
        this.count = spec.count;
        this.groupOf = GroupKey.by(spec.tags);
        this.text = new PickingText(spec.tags);
    }

    /** Of the series that stand for the first groups. Each page is a pass over all that match. */
    static Page<SeriesKey> page(
            Spec spec, NameSource names, SeriesPredicate where, Page.Wanted<SeriesKey> wanted) {
        FirstGroups first = new FirstGroups(spec);
        names.forEachSeries(where, first::add);
        Page.Builder<SeriesKey> page = new Page.Builder<>(wanted);
        for (OfMeasurement one : first.measurements.values()) {
            one.groups.values().forEach(members -> members.forEach(page::add));
        }
        return page.build();
    }

    /** A series that was added before changes nothing. */
    public void add(SeriesKey series) {
        OfMeasurement of =
                measurements.computeIfAbsent(series.measurement(), name -> new OfMeasurement());
        if (of.last != null && text.isCertainlyAfter(series, of.last)) {
            return;
        }
        GroupKey group = groupOf.apply(series);
        if (of.last != null && GroupKey.PICKING.compare(group, of.groups.lastKey()) > 0) {
            return;
        }
        List<SeriesKey> members = of.groups.get(group);
        if (members == null) {
            of.groups.put(group, new ArrayList<>(List.of(series)));
            if (of.groups.size() > count) {
                of.groups.pollLastEntry();
            }
            if (of.groups.size() == count) {
                of.last = of.groups.lastKey().pickingBytes();
            }
        } else if (members.size() < SERIES_MAX && !members.contains(series)) {
            members.add(series);
        }
    }

    /**
     * Takes out the groups of a measurement: in their order, with the series that stand for them.
     */
    public Map<GroupKey, List<SeriesKey>> remove(String measurement) {
        OfMeasurement removed = measurements.remove(measurement);
        return removed == null ? Map.of() : removed.groups;
    }
}
