package io.annealdb.data.http.prometheus;

import com.google.protobuf.WireFormat;
import io.annealdb.points.SeriesKey;
import io.annealdb.proto.prometheus.Label;
import io.annealdb.proto.prometheus.Sample;
import io.annealdb.proto.prometheus.Series;
import java.util.Arrays;

/**
 * The fast way through a series of a message: labels, then samples, and no object but its key.
 * Prometheus sends all labels with each sample. Whatever is unusual or wrong is left to the
 * generated parser; this takes only what that would take, with the same meaning. For one thread.
 */
final class FastSeries {
    static final int LABEL = delimited(Series.LABELS_FIELD_NUMBER);
    static final int SAMPLE = delimited(Series.SAMPLES_FIELD_NUMBER);
    static final int LABEL_NAME = delimited(Label.NAME_FIELD_NUMBER);
    static final int LABEL_VALUE = delimited(Label.VALUE_FIELD_NUMBER);
    static final int VALUE = WireCursor.tag(Sample.VALUE_FIELD_NUMBER, WireFormat.WIRETYPE_FIXED64);
    static final int TIME = WireCursor.tag(Sample.TIME_MS_FIELD_NUMBER, WireFormat.WIRETYPE_VARINT);

    private final WireCursor series;
    private final WireCursor part;
    private final LabelKeys labels;
    private long[] values = new long[1];
    private long[] times = new long[1];

    FastSeries(byte[] message) {
        this.series = new WireCursor(message);
        this.part = new WireCursor(message);
        this.labels = new LabelKeys(message);
    }

    private static int delimited(int field) {
        return WireCursor.tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    }

    /** Adds the samples of the series between two offsets; or none, and returns false. */
    boolean read(int from, int to, SampleRows into) {
        series.reset(from, to);
        labels.clear();
        boolean usual = true;
        while (usual && series.accept(LABEL)) {
            usual = readLabel();
        }
        int samples = 0;
        while (usual && series.accept(SAMPLE)) {
            usual = readSample(samples++);
        }
        SeriesKey key = usual && series.isComplete() ? labels.key() : null;
        for (int i = 0; key != null && i < samples; i++) {
            into.add(key, times[i], Double.longBitsToDouble(values[i]));
        }
        return key != null;
    }

    private boolean readLabel() {
        part.reset(series.skipDelimited(), series.offset());
        int name = part.accept(LABEL_NAME) ? part.skipDelimited() : part.offset();
        int nameEnd = part.offset();
        int value = part.accept(LABEL_VALUE) ? part.skipDelimited() : part.offset();
        labels.add(name, nameEnd, value, part.offset());
        return part.isComplete();
    }

    private boolean readSample(int index) {
        if (index == times.length) {
            values = Arrays.copyOf(values, 2 * index);
            times = Arrays.copyOf(times, 2 * index);
        }
        part.reset(series.skipDelimited(), series.offset());
        values[index] = part.accept(VALUE) ? part.fixed64() : 0;
        times[index] = part.accept(TIME) ? part.varint() : 0;
        return part.isComplete();
    }
}
