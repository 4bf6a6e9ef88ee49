package io.annealdb.query.exec;

import com.google.common.primitives.Bytes;
import io.annealdb.points.ByteHash;
import io.annealdb.points.KeySort;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What makes one series of the answer: a measurement, and the values of the tags grouped by. Both
 * stand in one text of bytes, since an answer may have very many groups, all to be compared and
 * sorted. Two zeros end each part, and a zero within a part has a 255 after it: so texts sort as
 * InfluxDB orders its answers.
 */
public final class GroupKey implements Comparable<GroupKey> {
    /**
     * The order in which InfluxDB's SLIMIT picks: by the text {@code host|region|h1|eu} of the tags
     * that have a value. So {@code h10} comes before {@code h1} unless that is the last value.
     */
    public static final Comparator<GroupKey> PICKING = GroupKey::comparePicking;

    private static final byte[] END = {0, 0};
    private static final int BAR = '|';

    private final List<String> tags;
    private final byte[] bytes;
    private final int hash;

    /**
     * @param bytes as they are described above
     */
    GroupKey(List<String> tags, byte[] bytes) {
        this.tags = tags;
        this.bytes = bytes;
        this.hash = ByteHash.of(bytes, 0, bytes.length);
    }

    /**
     * @param tags names, sorted; the same list in all keys of a statement
     * @param values one a tag, empty where a series is missing it
     */
    public static GroupKey of(String measurement, List<String> tags, List<String> values) {
        ByteWriter text = new ByteWriter(64);
        append(measurement.getBytes(StandardCharsets.UTF_8), text);
        values.forEach(value -> append(value.getBytes(StandardCharsets.UTF_8), text));
        return new GroupKey(tags, text.toBytes());
    }

    /**
     * What {@link #write} wrote of a key with these tags.
     *
     * @param text is overwritten
     */
    static GroupKey read(ByteReader in, List<String> tags, ByteWriter text) {
        text.clear();
        for (int part = 0; part <= tags.size(); part++) {
            int length = in.readCount(in.remaining(), "bytes");
            if (length == 0) { // as most are, where measurements have different tags
                text.writeByte(0);
                text.writeByte(0);
            } else {
                append(in.readBytes(length), text);
            }
        }
        return new GroupKey(tags, text.toBytes());
    }

    /**
     * The key whose {@link #bytes} a text begins with.
     *
     * @param tags as {@link #of(String, List, List)} has them
     */
    public static GroupKey atStartOf(byte[] text, List<String> tags) {
        int length = 0;
        for (int part = 0; part <= tags.size(); part++) {
            length = end(text, length) + END.length;
        }
        return new GroupKey(tags, Arrays.copyOf(text, length));
    }

    /** Whether a text begins with its {@link #bytes}. */
    public boolean isAtStartOf(byte[] text) {
        return text.length >= bytes.length
                && Arrays.equals(bytes, 0, bytes.length, text, 0, bytes.length);
    }

    /** The same values of tags in another measurement. */
    public GroupKey withMeasurement(String measurement) {
        return of(measurement, tags, tagValues());
    }

    /** For another node: the measurement and each value, as a length and bytes. */
    void write(ByteWriter out) {
        for (int from = 0, end; from < bytes.length; from = end + END.length) {
            end = end(from);
            int zeros = 0;
            for (int at = from; at < end; at++) {
                zeros += bytes[at] == 0 ? 1 : 0;
            }
            out.writeUnsigned(end - from - zeros);
            if (zeros == 0) {
                out.writeBytes(bytes, from, end);
                continue;
            }
            for (int at = from; at < end; at += bytes[at] == 0 ? 2 : 1) {
                out.writeByte(bytes[at]);
            }
        }
    }

    /** In the order of an answer; sorts the array. */
    public static List<GroupKey> ordered(GroupKey[] keys, boolean ascending) {
        KeySort.sort(keys, GroupKey::bytes);
        List<GroupKey> out = Arrays.asList(keys);
        if (!ascending) {
            Collections.reverse(out);
        }
        return out;
    }

    private static void append(byte[] part, ByteWriter text) {
        int from = 0;
        for (int at = 0; at < part.length; at++) {
            if (part[at] == 0) {
                text.writeBytes(part, from, at + 1);
                text.writeByte(255);
                from = at + 1;
            }
        }
        text.writeBytes(part, from, part.length);
        text.writeBytes(END, 0, END.length);
    }

    /** The group of a series. */
    public static GroupKey of(SeriesKey series, List<String> tags) {
        return by(tags).apply(series);
    }

    /** The same of many series; for one thread. */
    public static Function<SeriesKey, GroupKey> by(List<String> tags) {
        GroupText text = new GroupText(tags);
        return series -> {
            text.read(series);
            return text.key();
        };
    }

    /** Whether series of the measurement belong to the group; for one thread. */
    public Predicate<SeriesKey> members() {
        if (tags.isEmpty()) {
            return series -> true;
        }
        GroupText text = new GroupText(tags);
        return series -> {
            text.read(series);
            return text.is(this);
        };
    }

    /** What the key sorts by, unsigned; not to be changed. */
    public byte[] bytes() {
        return bytes;
    }

    /**
     * What it sorts by in the order of {@link #PICKING}: its measurement comes first. The key
     * itself comes last, for values with bars, which may give two groups one text.
     */
    public byte[] pickingBytes() {
        int measurementEnd = end(0) + END.length;
        return Bytes.concat(
                Arrays.copyOf(bytes, measurementEnd),
                tagsPresent(),
                END,
                Arrays.copyOfRange(bytes, measurementEnd, bytes.length));
    }

    public String measurement() {
        return parts(1).get(0);
    }

    /** The tags by name, sorted; empty where a series is missing one. */
    public Map<String, String> tagMap() {
        return new GroupTags(tags, this);
    }

    List<String> tagValues() {
        return parts(1 + tags.size()).subList(1, 1 + tags.size());
    }

    /** A series of the group, with no other tags. */
    public SeriesKey series() {
        int length = bytes.length;
        for (String tag : tags) {
            length += tag.length() + 2;
        }
        byte[] key = new byte[length];
        int at = 0;
        for (int part = 0, from = 0; part <= tags.size(); part++, from += END.length) {
            if (part > 0 && bytes[from] != 0) {
                String tag = tags.get(part - 1);
                key[at++] = ',';
                for (int i = 0; i < tag.length(); i++) {
                    if (tag.charAt(i) > 127 || isEscaped((byte) tag.charAt(i))) {
                        return SeriesKey.of(measurement(), tagMap());
                    }
                    key[at++] = (byte) tag.charAt(i);
                }
                key[at++] = '=';
            }
            while (!isEscaped(bytes[from])) {
                key[at++] = bytes[from++];
            }
            if (bytes[from] != 0 || bytes[from + 1] != 0) {
                return SeriesKey.of(measurement(), tagMap());
            }
        }
        return SeriesKey.ofCanonical(key, 0, at);
    }

    /** Whether a character is written in some other way in a series' key or here, or may be. */
    private static boolean isEscaped(byte character) {
        return character == ','
                || character == ' '
                || character == '='
                || character == '\\'
                || character == 0;
    }

    /** Where a part ends that begins at an offset. */
    private int end(int from) {
        return end(bytes, from);
    }

    private static int end(byte[] bytes, int from) {
        int end = from;
        while (bytes[end] != 0 || bytes[end + 1] != 0) {
            end += bytes[end] == 0 ? 2 : 1;
        }
        return end;
    }

    private List<String> parts(int count) {
        List<String> parts = new ArrayList<>(count);
        for (int from = 0; parts.size() < count; ) {
            int end = end(from);
            String part =
                    end == from ? "" : new String(bytes, from, end - from, StandardCharsets.UTF_8);
            parts.add(
                    part.indexOf(0) < 0 ? part : part.replace("\0\uFFFD", "\0")); // 255 is no UTF-8
            from = end + END.length;
        }
        return parts;
    }

    private static int comparePicking(GroupKey one, GroupKey other) {
        boolean asAnswers =
                !one.sharesMeasurement(other) || one.hasTagsOf(other) && !one.mayEndFirst(other);
        return asAnswers
                ? one.compareTo(other)
                : Arrays.compareUnsigned(one.pickingBytes(), other.pickingBytes());
    }

    /** Whether a value of either key may end where the two begin to differ. */
    private boolean mayEndFirst(GroupKey other) {
        int at = Arrays.mismatch(bytes, other.bytes);
        return at >= 0 && (bytes[at] == 0 || other.bytes[at] == 0);
    }

    /** Whether another key of its measurement has values for the same tags. */
    private boolean hasTagsOf(GroupKey other) {
        int from = end(0) + END.length;
        int otherFrom = from;
        while (from < bytes.length) {
            int end = end(from);
            int otherEnd = other.end(otherFrom);
            if ((end == from) != (otherEnd == otherFrom)) {
                return false;
            }
            from = end + END.length;
            otherFrom = otherEnd + END.length;
        }
        return true;
    }

    /** Whether both are of one measurement. */
    public boolean sharesMeasurement(GroupKey other) {
        int end = end(0) + END.length;
        return end <= other.bytes.length && Arrays.equals(bytes, 0, end, other.bytes, 0, end);
    }

    /** The names of the tags that have a value, then these values, joined by bars. */
    private byte[] tagsPresent() {
        ByteWriter names = new ByteWriter(bytes.length);
        ByteWriter values = new ByteWriter(bytes.length);
        int from = end(0) + END.length;
        for (String tag : tags) {
            int end = end(from);
            if (end > from) {
                if (names.size() > 0) {
                    names.writeByte(BAR);
                }
                byte[] name = tag.getBytes(StandardCharsets.UTF_8);
                names.writeBytes(name, 0, name.length);
                values.writeByte(BAR);
                values.writeBytes(bytes, from, end);
            }
            from = end + END.length;
        }
        return Bytes.concat(names.toBytes(), values.toBytes());
    }

    @Override
    public int compareTo(GroupKey other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof GroupKey key && hash == key.hash && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return measurement() + tagMap();
    }
}
