package io.annealdb.storage.index;

import com.google.common.collect.ImmutableSortedSet;
import io.annealdb.points.MeasurementRange;
import io.annealdb.storage.series.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Picks the measurements of a range out of any number, in any order, and holds twice as many at
 * most. For one thread.
 */
final class FirstNames implements Names.Visitor {
    private final MeasurementRange range;
    private final Predicate<String> wanted;
    private List<String> names = new ArrayList<>();

    /** No name after it is in the range; null while any may be. */
    private String last;

    /**
     * @param wanted other names do not count
     */
    FirstNames(MeasurementRange range, Predicate<String> wanted) {
        this.range = range;
        this.wanted = wanted;
    }

    /** Names up to this one are not wanted; null for none. */
    String after() {
        return range.after();
    }

    @Override
    public boolean name(String name) {
        if (last != null && name.compareTo(last) >= 0) {
            return false;
        }
        if (!range.isBefore(name) && wanted.test(name)) {
            names.add(name);
            if (names.size() / 2 >= range.max()) {
                names = new ArrayList<>(sorted());
                last = names.size() == range.max() ? names.getLast() : null;
            }
        }
        return true;
    }

    ImmutableSortedSet<String> sorted() {
        ImmutableSortedSet<String> all = ImmutableSortedSet.copyOf(names);
        return all.size() > range.max() ? all.headSet(all.asList().get(range.max())) : all;
    }
}
