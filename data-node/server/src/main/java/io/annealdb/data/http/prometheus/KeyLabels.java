package io.annealdb.data.http.prometheus;

import com.google.protobuf.CodedOutputStream;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes the labels of a series as fields of its message: its tags and {@code __name__}, sorted by
 * name. For one thread.
 */
final class KeyLabels {
    private static final byte[] METRIC = RemoteWrite.METRIC.getBytes(StandardCharsets.US_ASCII);

    private final ByteWriter out = new ByteWriter(256);

    /** Valid until the next call. */
    ByteWriter of(SeriesKey series) {
        out.clear();
        if (!isPlain(series.bytes()) || !copy(series.bytes())) {
            out.clear();
            parse(series);
        }
        return out;
    }

    /** Whether its bytes are its names: no escape, and nothing that may be invalid UTF-8. */
    private static boolean isPlain(byte[] key) {
        for (byte character : key) {
            if (character < 0 || character == '\\') {
                return false;
            }
        }
        return true;
    }

    /** False unless each tag has a value, and a name that is greater than the one before. */
    private boolean copy(byte[] key) {
        int metricEnd = indexOf(',', key, 0);
        boolean named = false;
        int previous = 0;
        int previousEnd = 0;
        for (int name = metricEnd + 1, end; name < key.length; name = end + 1) {
            int nameEnd = indexOf('=', key, name);
            end = indexOf(',', key, name);
            if (nameEnd + 1 >= end
                    || Arrays.compare(key, previous, previousEnd, key, name, nameEnd) >= 0) {
                return false;
            }
            int order = named ? -1 : Arrays.compare(key, name, nameEnd, METRIC, 0, METRIC.length);
            if (order > 0) {
                put(METRIC, 0, METRIC.length, key, 0, metricEnd);
            }
            named |= order >= 0;
            put(key, name, nameEnd, key, nameEnd + 1, end);
            previous = name;
            previousEnd = nameEnd;
        }
        if (!named) {
            put(METRIC, 0, METRIC.length, key, 0, metricEnd);
        }
        return true;
    }

    /** The key's length if the character does not follow. */
    private static int indexOf(char character, byte[] key, int from) {
        int at = from;
        while (at < key.length && key[at] != character) {
            at++;
        }
        return at;
    }

    private void parse(SeriesKey series) {
        Map<byte[], byte[]> labels = new TreeMap<>(Arrays::compareUnsigned);
        labels.put(METRIC, utf8(series.measurement()));
        series.tags()
                .forEach((name, value) -> {
                    if (!value.isEmpty()) {
                        labels.put(utf8(name), utf8(value));
                    }
                });
        labels.forEach((name, value) -> put(name, 0, name.length, value, 0, value.length));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void put(byte[] names, int name, int nameEnd, byte[] values, int value, int valueEnd) {
        out.writeByte(FastSeries.LABEL);
        out.writeUnsigned(fieldBytes(nameEnd - name) + fieldBytes(valueEnd - value));
        out.writeByte(FastSeries.LABEL_NAME);
        out.writeUnsigned(nameEnd - name);
        out.writeBytes(names, name, nameEnd);
        out.writeByte(FastSeries.LABEL_VALUE);
        out.writeUnsigned(valueEnd - value);
        out.writeBytes(values, value, valueEnd);
    }

    private static int fieldBytes(int length) {
        return 1 + CodedOutputStream.computeUInt32SizeNoTag(length) + length;
    }
}
