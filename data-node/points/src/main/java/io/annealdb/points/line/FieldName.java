package io.annealdb.points.line;

import io.annealdb.points.FieldType;
import io.annealdb.points.words.Words;
import java.util.Arrays;

/**
 * A field as lines spell it, so that a parser compares bytes instead of making names. Immutable.
 */
final class FieldName {
    /** The column of a field that is not stored: it is called time, or a later one has its name. */
    static final int NO_COLUMN = -1;

    private final byte[] raw;
    private final int length;
    private final long head;
    private final long tail;
    private final FieldType type;
    private final int column;

    /**
     * @param raw with the '=' after it
     */
    FieldName(byte[] raw, FieldType type, int column) {
        this.raw = raw;
        this.length = raw.length;
        this.type = type;
        this.column = column;
        this.head = Words.load(length < Words.BYTES ? Arrays.copyOf(raw, Words.BYTES) : raw, 0);
        this.tail = length < Words.BYTES ? 0 : Words.load(raw, length - Words.BYTES);
    }

    /** In bytes, with the '='. */
    int length() {
        return length;
    }

    FieldType type() {
        return type;
    }

    /** In the shape of its line. */
    int column() {
        return column;
    }

    /** Whether the name and its '=' stand at an offset. */
    boolean isAt(byte[] body, int offset) {
        if (length > 2 * Words.BYTES || offset > body.length - 2 * Words.BYTES) {
            return length <= body.length - offset
                    && Arrays.equals(body, offset, offset + length, raw, 0, length);
        }
        long first = Words.load(body, offset);
        return length < Words.BYTES
                ? (first ^ head) << Long.SIZE - Byte.SIZE * length == 0
                : first == head && Words.load(body, offset + length - Words.BYTES) == tail;
    }
}
