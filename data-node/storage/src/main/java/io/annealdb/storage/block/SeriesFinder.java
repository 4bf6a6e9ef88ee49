package io.annealdb.storage.block;

import java.util.function.IntPredicate;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds where one series after the other stands in a file. Those whose keys follow one another have
 * often got their numbers together, so the search begins near the last one found. Where all of very
 * many are asked for in the order of their keys, none is searched for: the file has the same order.
 * For one thread.
 */
public final class SeriesFinder {
    private static final int NEAR = 1 << 16;
    private static final int NONE = -1;

    private final SeriesTable index;
    private final SeriesTable.Places places;
    private int lastFound;
    private long lastNumber;

    private int lastPlace = NONE;

    /** The number of the series after the last one found, while those stand in a row. */
    private int expected = NONE;

    private boolean follows;
    private RoaringBitmap asked; // null if all series of the file are
    private int nextPlace;
    private int nextNumber;

    SeriesFinder(SeriesTable index) {
        this.index = index;
        this.places = index.new Places();
        this.lastNumber = index.firstId();
    }

    /**
     * From here on {@link #place} is asked for every one of some series, in the order of keys.
     *
     * @param some their numbers; others may be among them
     * @param isBefore whether the series of a number stands before the first that is asked for
     */
    public void follow(RoaringBitmap some, IntPredicate isBefore) {
        int low = 0;
        int high = index.seriesCount();
        while (low < high) {
            int middle = low + high >>> 1;
            if (isBefore.test(index.idAt(middle))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        follows = true;
        asked = some.contains(index.numbers) ? null : some;
        goTo(low);
    }

    private void goTo(int place) {
        int next = place;
        int end = index.seriesCount();
        int number = NONE;
        while (next < end && number == NONE) {
            number = idAt(next);
            if (asked != null && !asked.contains(number)) {
                number = NONE;
                next++;
            }
        }
        nextPlace = next;
        nextNumber = number;
    }

    /** As {@link BlockFile#place}. */
    public int place(int id) {
        if (!follows) {
            return searched(id);
        }
        if (id != nextNumber) {
            return NONE;
        }
        int place = nextPlace;
        goTo(place + 1);
        return place;
    }

    private int searched(int id) {
        // All series of a measurement, however small a part of the file, stand in a row.
        if (expected != NONE && id == expected) {
            expected = idAfter(++lastPlace);
            return lastPlace;
        }
        if (!index.numbers.contains(id)) {
            return NONE;
        }
        long distance = id - lastNumber;
        boolean near = Math.abs(distance) < NEAR;
        int found = index.sorted(id, near ? lastFound + (int) distance : index.evenly(id));

        lastFound = found;
        lastNumber = id;
        int place = index.placeOfSorted(found);
        expected = place == lastPlace + 1 ? idAfter(place) : NONE;
        lastPlace = place;
        return place;
    }

    private int idAfter(int place) {
        return place + 1 < index.seriesCount() ? idAt(place + 1) : NONE;
    }

    /** As {@link BlockFile#idAt}. */
    public int idAt(int place) {
        return places.idAt(place);
    }
}
