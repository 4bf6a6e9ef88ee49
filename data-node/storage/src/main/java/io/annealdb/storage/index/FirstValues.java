package io.annealdb.storage.index;

import io.annealdb.points.Page;
import io.annealdb.points.TagValue;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Picks a page of tag values that come measurement by measurement, in any order within one. Of each
 * it keeps only the first few, if no more are needed. For one thread.
 */
final class FirstValues {
    /** More fill a page by themselves, and the caller skips the rest of their measurement. */
    private static final int KEPT_MAX = 4_096;

    private static final long VALUE_BYTES_MIN = new TagValue("", "", "").heapBytes();

    private final Page.Wanted<TagValue> wanted;
    private final Page.Builder<TagValue> page;
    private final long valuesMax;

    /** Of the current measurement; not yet in the page. */
    private final NavigableSet<TagValue> first = new TreeSet<>();

    private long firstBytes;

    /** The values of the current measurement after it are not needed; null while all may be. */
    private TagValue last;

    FirstValues(Page.Wanted<TagValue> wanted, long valuesMax) {
        this.wanted = wanted;
        this.page = new Page.Builder<>(wanted);
        this.valuesMax = valuesMax;
    }

    /** The last value of the page before; null for the first page. */
    TagValue after() {
        return wanted.after();
    }

    long bytesMax() {
        return wanted.bytesMax();
    }

    /** How many of the first values of a measurement are needed. */
    long valuesMax() {
        return valuesMax;
    }

    /** How many values of a measurement are wanted, about. */
    long room() {
        return Math.min(valuesMax, capacity());
    }

    /** How many values the page has room for, at most. */
    long capacity() {
        return 1 + wanted.bytesMax() / VALUE_BYTES_MIN;
    }

    /** As {@link Page.Builder#fill}; between two measurements. */
    double fill() {
        return page.fill();
    }

    void add(TagValue value) {
        if (valuesMax > KEPT_MAX) {
            page.add(value);
        } else if (!wanted.isBefore(value) && !isLeftOut(value) && first.add(value)) {
            firstBytes += value.heapBytes();
            if (first.size() > valuesMax) {
                firstBytes -= first.pollLast().heapBytes();
            }
            if (first.size() == valuesMax) {
                last = first.last();
            }
            if (firstBytes > wanted.bytesMax()) {
                moveToPage();
            }
        }
    }

    /** Whether a value is not needed, nor any that follows it in the current measurement. */
    boolean isLeftOut(TagValue value) {
        return last != null && value.compareTo(last) > 0 || page.isLeftOut(value);
    }

    /** After the values of each measurement; it may come again. */
    void endMeasurement() {
        moveToPage();
        last = null;
    }

    private void moveToPage() {
        first.forEach(page::add);
        first.clear();
        firstBytes = 0;
    }

    Page<TagValue> build() {
        return page.build();
    }
}
