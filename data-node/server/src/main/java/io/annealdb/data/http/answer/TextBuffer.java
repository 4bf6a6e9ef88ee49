package io.annealdb.data.http.answer;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.LongStream;

/** Text in bytes, put together piece by piece. For one thread. */
class TextBuffer {
    private static final int DIGITS_MAX = 19; // of a long

    /** So many digits are written with the arithmetic of ints. */
    private static final int INT_DIGITS = 8;

    private static final long INT_POWER = 100_000_000;
    private static final long[] POWERS =
            LongStream.iterate(1, power -> 10 * power).limit(DIGITS_MAX).toArray();

    /** "00" to "99". */
    private static final byte[] PAIRS = new byte[200];

    static {
        for (int number = 0; number < 100; number++) {
            PAIRS[2 * number] = (byte) ('0' + number / 10);
            PAIRS[2 * number + 1] = (byte) ('0' + number % 10);
        }
    }

    /** The first {@link #size} bytes are text. */
    protected byte[] held;

    protected int size;

    private final byte[] fraction = new byte[32];

    /**
     * @param firstBytes room to begin with, at least 1
     */
    TextBuffer(int firstBytes) {
        this.held = new byte[firstBytes];
    }

    /** What is held; the buffer's own array, of which the first {@link #size} bytes count. */
    final byte[] bytes() {
        return held;
    }

    final int size() {
        return size;
    }

    final void clear() {
        size = 0;
    }

    final void truncate(int length) {
        size = length;
    }

    /** Called when all room is taken: makes more. */
    protected void makeRoom() {
        held = Arrays.copyOf(held, held.length * 2);
    }

    final void put(int ascii) {
        if (size == held.length) {
            makeRoom();
        }
        held[size++] = (byte) ascii;
    }

    final void putAscii(String text) {
        putAscii(text, 0, text.length());
    }

    /** A part of a text that has no letter above 127. */
    final void putAscii(String text, int from, int to) {
        if (held.length - size < to - from) {
            for (int i = from; i < to; i++) {
                put(text.charAt(i));
            }
            return;
        }
        byte[] into = held;
        int at = size;
        for (int i = from; i < to; i++) {
            into[at++] = (byte) text.charAt(i);
        }
        size = at;
    }

    /** A whole number in decimal digits. */
    final void putNumber(long number) {
        if (number == Long.MIN_VALUE || held.length - size <= DIGITS_MAX) {
            putAscii(Long.toString(number));
            return;
        }
        if (number < 0) {
            held[size++] = '-';
        }
        int digits = digits(Math.abs(number));
        writeDigits(Math.abs(number), digits, held, size);
        size += digits;
    }

    /** Of a number that is not negative; log10(2) is about 1233 / 4096. */
    private static int digits(long number) {
        int atLeast = (Long.SIZE - Long.numberOfLeadingZeros(number)) * 1233 >>> 12;
        return Math.max(1, number < POWERS[atLeast] ? atLeast : atLeast + 1);
    }

    /** With zeros before it, up to so many digits. Few of the divisions are of longs. */
    private static void writeDigits(long number, int digits, byte[] into, int from) {
        long left = number;
        int at = from + digits;
        while (at - from > INT_DIGITS) {
            long upper = left / INT_POWER;
            at -= INT_DIGITS;
            writeInt((int) (left - upper * INT_POWER), INT_DIGITS, into, at);
            left = upper;
        }
        writeInt((int) left, at - from, into, from);
    }

    private static void writeInt(int number, int digits, byte[] into, int from) {
        int left = number;
        int at = from + digits;
        for (; at - from >= 2; left /= 100) {
            int pair = 2 * (left % 100);
            into[--at] = PAIRS[pair + 1];
            into[--at] = PAIRS[pair];
        }
        if (at > from) {
            into[from] = (byte) ('0' + left);
        }
    }

    /**
     * A number with a decimal point, and a zero before it if there is no other digit.
     *
     * @param digits positive
     * @param decimals how many of them stand after the point: 1 to 24
     */
    final void putFraction(long digits, int decimals) {
        int all = Math.max(digits(digits), decimals + 1);
        int whole = all - decimals;
        boolean fits = held.length - size > all;
        byte[] into = fits ? held : fraction;
        int from = fits ? size : 0;
        writeDigits(digits, all, into, from + 1);
        for (int at = from; at < from + whole; at++) {
            into[at] = into[at + 1];
        }
        into[from + whole] = '.';
        if (fits) {
            size += all + 1;
        } else {
            put(fraction, 0, all + 1);
        }
    }

    final void put(byte[] bytes, int from, int length) {
        if (length <= held.length - size) {
            System.arraycopy(bytes, from, held, size, length);
            size += length;
            return;
        }
        for (int done = 0; done < length; ) {
            if (size == held.length) {
                makeRoom();
            }
            int part = Math.min(length - done, held.length - size);
            System.arraycopy(bytes, from + done, held, size, part);
            size += part;
            done += part;
        }
    }

    final void putUtf8(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        put(bytes, 0, bytes.length);
    }
}
