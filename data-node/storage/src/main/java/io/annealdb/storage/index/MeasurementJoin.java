package io.annealdb.storage.index;

import io.annealdb.storage.series.Names;
import io.annealdb.storage.series.SeriesSet;
import io.annealdb.storage.series.WantedNumbers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds the measurements in the postings of a tag or a value, and reads no key. Postings are kept
 * for all measurements together, so a {@link MeasurementTable} says whose each series is. Where
 * that of a whole set is too large, series are joined range by range of their numbers. For one
 * thread.
 */
final class MeasurementJoin {
    /** The postings of a measurement cost about as much as passing over so many names. */
    private static final int MEASUREMENT_COST = 6;

    /** And so does a tag or a value, with what is made of it. */
    private static final int NAME_COST = 16;

    /** Passing over a name costs about as much as joining so many series. */
    static final int SERIES_PER_NAME = 4;

    /** Their table has 4 MiB. */
    private static final long RANGE_SERIES = 1 << 21;

    /** In place of a call, for an entry that is not to be found. */
    private static final int NEVER = Integer.MAX_VALUE;

    private final MeasurementTable table;
    private final RoaringBitmap series;

    /** Null where these are all series of the table. */
    private final WantedNumbers wanted;

    /** By entry of the table; -1 for a measurement that is not joined. */
    private final int[] ordinals;

    /** By entry: the last call of {@link #forEachNewestSeries} that found it. */
    private final int[] foundBy;

    /** By entry: the series that was last looked up. */
    private final int[] newest;

    /** The entries that this call has found. */
    private final int[] found;

    private int foundCount;
    private int calls;

    private MeasurementJoin(
            MeasurementTable table,
            RoaringBitmap series,
            boolean all,
            Map<String, Integer> ordinalsByName) {
        this.table = table;
        this.series = series;
        this.wanted = all ? null : new WantedNumbers(series);
        this.ordinals = new int[1 + table.size()];
        this.foundBy = new int[1 + table.size()];
        this.newest = new int[1 + table.size()];
        this.found = new int[table.size()];
        for (int entry = 1; entry <= table.size(); entry++) {
            ordinals[entry] = ordinalsByName.getOrDefault(table.name(entry), -1);
            foundBy[entry] = ordinals[entry] < 0 ? NEVER : 0;
        }
        foundBy[MeasurementTable.NONE] = NEVER;
    }

    /**
     * Runs work for each range of numbers that has some of the series.
     *
     * @param measurements by ordinal, {@link MeasurementTable#MEASUREMENTS_MAX} at most; series of
     *     others are skipped
     */
    static void forEachRange(
            SeriesSet set,
            MeasurementTables tables,
            RoaringBitmap some,
            List<String> measurements,
            Consumer<MeasurementJoin> work) {
        RoaringBitmap left = RoaringBitmap.and(some, set.numbers());
        if (left.isEmpty()) {
            return;
        }
        Map<String, Integer> ordinals = HashMap.newHashMap(measurements.size());
        measurements.forEach(name -> ordinals.put(name, ordinals.size()));
        boolean all = left.getLongCardinality() == set.numbers().getLongCardinality();
        Optional<MeasurementTable> whole = tables.load(set);
        if (whole.isPresent()) {
            work.accept(new MeasurementJoin(whole.get(), left, all, ordinals));
            return;
        }
        while (!left.isEmpty()) {
            long from = left.first();
            RoaringBitmap range = RoaringBitmap.bitmapOfRange(from, from + RANGE_SERIES);
            RoaringBitmap series = RoaringBitmap.and(left, range);
            MeasurementTable table =
                    MeasurementTable.of(set, series, ordinals::containsKey).orElseThrow();
            work.accept(new MeasurementJoin(table, series, all, ordinals));
            left.andNot(range);
        }
    }

    /**
     * In the unit of {@link SubsetNames#KEY_COST}.
     *
     * @param names how many tags or values are joined
     * @param postings how many series these have, added up
     */
    static long cost(SeriesSet set, MeasurementTables tables, long names, long postings) {
        long postingsCost = postings / SERIES_PER_NAME;
        Optional<MeasurementTable> cached = tables.cached(set);
        if (cached.isPresent()) {
            return cached.get().size() + names * NAME_COST + postingsCost;
        }
        long all = set.numbers().getLongCardinality();
        return (1 + all / RANGE_SERIES)
                        * ((long) set.measurements().size() * MEASUREMENT_COST + names * NAME_COST)
                + all / SERIES_PER_NAME
                + postingsCost;
    }

    /** Those of this range; not to be changed. */
    RoaringBitmap series() {
        return series;
    }

    /**
     * Visits, once, the ordinal of each measurement that has a series of this range in postings.
     */
    void forEachMeasurement(Names.Postings postings, IntConsumer visitor) {
        forEachNewestSeries(postings, (ordinal, _) -> visitor.accept(ordinal));
    }

    /** Receives the ordinal of a measurement, and the number of one of its series. */
    interface SeriesVisitor {
        void visit(int ordinal, int number);
    }

    /** The same with the greatest of its series in these postings, be that one joined or not. */
    void forEachNewestSeries(Names.Postings postings, SeriesVisitor visitor) {
        calls++;
        foundCount = 0;
        postings.forEach(this::find);
        for (int at = 0; at < foundCount; at++) {
            visitor.visit(ordinals[found[at]], newest[found[at]]);
        }
    }

    private void find(int number) {
        int entry = table.entryOf(number);
        newest[entry] = number; // postings ascend
        if (foundBy[entry] < calls && (wanted == null || wanted.has(number))) {
            foundBy[entry] = calls;
            found[foundCount++] = entry;
        }
    }
}
