package io.annealdb.data.http.answer;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.TagFinder;

/**
 * The values of some tags of one series after another, as JSON: copied out of its key where nothing
 * is escaped. For one thread.
 */
final class TagTexts {
    private final TagFinder finder;
    private SeriesKey series;
    private String[] values; // where the key must be parsed; else null

    /**
     * @param names null where no tag is asked for
     */
    TagTexts(String[] names) {
        finder = new TagFinder(names);
    }

    /** Becomes those of a series. */
    TagTexts of(SeriesKey series) {
        this.series = series;
        values = finder.find(series) ? null : finder.values(series);
        return this;
    }

    boolean isEmpty(int tag) {
        return values == null ? finder.begin(tag) == finder.end(tag) : values[tag].isEmpty();
    }

    void quoteMeasurement(TextBuffer out) {
        if (values == null) {
            JsonText.quote(series.bytes(), 0, finder.measurementEnd(), out);
        } else {
            JsonText.quote(series.measurement(), out);
        }
    }

    void quote(int tag, TextBuffer out) {
        if (values == null) {
            JsonText.quote(series.bytes(), finder.begin(tag), finder.end(tag), out);
        } else {
            JsonText.quote(values[tag], out);
        }
    }
}
