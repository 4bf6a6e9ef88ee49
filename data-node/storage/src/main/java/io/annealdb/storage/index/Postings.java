package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import io.annealdb.storage.series.Names;
import io.annealdb.storage.series.SeriesFileWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.roaringbitmap.RoaringBitmap;

/** Which series have a measurement or a tag, so that a predicate need not walk all series. */
final class Postings {
    /** Of a tag's name and its place in the map. */
    private static final int TAG_BYTES = 120;

    private static final int TEXT_BYTES_MAX = 1 << 30;

    private static final NamePostings NONE = new NamePostings();

    private final RoaringBitmap all = new RoaringBitmap();
    private final NamePostings measurements = new NamePostings();
    private final Map<String, NamePostings> tags = new HashMap<>();

    private final RecentPostings recent = new RecentPostings();

    private long bytes = measurements.bytes();
    private int longestText;

    /** Heap taken, about. */
    long bytes() {
        return bytes;
    }

    /** Whether one more series can be added: an array has its end. */
    boolean hasRoom() {
        return longestText < TEXT_BYTES_MAX;
    }

    void add(SeriesKey key, int id) {
        all.add(id);
        byte[] named = key.bytes();
        int end;
        for (int part = 0; part < named.length; part = end) {
            end = SeriesKey.partEnd(named, part);
            if (recent.add(named, part, end, id) || addPart(named, part, end, id)) {
                bytes += NamePostings.MEMBER_BYTES;
            }
        }
    }

    /**
     * Of a part of a key: of a measurement without tags, or of a tag alone.
     *
     * @return whether other series have it too
     */
    private boolean addPart(byte[] key, int from, int to, int id) {
        NamePostings names;
        RoaringBitmap with;
        int equals = plainEquals(key, from, to);
        if (equals >= 0) {
            names =
                    valuesOf(
                            new String(
                                    key, from + 1, equals - from - 1, StandardCharsets.US_ASCII));
            with = add(names, key, equals + 1, to, id);
        } else {
            SeriesKey part = SeriesKey.ofCanonical(key, from, to);
            SortedMap<String, String> tag = part.tags();
            names = tag.isEmpty() ? measurements : valuesOf(tag.firstKey());
            with = add(names, tag.isEmpty() ? part.measurement() : tag.get(tag.firstKey()), id);
        }
        if (with != null) {
            recent.put(key, from, to, names, with);
        }
        return with != null;
    }

    /**
     * Where the first {@code =} of a tag stands; -1 unless the part is a tag in unescaped ASCII.
     */
    private static int plainEquals(byte[] key, int from, int to) {
        int equals = -1;
        for (int at = to - 1; at > from; at--) {
            if (key[at] < 0 || key[at] == '\\') {
                return -1;
            }
            equals = key[at] == '=' ? at : equals;
        }
        return key[from] == ',' ? equals : -1;
    }

    private NamePostings valuesOf(String tag) {
        NamePostings values = tags.get(tag);
        if (values == null) {
            values = new NamePostings();
            tags.put(tag, values);
            bytes += TAG_BYTES + values.bytes();
        }
        return values;
    }

    private RoaringBitmap add(NamePostings names, String name, int id) {
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        return add(names, text, 0, text.length, id);
    }

    private RoaringBitmap add(NamePostings names, byte[] text, int from, int to, int id) {
        long before = names.bytes();
        RoaringBitmap with = names.add(text, from, to, id);
        bytes += names.bytes() - before;
        longestText = Math.max(longestText, names.textBytes());
        return with;
    }

    /** The series that were added; not to be changed. */
    RoaringBitmap all() {
        return all;
    }

    Names measurements() {
        return measurements;
    }

    Names values(String tag) {
        return tags.getOrDefault(tag, NONE);
    }

    Set<String> tags() {
        return tags.keySet();
    }

    /** Writes all names. */
    void writeTo(SeriesFileWriter out) throws IOException {
        measurements.writeTo(out::measurement);
        List<String> sorted = new ArrayList<>(tags.keySet());
        sorted.sort(SeriesFileWriter.TAG_ORDER);
        for (String tag : sorted) {
            out.tag(tag, tags.get(tag).ofAll().clone());
            tags.get(tag).writeTo(out::value);
        }
    }
}
