package io.annealdb.data.http.prometheus;

import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.proto.prometheus.Label;
import io.annealdb.proto.prometheus.Sample;
import io.annealdb.proto.prometheus.Series;
import io.annealdb.query.plan.Times;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Makes rows of the samples of one message, and counts those that no row can hold. */
final class SampleRows {
    private static final String WITHOUT_METRIC = "prom_metric_not_specified";
    private static final long NS_PER_MS = 1_000_000;
    private static final Shape SHAPE =
            new Shape(List.of(new Shape.Column(RemoteWrite.FIELD, FieldType.FLOAT)));

    private final Rows.Builder rows = Rows.builder();
    private final int shape = rows.shape(SHAPE);
    private final int stamp = rows.stamp(Stamp.NONE);
    private int outOfRange;
    private int ambiguous;
    private SeriesKey firstAmbiguous;

    void add(Series series) {
        Map<String, String> tags = new HashMap<>();
        boolean backslash = false;
        for (Label label : series.getLabelsList()) {
            tags.put(label.getName(), label.getValue());
            backslash |= label.getName().endsWith("\\") || label.getValue().endsWith("\\");
        }
        SeriesKey key = SeriesKey.of(tags.getOrDefault(RemoteWrite.METRIC, WITHOUT_METRIC), tags);
        if (backslash && !holds(key, tags)) {
            firstAmbiguous = ambiguous++ == 0 ? key : firstAmbiguous;
            return;
        }

        for (Sample sample : series.getSamplesList()) {
            add(key, sample.getTimeMs(), sample.getValue());
        }
    }

    /** A key has no escape for a backslash: before a comma it would join two tags. */
    private static boolean holds(SeriesKey key, Map<String, String> tags) {
        SeriesKey read = SeriesKey.ofCanonical(key.toString());
        return tags.entrySet().stream()
                .allMatch(tag -> read.tag(tag.getKey()).equals(tag.getValue()));
    }

    void add(SeriesKey series, long millis, double value) {
        if (millis < Times.MIN / NS_PER_MS || millis > Times.MAX / NS_PER_MS) {
            outOfRange++;
        } else if (Double.isFinite(value)) {
            rows.row(rows.series(series), millis * NS_PER_MS, shape, stamp)
                    .value(Double.doubleToRawLongBits(value));
        }
    }

    Rows build() {
        return rows.build();
    }

    /** What was left out, and what to do about it. */
    List<String> refused() {
        List<String> refused = new ArrayList<>();
        if (ambiguous > 0) {
            refused.add(
                    ("%d series cannot be stored, since a label ends in a backslash, such as %s;"
                                    + " change it with write_relabel_configs")
                            .formatted(ambiguous, firstAmbiguous));
        }
        if (outOfRange > 0) {
            refused.add(
                    outOfRange
                            + " samples have a time outside the years 1677 to 2262; send times in"
                            + " milliseconds");
        }
        return refused;
    }
}
