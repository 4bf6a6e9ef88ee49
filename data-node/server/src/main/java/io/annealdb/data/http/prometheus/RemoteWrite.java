package io.annealdb.data.http.prometheus;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.annealdb.points.Rows;
import io.annealdb.proto.prometheus.Series;
import io.annealdb.proto.prometheus.WriteRequest;
import java.io.IOException;
import java.util.List;

/** Samples to points: a metric is a measurement, its labels are tags, the value is a field. */
public final class RemoteWrite {
    static final String METRIC = "__name__";
    static final String FIELD = "value";

    /** Numbers of fields that Prometheus' messages may have, and ours have not. */
    private static final int SERIES_OF_VERSION_2 = 5;

    private static final int HISTOGRAMS = 4;

    private static final String VERSION_2 =
            "remote write 2.0 is not supported; set protobuf_message:"
                    + " \"prometheus.WriteRequest\" in remote_write";

    private RemoteWrite() {}

    /**
     * Looks at what a sender says of its message.
     *
     * @throws UnsupportedMessageException so that the sender takes another form, if it can
     */
    public static void check(String contentType, String contentEncoding) {
        if (contentType.contains("io.prometheus.write.v2")) {
            throw new UnsupportedMessageException(VERSION_2);
        }
        if (!contentEncoding.isEmpty() && !contentEncoding.equalsIgnoreCase("snappy")) {
            throw new UnsupportedMessageException(
                    "remote write is packed with snappy, not with " + contentEncoding);
        }
    }

    /**
     * What can be stored of a message.
     *
     * @param histograms native ones: InfluxDB's fields have no place for them
     * @param refused what else was left out, in words
     */
    public record Samples(Rows rows, int histograms, List<String> refused) {}

    /**
     * Samples that are no finite number are left out, as InfluxDB does: Prometheus marks with them
     * where a series ends.
     *
     * @param bytesMax of the message unpacked
     * @throws MalformedMessageException if the body is no such message
     * @throws MessageTooLargeException if it is larger unpacked
     * @throws UnsupportedMessageException if it is one of version 2
     */
    public static Samples samples(byte[] packed, int length, int bytesMax) {
        byte[] message = SnappyBlock.unpack(packed, length, bytesMax);
        try {
            return samples(message);
        } catch (IOException e) {
            throw new MalformedMessageException(
                    "no write request of Prometheus: " + e.getMessage());
        }
    }

    /** Series by series: the objects of a whole message take twenty times its size. */
    private static Samples samples(byte[] bytes) throws IOException {
        CodedInputStream message = CodedInputStream.newInstance(bytes);
        FastSeries fast = new FastSeries(bytes);
        SampleRows rows = new SampleRows();
        int histograms = 0;
        for (int tag = message.readTag(); tag != 0; tag = message.readTag()) {
            int field = WireFormat.getTagFieldNumber(tag);
            if (field == SERIES_OF_VERSION_2) {
                throw new UnsupportedMessageException(VERSION_2);
            }
            if (field == WriteRequest.SERIES_FIELD_NUMBER
                    && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                int length = message.readRawVarint32();
                int from = message.getTotalBytesRead();
                message.skipRawBytes(length);
                if (fast.read(from, from + length, rows)) {
                    continue;
                }
                Series series = Series.parser().parseFrom(bytes, from, length);
                histograms += series.getUnknownFields().hasField(HISTOGRAMS) ? 1 : 0;
                rows.add(series);
            } else if (!message.skipField(tag)) {
                throw new IOException("a group ends that has not begun");
            }
        }
        return new Samples(rows.build(), histograms, rows.refused());
    }
}
