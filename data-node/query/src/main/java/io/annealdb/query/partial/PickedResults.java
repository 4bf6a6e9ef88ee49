package io.annealdb.query.partial;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.Arrays;

/**
 * The results of buckets that a shard took to be complete, by slot, in place of their distinct
 * values. A bucket to which more comes has lost its result. For one thread.
 *
 * <pre>
 *   a result:    2 │ number, or the bytes of a string
 *   a lost one:  3
 * </pre>
 */
final class PickedResults {
    private static final byte NONE = 0;

    /** As they are written; those of {@link DistinctValues} begin with less. */
    private static final byte PICKED = 2;

    private static final byte LOST = 3;

    private byte[] kinds = {};
    private long[] numbers = {};
    private byte[][] texts; // null unless results are strings
    private long textBytes;
    private boolean anyLost;

    PickedResults(boolean strings) {
        this.texts = strings ? new byte[0][] : null;
    }

    long heapBytes() {
        return (long) kinds.length * (1 + Long.BYTES + (texts == null ? 0 : Integer.BYTES))
                + textBytes;
    }

    /** What the string of a bucket takes; 0 without one. */
    long textBytes(int slot) {
        return texts != null && has(slot) && texts[slot] != null ? texts[slot].length : 0;
    }

    boolean isEmpty() {
        return kinds.length == 0;
    }

    boolean isAnyLost() {
        return anyLost;
    }

    /** Whether a bucket has a result, or has lost it. */
    boolean has(int slot) {
        return slot < kinds.length && kinds[slot] != NONE;
    }

    /** Of a bucket that has one; its count and times mean nothing. */
    DistinctValue get(int slot) {
        if (kinds[slot] != PICKED) {
            throw new IllegalStateException("a result that was lost");
        }
        return new DistinctValue(numbers[slot], texts == null ? null : texts[slot], 1, 0, 0);
    }

    /**
     * A second result of a bucket loses both.
     *
     * @param text null unless results are strings
     */
    void add(int slot, long number, byte[] text) {
        if (has(slot)) {
            lose(slot);
            return;
        }
        reserve(slot);
        kinds[slot] = PICKED;
        numbers[slot] = number;
        if (texts != null) {
            texts[slot] = text;
            textBytes += DistinctTable.TEXT_BYTES + text.length;
        }
    }

    /** The same of a bucket that others have. */
    void add(int slot, PickedResults others, int other) {
        if (others.kinds[other] == LOST) {
            lose(slot);
        } else {
            add(slot, others.numbers[other], texts == null ? null : others.texts[other]);
        }
    }

    void lose(int slot) {
        reserve(slot);
        kinds[slot] = LOST;
        anyLost = true;
    }

    private void reserve(int slot) {
        if (slot >= kinds.length) {
            int capacity = Math.max(slot + 1, kinds.length * 3 / 2);
            kinds = Arrays.copyOf(kinds, capacity);
            numbers = Arrays.copyOf(numbers, capacity);
            texts = texts == null ? null : Arrays.copyOf(texts, capacity);
        }
    }

    /** Of a bucket that it has. */
    void write(int slot, ByteWriter out) {
        out.writeByte(kinds[slot]);
        if (kinds[slot] == PICKED && texts == null) {
            out.writeLong(numbers[slot]);
        } else if (kinds[slot] == PICKED) {
            out.writeBlock(texts[slot]);
        }
    }

    /** Reads what {@link #write} has written; false if something else comes next. */
    boolean read(int slot, ByteReader in) {
        int kind = in.peekByte();
        if (kind != PICKED && kind != LOST) {
            return false;
        }
        in.readByte();
        if (kind == LOST) {
            lose(slot);
        } else {
            add(slot, texts == null ? in.readLong() : 0, texts == null ? null : in.readBlock());
        }
        return true;
    }
}
