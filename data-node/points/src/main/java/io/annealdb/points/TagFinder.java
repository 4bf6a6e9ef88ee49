package io.annealdb.points;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Finds the values of some tags in the bytes of one series key after another, without parsing or
 * allocating. A tag that a client has given twice has its last value. For one thread.
 */
public final class TagFinder {
    private static final VarHandle LONGS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final int ESCAPED = -1;

    private final String[] asked;

    /** Each name once, sorted as the tags of a key are. */
    private final byte[][] names;

    /** For each that is asked, its index in the names; negative for none. */
    private final int[] indexes;

    /** For each of the names, the offsets at which its value begins and ends; 0 if missing. */
    private final int[] offsets;

    private final boolean ascii;
    private int measurementEnd;

    /**
     * @param asked names of tags, in any order; null where no tag is asked for. Not copied
     */
    public TagFinder(String... asked) {
        this.asked = asked;
        byte[][] bytes = new byte[asked.length][];
        boolean allAscii = true;
        for (int i = 0; i < asked.length; i++) {
            if (asked[i] != null) {
                bytes[i] = asked[i].getBytes(StandardCharsets.UTF_8);
                allAscii &= isAscii(asked[i]);
            }
        }
        this.ascii = allAscii;
        this.names = sortedOnce(bytes);
        this.offsets = new int[2 * names.length];
        this.indexes = new int[asked.length];
        for (int i = 0; i < asked.length; i++) {
            indexes[i] = bytes[i] == null ? -1 : search(bytes[i], 0, bytes[i].length);
        }
    }

    private static boolean isAscii(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) > Byte.MAX_VALUE) {
                return false;
            }
        }
        return true;
    }

    private static byte[][] sortedOnce(byte[][] all) {
        byte[][] sorted = new byte[all.length][];
        int count = 0;
        for (byte[] name : all) {
            if (name != null) {
                sorted[count++] = name;
            }
        }
        if (count > 1) {
            Arrays.sort(sorted, 0, count, Arrays::compareUnsigned);
        }
        int distinct = 0;
        for (int i = 0; i < count; i++) {
            if (i == 0 || !Arrays.equals(sorted[i], sorted[distinct - 1])) {
                sorted[distinct++] = sorted[i];
            }
        }
        return distinct == sorted.length ? sorted : Arrays.copyOf(sorted, distinct);
    }

    /**
     * Looks at a key; {@link #begin}, {@link #end} and {@link #measurementEnd} speak of it then.
     *
     * @return false if its bytes are not the texts, because of an escape or a zero, or if a name
     *     that is asked is not ASCII: then only {@link #values} has them
     */
    public boolean find(SeriesKey series) {
        byte[] key = series.bytes();
        Arrays.fill(offsets, 0);
        int at = ascii ? next(key, 0, ',') : ESCAPED;
        measurementEnd = at;
        int missing = names.length;
        int expected = 0;
        while (at != ESCAPED && at < key.length && names.length > 0) {
            int name = at + 1;
            boolean asExpected = expected < names.length && isAt(key, name, names[expected]);
            if (missing == 0 && !isAt(key, name, names[expected - 1])) {
                return true; // of equal names, which stand together, that was the last
            }
            at = next(key, name, '=');
            if (at != ESCAPED && at < key.length && key[at] == '=') {
                boolean whole = asExpected && at - name == names[expected].length;
                int index = whole ? expected : search(key, name, at);
                int value = at + 1;
                at = next(key, value, ',');
                if (index >= 0) {
                    missing -= offsets[2 * index] == 0 ? 1 : 0;
                    offsets[2 * index] = value;
                    offsets[2 * index + 1] = at;
                    expected = index + 1;
                }
            }
        }
        return at != ESCAPED;
    }

    private static boolean isAt(byte[] key, int from, byte[] name) {
        int to = from + name.length;
        return to <= key.length && Arrays.equals(key, from, to, name, 0, name.length);
    }

    private int search(byte[] text, int from, int to) {
        int low = 0;
        int high = names.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            byte[] name = names[middle];
            int order = Arrays.compareUnsigned(name, 0, name.length, text, from, to);
            if (order == 0) {
                return middle;
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -1;
    }

    /** The offset of the next comma or other character, or the key's end. */
    private static int next(byte[] key, int from, char other) {
        int at = from;
        for (; at + Long.BYTES <= key.length; at += Long.BYTES) {
            long word = (long) LONGS.get(key, at);
            long found =
                    zeros(word)
                            | zeros(word ^ EACH_BYTE * '\\')
                            | zeros(word ^ EACH_BYTE * ',')
                            | zeros(word ^ EACH_BYTE * other);
            if (found != 0) {
                at += Long.numberOfTrailingZeros(found) / Byte.SIZE;
                return key[at] == ',' || key[at] == other ? at : ESCAPED;
            }
        }
        for (; at < key.length; at++) {
            if (key[at] == ',' || key[at] == other) {
                return at;
            } else if (key[at] == '\\' || key[at] == 0) {
                return ESCAPED;
            }
        }
        return at;
    }

    /** The highest bit of each byte that is zero; of those above the lowest one it may be wrong. */
    private static long zeros(long word) {
        return word - EACH_BYTE & ~word & EACH_BYTE << 7;
    }

    /** Whether no tag is asked for. */
    public boolean isEmpty() {
        return names.length == 0;
    }

    /** The offset at which the measurement ends. */
    public int measurementEnd() {
        return measurementEnd;
    }

    /** The offset of the value of a tag that is asked; the same as its end if it is missing. */
    public int begin(int tag) {
        return offsets[2 * indexes[tag]];
    }

    /** The offset after the value of a tag that is asked. */
    public int end(int tag) {
        return offsets[2 * indexes[tag] + 1];
    }

    /** The values in a key: "" of a tag that is missing, null where none is asked for. */
    public String[] values(SeriesKey series) {
        boolean plain = find(series);
        String[] values = new String[asked.length];
        for (int tag = 0; tag < values.length; tag++) {
            if (asked[tag] != null) {
                values[tag] = plain ? text(series.bytes(), tag) : series.parsedTag(asked[tag]);
            }
        }
        return values;
    }

    private String text(byte[] key, int tag) {
        int length = end(tag) - begin(tag);
        return length == 0 ? "" : new String(key, begin(tag), length, StandardCharsets.UTF_8);
    }
}
