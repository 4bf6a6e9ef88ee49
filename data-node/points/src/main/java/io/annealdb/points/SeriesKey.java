package io.annealdb.points;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The name of a series: a measurement and its tags. Its bytes are canonical: line protocol's own
 * form with its escapes, the tags sorted by the bytes of their keys, empty tag values left out. Two
 * keys are equal exactly when their bytes are, on every node and for ever, so hashes of them may be
 * stored.
 */
public final class SeriesKey implements Page.Name<SeriesKey> {
    /** An object, the head of its array, and a place in a list. */
    private static final int HEAP_BYTES = 48;

    private final byte[] bytes;
    private int hash; // 0 until it is needed, and racy as the next: scans hash few of their keys
    private Parsed parsed; // racy cache of an immutable value: any thread may fill it

    /**
     * @param tags each key and, behind it, its value: few enough to be looked through
     */
    private record Parsed(String measurement, String[] tags) {}

    private SeriesKey(byte[] bytes) {
        this.bytes = bytes;
    }

    public static SeriesKey of(String measurement, Map<String, String> tags) {
        Map<String, String> sorted = new TreeMap<>(SeriesKey::compareBytes);
        tags.forEach((key, value) -> {
            if (!value.isEmpty()) {
                sorted.put(key, value);
            }
        });
        StringBuilder out = new StringBuilder(measurement.length() + 24 * sorted.size());
        escape(measurement, false, out);
        sorted.forEach((key, value) -> {
            escape(key, true, out.append(','));
            escape(value, true, out.append('='));
        });
        return new SeriesKey(out.toString().getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Takes bytes that are canonical already: from a file, a message, or a parser that has sorted.
     */
    public static SeriesKey ofCanonical(byte[] source, int from, int to) {
        return new SeriesKey(Arrays.copyOfRange(source, from, to));
    }

    public static SeriesKey ofCanonical(String text) {
        return new SeriesKey(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Itself, hashed and parsed: for a key of which many copies are made. */
    public SeriesKey prepared() {
        hash = hashCode();
        parsed = parsed();
        return this;
    }

    /**
     * The same tags in another measurement.
     *
     * @param measurement a key without tags
     */
    public SeriesKey movedTo(SeriesKey measurement) {
        int tags = partEnd(bytes, 0);
        int length = measurement.bytes.length;
        byte[] moved = Arrays.copyOf(measurement.bytes, length + bytes.length - tags);
        System.arraycopy(bytes, tags, moved, length, bytes.length - tags);
        return new SeriesKey(moved);
    }

    /** An equal key that is another object; it shares the bytes, and what is known of them. */
    public SeriesKey copy() {
        SeriesKey copy = new SeriesKey(bytes);
        copy.hash = hash;
        copy.parsed = parsed;
        return copy;
    }

    /** The canonical bytes; shared, not to be changed. */
    public byte[] bytes() {
        return bytes;
    }

    @Override
    public long heapBytes() {
        return HEAP_BYTES + bytes.length;
    }

    /** Cheaper than {@link #tags()}: does not look at them, and keeps nothing. */
    public String measurement() {
        Parsed known = parsed;
        if (known != null) {
            return known.measurement;
        }
        int end = 0;
        boolean escapes = false;
        while (end < bytes.length && bytes[end] != ',') {
            boolean escape = bytes[end] == '\\' && end + 1 < bytes.length;
            escapes |= escape;
            end += escape && escapable((char) bytes[end + 1], false) ? 2 : 1;
        }
        return escapes ? parsed().measurement : new String(bytes, 0, end, StandardCharsets.UTF_8);
    }

    /**
     * Whether both have the same measurement, told by a look at their first bytes. False also where
     * that is not enough: for names with escapes, and for series without tags.
     */
    public boolean startsAs(SeriesKey other) {
        int end = Math.min(bytes.length, other.bytes.length);
        for (int i = 0; i < end && bytes[i] == other.bytes[i] && bytes[i] != '\\'; i++) {
            if (bytes[i] == ',') {
                return true;
            }
        }
        return false;
    }

    /**
     * Where the part of a key's bytes ends that begins at {@code from}. The first part is the
     * measurement; each other one is a tag with the comma before it, and a key in itself: of that
     * tag alone.
     */
    public static int partEnd(byte[] key, int from) {
        int end = key[from] == ',' ? from + 1 : from;
        while (end < key.length && key[end] != ',') {
            end += key[end] == '\\' && end + 1 < key.length && key[end + 1] == ',' ? 2 : 1;
        }
        return end;
    }

    /**
     * Tags by key, sorted; immutable, and made for the caller. It keeps nothing: who holds a key
     * counts {@link #heapBytes} for it.
     */
    public SortedMap<String, String> tags() {
        Parsed known = parsed;
        String[] words =
                (known == null ? parse(new String(bytes, StandardCharsets.UTF_8)) : known).tags;
        SortedMap<String, String> tags = new TreeMap<>();
        for (int at = 0; at < words.length; at += 2) {
            tags.put(words[at], words[at + 1]);
        }
        return Collections.unmodifiableSortedMap(tags);
    }

    /** The value of a tag, or {@code ""} where the series lacks it: InfluxQL takes both as one. */
    public String tag(String key) {
        return tags(new String[] {key})[0];
    }

    /**
     * The same of several tags; who asks many series keeps a {@link TagFinder}.
     *
     * @param keys null in places where no tag is asked for: there the value is null
     */
    public String[] tags(String[] keys) {
        return new TagFinder(keys).values(this);
    }

    String parsedTag(String key) {
        String[] words = parsed().tags;
        String value = "";
        for (int at = 0; at < words.length; at += 2) {
            value = words[at].equals(key) ? words[at + 1] : value;
        }
        return value;
    }

    private Parsed parsed() {
        Parsed known = parsed;
        if (known == null) {
            known = parse(new String(bytes, StandardCharsets.UTF_8));
            parsed = known;
        }
        return known;
    }

    private static Parsed parse(String text) {
        List<String> tags = new ArrayList<>();
        String measurement = null;
        String tagKey = null;
        StringBuilder word = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\\'
                    && i + 1 < text.length()
                    && escapable(text.charAt(i + 1), measurement != null)) {
                word.append(text.charAt(++i));
            } else if (c == ',') {
                if (measurement == null) {
                    measurement = word.toString();
                } else if (tagKey != null) {
                    tags.add(tagKey);
                    tags.add(word.toString());
                    tagKey = null;
                }
                word.setLength(0);
            } else if (c == '=' && measurement != null && tagKey == null) {
                tagKey = word.toString();
                word.setLength(0);
            } else {
                word.append(c);
            }
        }
        if (measurement == null) {
            measurement = word.toString();
        } else if (tagKey != null) {
            tags.add(tagKey);
            tags.add(word.toString());
        }
        return new Parsed(measurement, tags.toArray(String[]::new));
    }

    /** By the bytes of UTF-8: strings themselves compare by UTF-16, which differs above U+FFFF. */
    private static int compareBytes(String one, String other) {
        int common = Math.min(one.length(), other.length());
        int at = 0;
        while (at < common && one.charAt(at) == other.charAt(at)) {
            at++;
        }
        if (at == common) {
            return one.length() - other.length();
        }
        if (Math.max(one.charAt(at), other.charAt(at)) < Character.MIN_SURROGATE) {
            return one.charAt(at) - other.charAt(at);
        }
        return Arrays.compareUnsigned(
                one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }

    private static boolean escapable(char c, boolean inTags) {
        return c == ',' || c == ' ' || inTags && c == '=';
    }

    private static void escape(String word, boolean inTags, StringBuilder out) {
        if (word.indexOf(',') < 0 && word.indexOf(' ') < 0 && word.indexOf('=') < 0) {
            out.append(word);
            return;
        }
        for (int i = 0; i < word.length(); i++) {
            char c = word.charAt(i);
            if (escapable(c, inTags)) {
                out.append('\\');
            }
            out.append(c);
        }
    }

    /** By the bytes, unsigned: the order of files, messages and answers. */
    @Override
    public int compareTo(SeriesKey other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SeriesKey key && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
        int known = hash;
        if (known == 0) {
            known = ByteHash.of(bytes, 0, bytes.length);
            hash = known;
        }
        return known;
    }

    /** {@link #hashCode} if it has been computed, else 0. */
    public int knownHash() {
        return hash;
    }

    @Override
    public String toString() {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
