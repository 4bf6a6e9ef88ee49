package io.annealdb.storage.index;

import io.annealdb.points.TagValue;
import io.annealdb.storage.series.SeriesSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/**
 * Collects the tag values of many measurements in one pass over the postings of the tags. They come
 * value by value, and are held by measurement; where they outgrow a page, the last measurements are
 * given up. For one use.
 */
final class JoinedValues {
    private final List<String> measurements;
    private final FirstValues page;

    /** By ordinal, up to the last one that is not given up; null without values. */
    private final List<List<TagValue>> values;

    private long bytes;

    /**
     * @param measurements sorted, as many as a {@link MeasurementJoin} takes
     */
    JoinedValues(List<String> measurements, FirstValues page) {
        this.measurements = measurements;
        this.page = page;
        this.values = new ArrayList<>(Collections.nCopies(measurements.size(), null));
    }

    /**
     * Adds the values that some series have to the page.
     *
     * @return of how many measurements, from the first; the others are left to the caller
     */
    int addAll(SeriesSet set, MeasurementTables tables, RoaringBitmap some, String[] tags) {
        MeasurementJoin.forEachRange(
                set,
                tables,
                some,
                measurements,
                join -> {
                    for (String tag : tags) {
                        collect(set, join, tag);
                    }
                });
        for (List<TagValue> ofOne : values) {
            if (ofOne != null) {
                ofOne.sort(null);
                ofOne.forEach(page::add);
                page.endMeasurement();
            }
        }
        return values.size();
    }

    private void collect(SeriesSet set, MeasurementJoin join, String tag) {
        set.values(tag)
                .forEachPostings(
                        join.series(),
                        (value, postings) -> {
                            join.forEachMeasurement(postings, ordinal -> add(ordinal, tag, value));
                            return !values.isEmpty();
                        });
    }

    private void add(int ordinal, String tag, String value) {
        if (ordinal >= values.size()) {
            return;
        }
        if (values.get(ordinal) == null) {
            values.set(ordinal, new ArrayList<>(2));
        }
        List<TagValue> ofOne = values.get(ordinal);
        ofOne.add(new TagValue(measurements.get(ordinal), tag, value));
        bytes += ofOne.getLast().heapBytes();
        if (ofOne.size() / 2 > page.valuesMax()) {
            keepFirst(ofOne);
        }
        while (bytes > page.bytesMax()) {
            bytes -= bytesOf(values.removeLast());
        }
    }

    /** A value comes once for each range of the join. */
    private void keepFirst(List<TagValue> ofOne) {
        List<TagValue> kept = ofOne.stream().sorted().distinct().limit(page.valuesMax()).toList();
        bytes -= bytesOf(ofOne) - bytesOf(kept);
        ofOne.clear();
        ofOne.addAll(kept);
    }

    private static long bytesOf(List<TagValue> some) {
        long sum = 0;
        for (int at = 0; some != null && at < some.size(); at++) {
            sum += some.get(at).heapBytes();
        }
        return sum;
    }
}
