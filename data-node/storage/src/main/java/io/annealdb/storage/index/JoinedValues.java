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

    /** By ordinal: values from this one on are not needed; null while all may be. */
    private final TagValue[] bounds;

    /** How many measurements have a bound, and the greatest that any has had. */
    private int bounded;

    private TagValue boundMax;
    private long bytes;

    /**
     * @param measurements sorted, as many as a {@link MeasurementJoin} takes
     */
    JoinedValues(List<String> measurements, FirstValues page) {
        this.measurements = measurements;
        this.page = page;
        this.bounds = new TagValue[measurements.size()];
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
                            if (bounded < bounds.length || isBefore(tag, value, boundMax)) {
                                join.forEachMeasurement(
                                        postings, ordinal -> add(ordinal, tag, value));
                            }
                            return !values.isEmpty();
                        });
    }

    /** Whatever the measurement. */
    private static boolean isBefore(String tag, String value, TagValue bound) {
        int order = tag.compareTo(bound.key());
        return order < 0 || order == 0 && value.compareTo(bound.value()) < 0;
    }

    private void add(int ordinal, String tag, String value) {
        if (ordinal >= values.size()
                || bounds[ordinal] != null && !isBefore(tag, value, bounds[ordinal])) {
            return;
        }
        if (values.get(ordinal) == null) {
            values.set(ordinal, new ArrayList<>(2));
        }
        List<TagValue> ofOne = values.get(ordinal);
        ofOne.add(new TagValue(measurements.get(ordinal), tag, value));
        bytes += ofOne.getLast().heapBytes();
        if (ofOne.size() / 2 > page.valuesMax()) {
            keepFirst(ordinal);
        }
        while (bytes > page.bytesMax()) {
            bytes -= bytesOf(values.removeLast());
        }
    }

    /** A value comes once for each range of the join. */
    private void keepFirst(int ordinal) {
        List<TagValue> ofOne = values.get(ordinal);
        List<TagValue> kept = ofOne.stream().sorted().distinct().limit(page.valuesMax()).toList();
        bytes -= bytesOf(ofOne) - bytesOf(kept);
        ofOne.clear();
        ofOne.addAll(kept);
        if (kept.size() == page.valuesMax()) {
            TagValue bound = kept.getLast();
            bounded += bounds[ordinal] == null ? 1 : 0;
            bounds[ordinal] = bound;
            if (boundMax == null || !isBefore(bound.key(), bound.value(), boundMax)) {
                boundMax = bound;
            }
        }
    }

    private static long bytesOf(List<TagValue> some) {
        long sum = 0;
        for (int at = 0; some != null && at < some.size(); at++) {
            sum += some.get(at).heapBytes();
        }
        return sum;
    }
}
