package io.annealdb.storage.series;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * What the table of names has as keys. Those of a tag stand together; the first, without a value,
 * is that of all series with the tag.
 *
 * <pre>
 *   0 │ measurement
 *   1 │ length of the tag, highest byte first 4 │ tag │ value
 * </pre>
 */
final class Terms {
    /** After these bytes stands the tag. */
    private static final int TAG_HEAD_BYTES = 5;

    private static final byte[] MEASUREMENTS = {0};

    private Terms() {}

    static byte[] measurements() {
        return MEASUREMENTS.clone();
    }

    static byte[] tag(String tag) {
        byte[] text = tag.getBytes(StandardCharsets.UTF_8);
        ByteWriter out = new ByteWriter(text.length + TAG_HEAD_BYTES);
        out.writeByte(1);
        out.writeInt(Integer.reverseBytes(text.length));
        out.writeBytes(text, 0, text.length);
        return out.toBytes();
    }

    /** The tag that a term stands for, all its values together; null if it stands for a name. */
    static String tagOf(byte[] term, int length) {
        if (term[0] == 0 || TAG_HEAD_BYTES + Integer.reverseBytes(Checksum.get(term, 1)) < length) {
            return null;
        }
        return new String(term, TAG_HEAD_BYTES, length - TAG_HEAD_BYTES, StandardCharsets.UTF_8);
    }

    /** Where the measurement or the value of a tag begins in a term. */
    static int nameOffset(byte[] term) {
        return term[0] == 0 ? 1 : TAG_HEAD_BYTES + Integer.reverseBytes(Checksum.get(term, 1));
    }

    /** The terms that name a series. */
    static List<byte[]> of(SeriesKey key) {
        List<byte[]> terms = new ArrayList<>();
        byte[] bytes = key.bytes();
        for (int from = 0, to; from < bytes.length; from = to) {
            to = SeriesKey.partEnd(bytes, from);
            SeriesKey part = SeriesKey.ofCanonical(bytes, from, to);
            SortedMap<String, String> tags = part.tags();
            if (tags.isEmpty()) {
                terms.add(named(MEASUREMENTS, part.measurement()));
            } else {
                byte[] tag = tag(tags.firstKey());
                terms.add(tag);
                terms.add(named(tag, tags.get(tags.firstKey())));
            }
        }
        return terms;
    }

    /** A name after what all of its kind begin with. */
    static byte[] named(byte[] start, byte[] name) {
        byte[] term = new byte[start.length + name.length];
        System.arraycopy(start, 0, term, 0, start.length);
        System.arraycopy(name, 0, term, start.length, name.length);
        return term;
    }

    static byte[] named(byte[] start, String name) {
        return named(start, name.getBytes(StandardCharsets.UTF_8));
    }
}
