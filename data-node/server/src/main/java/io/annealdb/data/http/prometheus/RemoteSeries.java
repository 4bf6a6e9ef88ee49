package io.annealdb.data.http.prometheus;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.annealdb.data.http.answer.DocumentBytes;
import io.annealdb.proto.prometheus.Label;
import io.annealdb.proto.prometheus.ReadResponse;
import io.annealdb.proto.prometheus.Sample;
import io.annealdb.proto.prometheus.SelectedSeries;
import io.annealdb.proto.prometheus.Series;
import io.annealdb.query.ResultSeries;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gathers the answers to the selections of a request as the bytes of a {@link ReadResponse}: its
 * objects would take an allocation a sample, and all of them would have to fit into the heap. For
 * one thread.
 */
public final class RemoteSeries {
    private static final long NS_PER_MS = 1_000_000;

    /** Of a length that is filled in later: a varint may have more bytes than it needs. */
    private static final int LENGTH_BYTES = 5;

    private static final int VARINT_BITS = 7;
    private static final int VARINT_MORE = 1 << VARINT_BITS;
    private static final int TAG_TYPE_BITS = 3;

    private final long bytesMax;
    private final DocumentBytes bytes;

    /**
     * @param bytesMax of the response before it is packed, about
     */
    public RemoteSeries(long bytesMax, DocumentBytes bytes) {
        this.bytesMax = bytesMax;
        this.bytes = bytes;
    }

    /**
     * Adds what the next selection answers. Values that are no numbers are left out; of several in
     * one ms the last counts.
     *
     * @return how many there are
     * @throws MessageTooLargeException if there is more than a response may hold
     */
    public long add(Iterator<ResultSeries> answer) {
        long samples = 0;
        int selected = beginMessage(ReadResponse.RESULTS_FIELD_NUMBER);
        while (answer.hasNext()) {
            int before = bytes.size();
            int series = beginMessage(SelectedSeries.SERIES_FIELD_NUMBER);
            ResultSeries next = answer.next();
            addLabels(next);
            long own = addSamples(next.rows());
            if (own > 0) {
                endMessage(series);
            } else {
                bytes.truncate(before);
            }
            samples += own;
        }
        endMessage(selected);
        return samples;
    }

    private void addLabels(ResultSeries series) {
        Map<String, String> labels = new TreeMap<>(series.tags());
        labels.putIfAbsent(RemoteWrite.METRIC, series.name());
        labels.replace(RemoteWrite.METRIC, "", series.name());
        labels.forEach(
                (name, value) -> {
                    if (!value.isEmpty()) {
                        byte[] label =
                                Label.newBuilder()
                                        .setName(name)
                                        .setValue(value)
                                        .build()
                                        .toByteArray();
                        putTag(Series.LABELS_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
                        putVarint(label.length);
                        bytes.put(label);
                    }
                });
    }

    private long addSamples(Iterator<Object[]> rows) {
        long count = 0;
        long lastTime = 0;
        int last = -1; // where the sample before begins
        while (rows.hasNext()) {
            Object[] row = rows.next();
            if (row[1] instanceof Number value) {
                long time = Math.floorDiv((Long) row[0], NS_PER_MS);
                if (last >= 0 && time == lastTime) {
                    bytes.truncate(last);
                } else {
                    count++;
                }
                last = bytes.size();
                lastTime = time;
                putSample(value.doubleValue(), time);
            }
        }
        return count;
    }

    private void putSample(double value, long time) {
        putTag(Series.SAMPLES_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        putVarint(
                CodedOutputStream.computeDoubleSize(Sample.VALUE_FIELD_NUMBER, value)
                        + CodedOutputStream.computeInt64Size(Sample.TIME_MS_FIELD_NUMBER, time));
        putTag(Sample.VALUE_FIELD_NUMBER, WireFormat.WIRETYPE_FIXED64);
        long bits = Double.doubleToRawLongBits(value);
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            bytes.put((int) (bits >>> shift));
        }
        putTag(Sample.TIME_MS_FIELD_NUMBER, WireFormat.WIRETYPE_VARINT);
        putVarint(time);
        if (bytes.size() > bytesMax) {
            throw new MessageTooLargeException();
        }
    }

    /** Returns where its content begins. */
    private int beginMessage(int field) {
        putTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        for (int at = 0; at < LENGTH_BYTES; at++) {
            bytes.put(0);
        }
        return bytes.size();
    }

    private void endMessage(int content) {
        int length = bytes.size() - content;
        for (int at = 0; at < LENGTH_BYTES; at++) {
            int more = at < LENGTH_BYTES - 1 ? VARINT_MORE : 0;
            bytes.set(
                    content - LENGTH_BYTES + at,
                    length >>> VARINT_BITS * at & VARINT_MORE - 1 | more);
        }
    }

    private void putTag(int field, int type) {
        putVarint(field << TAG_TYPE_BITS | type);
    }

    private void putVarint(long value) {
        long rest = value;
        for (; rest >>> VARINT_BITS != 0; rest >>>= VARINT_BITS) {
            bytes.put((int) rest | VARINT_MORE);
        }
        bytes.put((int) rest);
    }

    /** Writes the response, packed. */
    public void packTo(OutputStream out) throws IOException {
        SnappyBlock.pack(bytes, out);
    }
}
