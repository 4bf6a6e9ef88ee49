package io.annealdb.data.http.answer;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Text in bytes, put together piece by piece. For one thread. */
class TextBuffer {
    private static final int DIGITS_MAX = 19; // of a long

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
        if (number < 0 || held.length - size < DIGITS_MAX) {
            putAscii(Long.toString(number));
            return;
        }
        if (number < 10) {
            held[size++] = (byte) ('0' + number);
            return;
        }
        int digits = 1;
        for (long least = 10; digits < DIGITS_MAX && number >= least; least *= 10) {
            digits++;
        }
        long left = number;
        for (int at = size + digits - 1; at >= size; at--) {
            held[at] = (byte) ('0' + left % 10);
            left /= 10;
        }
        size += digits;
    }

    /**
     * A number with a decimal point, and a zero before it if there is no other digit.
     *
     * @param digits positive
     * @param decimals how many of them stand after the point: 1 to 24
     */
    final void putFraction(long digits, int decimals) {
        int at = fraction.length;
        long left = digits;
        for (int i = 0; i < decimals; i++, left /= 10) {
            fraction[--at] = (byte) ('0' + left % 10);
        }
        fraction[--at] = '.';
        do {
            fraction[--at] = (byte) ('0' + left % 10);
            left /= 10;
        } while (left > 0);
        put(fraction, at, fraction.length - at);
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
