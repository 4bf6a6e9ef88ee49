package io.annealdb.storage.series;

import java.util.Arrays;

/** Walks over a table, entry by entry, in the order of their keys. For one thread. */
final class TableCursor {
    /** After so many chunks in a row the next ones are read together, up to so many bytes. */
    private static final int IN_A_ROW_MIN = 8;

    private static final int AHEAD_BYTES_MAX = 32 << 10;

    private final SortedTable table;
    private int nextChunk;
    private int inARow; // chunks that were entered since the last jump

    /** The chunks {@code [firstRead, endRead)}. */
    private byte[] bytes = {};

    private int firstRead;
    private int endRead;
    private int at;
    private int chunkEnd;
    private byte[] key = new byte[128];
    private int length;
    private int valueFrom;
    private int valueTo;

    /** Whether it stands at an entry. */
    private boolean standing;

    /**
     * @param chunk whose first entry comes next
     */
    TableCursor(SortedTable table, int chunk) {
        this.table = table;
        this.nextChunk = chunk;
    }

    /** Goes to the next entry; false after the last. */
    boolean next() {
        if (at == chunkEnd) {
            if (nextChunk >= table.chunkCount()) {
                standing = false;
                return false;
            }
            enter(nextChunk++);
        }
        int shared = readUnsigned();
        int rest = readUnsigned();
        length = shared + rest;
        if (length > key.length) {
            key = Arrays.copyOf(key, 2 * length);
        }
        System.arraycopy(bytes, at, key, shared, rest);
        at += rest;
        int value = readUnsigned();
        valueFrom = at;
        at += value;
        valueTo = at;
        standing = true;
        return true;
    }

    private void enter(int chunk) {
        if (chunk >= endRead) {
            int endMax = Math.min(table.chunkCount(), chunk + (inARow < IN_A_ROW_MIN ? 1 : inARow));
            int end = chunk + 1;
            while (end < endMax && table.bytesOf(chunk, end + 1) <= AHEAD_BYTES_MAX) {
                end++;
            }
            bytes = end == chunk + 1 ? table.chunk(chunk) : table.chunks(chunk, end);
            firstRead = chunk;
            endRead = end;
        }
        inARow++;
        at = table.bytesOf(firstRead, chunk) + Integer.BYTES;
        chunkEnd = table.bytesOf(firstRead, chunk + 1);
    }

    private int readUnsigned() {
        int value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes[at++];
            value |= (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }

    /**
     * Goes on to the first entry whose key is not below one; stays if it stands there.
     *
     * @return whether there is such an entry
     */
    boolean seek(byte[] target, int targetLength) {
        if (standing && compareTo(target, targetLength) >= 0) {
            return true;
        }
        if (table.reaches(nextChunk, target, targetLength)) {
            int chunk = table.chunkOf(target, targetLength, nextChunk);
            inARow = chunk == nextChunk ? inARow : 0;
            nextChunk = chunk;
            at = chunkEnd;
        }
        while (next()) {
            if (compareTo(target, targetLength) >= 0) {
                return true;
            }
        }
        return false;
    }

    boolean isStanding() {
        return standing;
    }

    int compareTo(byte[] other, int otherLength) {
        return Arrays.compareUnsigned(key, 0, length, other, 0, otherLength);
    }

    boolean isAt(byte[] other, int otherLength) {
        return Arrays.equals(key, 0, length, other, 0, otherLength);
    }

    /** Whose first {@link #length} bytes are the key; changed by the next step. */
    byte[] key() {
        return key;
    }

    int length() {
        return length;
    }

    /** In which {@code [valueFrom, valueTo)} is the value. */
    byte[] bytes() {
        return bytes;
    }

    int valueFrom() {
        return valueFrom;
    }

    int valueTo() {
        return valueTo;
    }

    /** A value that is one number of a series. */
    int number() {
        return Checksum.get(bytes, valueFrom);
    }

    /** In which chunk it stands. */
    int chunk() {
        return nextChunk - 1;
    }
}
