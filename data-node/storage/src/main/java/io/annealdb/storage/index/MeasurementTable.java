package io.annealdb.storage.index;

import io.annealdb.storage.series.Names;
import io.annealdb.storage.series.SeriesSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * The measurement of each series of a set, by number: two bytes for each. Entries count the
 * measurements from 1, in the order of their names. Immutable.
 */
final class MeasurementTable {
    /** The entry of a series that the table does not have. */
    static final int NONE = 0;

    /** An entry has 16 bits, and the names are on the heap. */
    static final int MEASUREMENTS_MAX = 1 << 15;

    private static final int PAGE_BITS = 12;
    private static final int PAGE_SERIES = 1 << PAGE_BITS;

    /** Of a name without its characters, and its place in a list. */
    private static final int NAME_BYTES = 48;

    private final List<String> names = new ArrayList<>();
    private final int first;
    private final int last;

    /** The entry of each number from {@link #first}; null for a page without series. */
    private final char[][] pages;

    private MeasurementTable(RoaringBitmap series) {
        this.first = series.first();
        this.last = series.last();
        this.pages = new char[(last - first >>> PAGE_BITS) + 1][];
    }

    /**
     * Reads the postings of all measurements.
     *
     * @param series at least one; others between the first and the last may get an entry too
     * @param wanted the series of other measurements get none
     * @return empty if more than {@link #MEASUREMENTS_MAX} are wanted
     */
    static Optional<MeasurementTable> of(
            SeriesSet set, RoaringBitmap series, Predicate<String> wanted) {
        MeasurementTable table = new MeasurementTable(series);
        Map<String, Integer> entries = new HashMap<>();
        set.measurements()
                .forEachPostings(
                        series,
                        (name, postings) -> {
                            if (wanted.test(name)) {
                                int entry = entries.computeIfAbsent(name, table::add);
                                postings.forEach(number -> table.assign(number, entry));
                            }
                            return entries.size() <= MEASUREMENTS_MAX;
                        });
        if (entries.size() > MEASUREMENTS_MAX) {
            return Optional.empty();
        }
        table.sort(entries);
        return Optional.of(table);
    }

    private int add(String name) {
        names.add(name);
        return names.size();
    }

    private void assign(int number, int entry) {
        if (number >= first && number <= last) {
            int offset = number - first;
            if (pages[offset >>> PAGE_BITS] == null) {
                pages[offset >>> PAGE_BITS] = new char[PAGE_SERIES];
            }
            pages[offset >>> PAGE_BITS][offset & PAGE_SERIES - 1] = (char) entry;
        }
    }

    /**
     * @param entries by name, in the order in which they were added
     */
    private void sort(Map<String, Integer> entries) {
        names.sort(null);
        char[] sorted = new char[1 + names.size()];
        boolean moved = false;
        for (int entry = 1; entry < sorted.length; entry++) {
            int before = entries.get(name(entry));
            sorted[before] = (char) entry;
            moved |= before != entry;
        }
        for (char[] page : pages) {
            for (int offset = 0; moved && page != null && offset < page.length; offset++) {
                page[offset] = sorted[page[offset]];
            }
        }
    }

    /** How many measurements it has: the greatest entry. */
    int size() {
        return names.size();
    }

    String name(int entry) {
        return names.get(entry - 1);
    }

    int entryOf(int number) {
        char[] page = number < first || number > last ? null : pages[number - first >>> PAGE_BITS];
        return page == null ? NONE : page[number - first & PAGE_SERIES - 1];
    }

    /** Visits all measurements in their order, until no more are wanted. */
    void forEachName(Names.Visitor visitor) {
        for (String name : names) {
            if (!visitor.name(name)) {
                return;
            }
        }
    }

    /** The same for those of some series. */
    void forEachName(RoaringBitmap some, Names.Visitor visitor) {
        boolean[] found = new boolean[1 + size()];
        found[NONE] = true;
        int missing = size();
        for (IntIterator each = some.getIntIterator(); missing > 0 && each.hasNext(); ) {
            int entry = entryOf(each.next());
            missing -= found[entry] ? 0 : 1;
            found[entry] = true;
        }
        for (int entry = 1; entry < found.length; entry++) {
            if (found[entry] && !visitor.name(name(entry))) {
                return;
            }
        }
    }

    /** Heap that a table of some series takes without its names, about; at most. */
    static long entryBytes(RoaringBitmap series) {
        return Character.BYTES * ((long) series.last() - series.first() + PAGE_SERIES);
    }

    long heapBytes() {
        long bytes = (long) Long.BYTES * pages.length;
        for (char[] page : pages) {
            bytes += page == null ? 0 : Character.BYTES * PAGE_SERIES;
        }
        return bytes + namesBytes(names);
    }

    /** Heap of some names in a list, about. */
    static long namesBytes(List<String> names) {
        return names.stream().mapToLong(MeasurementTable::nameBytes).sum();
    }

    static long nameBytes(String name) {
        return NAME_BYTES + name.length();
    }
}
