package io.annealdb.storage.index;

import io.annealdb.storage.series.Names;
import io.annealdb.storage.series.SeriesSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds the measurements in the postings of a tag or a value, and reads no key. Postings are kept
 * for all measurements together, so a table gives each series the ordinal of its measurement. To
 * bound the table, series are joined range by range of their numbers. For one thread.
 */
final class MeasurementJoin {
    /** An ordinal has 16 bits, and the names are on the heap. */
    static final int MEASUREMENTS_MAX = 1 << 15;

    /** The postings of a measurement cost about as much as passing over so many names. */
    private static final int MEASUREMENT_COST = 6;

    /** And so does a tag or a value, with what is made of it. */
    private static final int NAME_COST = 16;

    /** Passing over a name costs about as much as joining so many series. */
    static final int SERIES_PER_NAME = 4;

    /** A series is taken to have at most so many of the tags that are joined. */
    private static final int USUAL_TAGS = 8;

    /** Their table has 4 MiB. */
    private static final long RANGE_SERIES = 1 << 21;

    private static final int PAGE_BITS = 12;
    private static final int PAGE_SERIES = 1 << PAGE_BITS;

    /** Entries of the table; a measurement's is its ordinal after these. */
    private static final char OTHER_SERIES = 0;

    private static final char UNASSIGNED = 1;
    private static final int FIRST_ENTRY = 2;

    private final RoaringBitmap series;
    private final int first;
    private final int last;

    /** The entry of each number from {@link #first}; null for a page of other series. */
    private final char[][] pages;

    /** By entry: the last call of {@link #forEachMeasurement} that found it. */
    private final int[] foundBy;

    /** The entries that this call has found. */
    private final char[] found;

    private int foundCount;
    private int calls;

    private MeasurementJoin(SeriesSet set, RoaringBitmap series, Map<String, Integer> ordinals) {
        this.series = series;
        this.first = series.first();
        this.last = series.last();
        this.pages = new char[(last - first >>> PAGE_BITS) + 1][];
        this.foundBy = new int[FIRST_ENTRY + ordinals.size()];
        this.found = new char[ordinals.size()];
        series.forEach((int number) -> include(number - first));
        set.measurements()
                .forEachPostings(
                        series,
                        (name, postings) -> {
                            Integer ordinal = ordinals.get(name);
                            if (ordinal != null) {
                                char entry = (char) (FIRST_ENTRY + ordinal);
                                postings.forEach(number -> assign(number, entry));
                            }
                            return true;
                        });
    }

    /**
     * Runs work for each range of numbers that has some of the series.
     *
     * @param measurements by ordinal, {@link #MEASUREMENTS_MAX} at most; series of others are
     *     skipped
     */
    static void forEachRange(
            SeriesSet set,
            RoaringBitmap some,
            List<String> measurements,
            Consumer<MeasurementJoin> work) {
        Map<String, Integer> ordinals = HashMap.newHashMap(measurements.size());
        measurements.forEach(name -> ordinals.put(name, ordinals.size()));
        RoaringBitmap left = RoaringBitmap.and(some, set.numbers());
        while (!left.isEmpty()) {
            long from = left.first();
            RoaringBitmap range = RoaringBitmap.bitmapOfRange(from, from + RANGE_SERIES);
            work.accept(new MeasurementJoin(set, RoaringBitmap.and(left, range), ordinals));
            left.andNot(range);
        }
    }

    /**
     * In the unit of {@link SubsetNames#KEY_COST}.
     *
     * @param names how many tags or values are joined
     * @param series how many their postings are of
     * @param tags how many tags they are of
     */
    static long cost(SeriesSet set, long names, long series, int tags) {
        long all = set.numbers().getLongCardinality();
        return (1 + all / RANGE_SERIES)
                        * ((long) set.measurements().size() * MEASUREMENT_COST + names * NAME_COST)
                + (all + series * Math.min(tags, USUAL_TAGS)) / SERIES_PER_NAME;
    }

    private void include(int offset) {
        if (pages[offset >>> PAGE_BITS] == null) {
            pages[offset >>> PAGE_BITS] = new char[PAGE_SERIES];
        }
        pages[offset >>> PAGE_BITS][offset & PAGE_SERIES - 1] = UNASSIGNED;
    }

    private char entryOf(int number) {
        char[] page = number < first || number > last ? null : pages[number - first >>> PAGE_BITS];
        return page == null ? OTHER_SERIES : page[number - first & PAGE_SERIES - 1];
    }

    private void assign(int number, char entry) {
        if (entryOf(number) == UNASSIGNED) {
            pages[number - first >>> PAGE_BITS][number - first & PAGE_SERIES - 1] = entry;
        }
    }

    /** Those of this range; not to be changed. */
    RoaringBitmap series() {
        return series;
    }

    /**
     * Visits, once, the ordinal of each measurement that has a series of this range in postings.
     */
    void forEachMeasurement(Names.Postings postings, IntConsumer visitor) {
        calls++;
        foundCount = 0;
        postings.forEach(this::find);
        for (int at = 0; at < foundCount; at++) {
            visitor.accept(found[at] - FIRST_ENTRY);
        }
    }

    private void find(int number) {
        char entry = entryOf(number);
        if (entry >= FIRST_ENTRY && foundBy[entry] != calls) {
            foundBy[entry] = calls;
            found[foundCount++] = entry;
        }
    }
}
