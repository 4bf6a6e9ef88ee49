package io.annealdb.data.http.prometheus;

import io.annealdb.points.SeriesKey;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Makes the key of a series of the bytes of its labels, as {@link SeriesKey#of} does of their
 * texts. It takes the usual ones: ASCII without a backslash, each name once, with a metric. For one
 * thread.
 */
final class LabelKeys {
    private static final int LABELS_MAX = 128;
    private static final int KEY_BYTES_MAX = 8 << 10;
    private static final byte[] METRIC = RemoteWrite.METRIC.getBytes(StandardCharsets.US_ASCII);

    private static final VarHandle WORDS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long LOW_BITS = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private final byte[] message;
    private final byte[] key = new byte[KEY_BYTES_MAX + Long.BYTES];
    private final int[] nameFrom = new int[LABELS_MAX];
    private final int[] nameTo = new int[LABELS_MAX];
    private final int[] valueFrom = new int[LABELS_MAX];
    private final int[] valueTo = new int[LABELS_MAX];
    private final int[] byName = new int[LABELS_MAX];
    private int count;
    private int metric; // the index of that label; -1 while there is none
    private int length;
    private boolean unusual;

    LabelKeys(byte[] message) {
        this.message = message;
    }

    void clear() {
        count = 0;
        metric = -1;
        length = 0;
        unusual = false;
    }

    /** By the offsets of its name and its value. */
    void add(int name, int nameEnd, int value, int valueEnd) {
        if (count == LABELS_MAX || name == nameEnd || value == valueEnd) {
            unusual = true;
            return;
        }
        nameFrom[count] = name;
        nameTo[count] = nameEnd;
        valueFrom[count] = value;
        valueTo[count] = valueEnd;
        if (metric < 0 && Arrays.equals(message, name, nameEnd, METRIC, 0, METRIC.length)) {
            metric = count;
        }
        int place = count; // Prometheus sorts them, other senders do not
        for (; place > 0 && comesAfter(byName[place - 1], count); place--) {
            byName[place] = byName[place - 1];
        }
        byName[place] = count++;
    }

    private boolean comesAfter(int one, int other) {
        if (message[nameFrom[one]] < message[nameFrom[other]]) {
            return false;
        }
        int order =
                Arrays.compare(
                        message,
                        nameFrom[one],
                        nameTo[one],
                        message,
                        nameFrom[other],
                        nameTo[other]);
        unusual |= order == 0;
        return order > 0;
    }

    /** Null unless the labels are usual ones. */
    SeriesKey key() {
        if (metric < 0) {
            return null;
        }
        append(valueFrom[metric], valueTo[metric], ',');
        unusual |= length != valueTo[metric] - valueFrom[metric] + 1; // it has other escapes
        for (int place = 0; place < count; place++) {
            int label = byName[place];
            append(nameFrom[label], nameTo[label], '=');
            append(valueFrom[label], valueTo[label], ',');
        }
        return unusual ? null : SeriesKey.ofCanonical(key, 0, length - 1);
    }

    private void append(int from, int to, char separator) {
        if (to - from >= (KEY_BYTES_MAX - length) / 2) {
            unusual = true;
            return;
        }
        if (to <= message.length - Long.BYTES && copyPlain(from, to)) {
            length += to - from;
        } else {
            appendEscaped(from, to);
        }
        key[length++] = (byte) separator;
    }

    /**
     * Copies eight bytes at a time; false if one of the text's is not ASCII, or has a meaning in
     * keys.
     */
    private boolean copyPlain(int from, int to) {
        for (int offset = from; offset < to; offset += Long.BYTES) {
            long word = (long) WORDS.get(message, offset);
            WORDS.set(key, length + offset - from, word);
            long special =
                    (word
                                    | marks(word, ',')
                                    | marks(word, ' ')
                                    | marks(word, '=')
                                    | marks(word, '\\'))
                            & HIGH_BITS;
            if (special != 0 && offset + Long.numberOfTrailingZeros(special) / Byte.SIZE < to) {
                return false;
            }
        }
        return true;
    }

    /**
     * Among ASCII, sets the high bit of the first byte that is this character, and of none before.
     */
    private static long marks(long word, char character) {
        return (word ^ character * LOW_BITS) - LOW_BITS;
    }

    private void appendEscaped(int from, int to) {
        for (int offset = from; offset < to; offset++) {
            byte next = message[offset];
            unusual |= next < 0 || next == '\\';
            if (next == ',' || next == ' ' || next == '=') {
                key[length++] = '\\';
            }
            key[length++] = next;
        }
    }
}
