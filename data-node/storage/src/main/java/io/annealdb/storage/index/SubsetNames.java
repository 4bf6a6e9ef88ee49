package io.annealdb.storage.index;

import io.annealdb.storage.series.Names;
import io.annealdb.storage.series.SeriesSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.roaringbitmap.RoaringBitmap;

/** The measurements of some series of a set. For one thread. */
final class SubsetNames {
    /** Reading the key of a series costs about as much as passing over so many names. */
    static final int KEY_COST = 32;

    /** Parsing a key costs as much as passing over so many. */
    static final int PARSED_KEY_COST = 2 * KEY_COST;

    /** And so does reading the postings of a measurement, at most. */
    private static final int POSTINGS_COST_MAX = 8;

    /** And so do one key and the postings of its measurement, each read by itself. */
    private static final int SAMPLE_COST = 4 * KEY_COST;

    /** Passing over a name costs about as much as looking so many series up in a table. */
    private static final int TABLE_SERIES_PER_NAME = 8;

    /** So many measurements show how many there are. */
    private static final int SAMPLED = 16;

    private final SeriesSet set;
    private final MeasurementTables tables;
    private final RoaringBitmap some;
    private final long size;

    SubsetNames(SeriesSet set, MeasurementTables tables, RoaringBitmap some) {
        this.set = set;
        this.tables = tables;
        this.some = some;
        this.size = RoaringBitmap.andCardinality(some, set.numbers());
    }

    /**
     * As {@link Names#forEach}. Where the names are many, few series or those of few measurements
     * are named by their keys.
     */
    void forEachMeasurement(String after, Names.Visitor visitor) {
        Names names = set.measurements();
        long all = set.numbers().getLongCardinality();
        // The postings of a name are read too, but of a large one only where it has these series.
        long namesCost =
                names.size()
                        + Math.min(
                                all / MeasurementJoin.SERIES_PER_NAME,
                                (long) names.size() * POSTINGS_COST_MAX);
        if (size * KEY_COST < namesCost) {
            forEachOfKeys(visitor);
            return;
        }
        Optional<MeasurementTable> table = tables.cached(set);
        if (table.isPresent() && size == all) {
            table.get().forEachName(visitor);
            return;
        }
        if (table.isPresent() && 2 * size < all && size / TABLE_SERIES_PER_NAME < namesCost) {
            table.get().forEachName(RoaringBitmap.and(some, set.numbers()), visitor);
            return;
        }
        boolean mayBeFew = 2 * size < all && namesCost > SAMPLED * SAMPLE_COST;
        RoaringBitmap left = mayBeFew ? forEachOfFirstKeys(namesCost, visitor) : some;
        if (!left.isEmpty()) {
            names.forEach(left, after, visitor);
        }
    }

    /**
     * Reads one key of each measurement, as long as the series that remain promise to cost less so.
     *
     * @return the series of the measurements that were not visited
     */
    private RoaringBitmap forEachOfFirstKeys(long costMax, Names.Visitor visitor) {
        RoaringBitmap left = RoaringBitmap.and(some, set.numbers());
        for (long visited = 1; !left.isEmpty(); visited++) {
            int first = left.first();
            String name = set.key(first).measurement();
            visitor.name(name);
            left.andNot(set.measurements().of(name, left));
            left.remove(first);
            long expected = visited * size / (size - left.getLongCardinality());
            if (visited >= SAMPLED && expected * SAMPLE_COST > costMax) {
                break;
            }
        }
        return left;
    }

    private void forEachOfKeys(Names.Visitor visitor) {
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
                            name,
                            (same, count) ->
                                    count + set.measurements().of(name, some).getLongCardinality());
                    return true;
                });
    }
}
