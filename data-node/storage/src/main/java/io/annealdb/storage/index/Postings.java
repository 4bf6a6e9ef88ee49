package io.annealdb.storage.index;

import io.annealdb.points.AppendOnlyTable;
import io.annealdb.points.ByteHash;
import io.annealdb.points.SeriesKey;
import io.annealdb.storage.series.SeriesFileWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.roaringbitmap.RoaringBitmap;

/** Which series have a measurement or a tag, so that a predicate need not walk all series. */
final class Postings {
    /** Of a tag's name and its places in the tables. */
    private static final int TAG_BYTES = 200;

    private static final int TEXT_BYTES_MAX = 1 << 30;

    private static final boolean[] PLAIN = plainBytes();
    private static final NamePostings NONE = new NamePostings();

    private final RunBitmap all = new RunBitmap();
    private final NamePostings measurements = new NamePostings();
    private final Map<String, NamePostings> tags = new HashMap<>();

    private final AppendOnlyTable<PlainTag> plainTags = new AppendOnlyTable<>();
    private final RecentPostings recent = new RecentPostings();

    private long bytes = measurements.bytes();
    private int longestText;

    /** A tag whose name is unescaped ASCII. */
    private record PlainTag(byte[] name, NamePostings values) {}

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
        for (int part = 0; part < named.length; ) {
            int end = addPlain(named, part, id);
            part = end >= 0 ? end : addEscaped(named, part, id);
        }
    }

    /**
     * Adds the part of a key that begins at an offset: the measurement, or a tag with its comma.
     *
     * @return where the part ends; -1, with nothing added, unless it is unescaped ASCII
     */
    private int addPlain(byte[] key, int from, int id) {
        boolean isTag = key[from] == ',';
        int name = isTag ? plainEnd(key, from + 1) + 1 : from;
        if (isTag && (name > key.length || key[name - 1] != '=')) {
            return -1;
        }
        int end = plainEnd(key, name);
        if (end < key.length && key[end] != ',') {
            return -1;
        }
        add(isTag ? valuesOf(key, from + 1, name - 1) : measurements, key, name, end, id);
        return end;
    }

    /** The offset of the next separator, backslash or byte that is not ASCII; else the length. */
    private static int plainEnd(byte[] key, int from) {
        int at = from;
        while (at < key.length && PLAIN[key[at] & 0xFF]) {
            at++;
        }
        return at;
    }

    private static boolean[] plainBytes() {
        boolean[] plain = new boolean[256];
        for (int character = 0; character < 128; character++) {
            plain[character] = ",=\\".indexOf(character) < 0;
        }
        return plain;
    }

    /** As {@link #addPlain}, for any part. */
    private int addEscaped(byte[] key, int from, int id) {
        int end = SeriesKey.partEnd(key, from);
        if (recent.add(key, from, end, id)) {
            bytes += NamePostings.MEMBER_BYTES;
            return end;
        }
        SeriesKey part = SeriesKey.ofCanonical(key, from, end);
        SortedMap<String, String> tag = part.tags();
        NamePostings names = tag.isEmpty() ? measurements : valuesOf(tag.firstKey());
        RoaringBitmap with =
                add(names, tag.isEmpty() ? part.measurement() : tag.get(tag.firstKey()), id);
        if (with != null) {
            recent.put(key, from, end, names, with);
        }
        return end;
    }

    private NamePostings valuesOf(byte[] key, int from, int to) {
        int hash = ByteHash.of(key, from, to);
        PlainTag known = plainTags.first(hash);
        if (known != null && Arrays.equals(known.name, 0, known.name.length, key, from, to)) {
            return known.values;
        }
        NamePostings values = valuesOf(new String(key, from, to - from, StandardCharsets.US_ASCII));
        if (known == null) {
            plainTags.add(hash, new PlainTag(Arrays.copyOfRange(key, from, to), values));
        }
        return values;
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
        bytes += names.bytes() - before + (with == null ? 0 : NamePostings.MEMBER_BYTES);
        longestText = Math.max(longestText, names.textBytes());
        return with;
    }

    /** The series that were added; not to be changed. */
    RoaringBitmap all() {
        return all.get();
    }

    NamePostings measurements() {
        return measurements;
    }

    NamePostings values(String tag) {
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
