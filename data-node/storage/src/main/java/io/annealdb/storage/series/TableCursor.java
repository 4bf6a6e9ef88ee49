package io.annealdb.storage.series;

import java.util.Arrays;
import java.util.BitSet;

/** Walks over a table, entry by entry, in the order of their keys. For one thread. */
final class TableCursor {
    /** After so many chunks in a row the next ones are read together, up to so many bytes. */
    private static final int IN_A_ROW_MIN = 8;

    private static final int AHEAD_BYTES_MAX = 32 << 10;

    /** Reading so many chunks that are not wanted costs less than another read. */
    private static final int GAP_MAX = 3;

    private static final int[] NONE = {};

    private final SortedTable table;
    private final BitSet wanted;
    private int nextChunk;
    private int lastChunk = Integer.MAX_VALUE;
    private boolean readsAhead;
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

    /**
     * Of each entry that {@link #nextOf} has skipped: its shared bytes, and the offset of the rest.
     */
    private int[] skipped = NONE;

    /** Whether it stands at an entry. */
    private boolean standing;

    /**
     * @param chunk whose first entry comes next
     * @param wanted the chunks that are entered; null for all
     */
    TableCursor(SortedTable table, int chunk, BitSet wanted) {
        this.table = table;
        this.wanted = wanted;
        this.nextChunk = chunk;
    }

    /** Goes to the next entry; false after the last. */
    boolean next() {
        if (at == chunkEnd && !enterNext()) {
            return false;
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

    /**
     * Goes to the next entry whose value is one of some numbers; false after the last. The keys
     * between are not put together.
     */
    boolean nextOf(NumberFilter numbers) {
        while (at < chunkEnd || enterNext()) {
            if (skipTo(numbers)) {
                return next();
            }
        }
        return false;
    }

    /** Stops before such an entry of this chunk; false at its end. */
    private boolean skipTo(NumberFilter numbers) {
        byte[] chunk = bytes;
        int count = 0;
        for (int entry = at; entry < chunkEnd; ) {
            int shared = chunk[entry];
            int rest = chunk[entry + 1];
            int from = entry + 2;
            if ((shared | rest) < 0) {
                at = entry;
                shared = readUnsigned();
                rest = readUnsigned();
                from = at;
            }
            int value = from + rest + 1; // after its length
            if (numbers.has(Checksum.get(chunk, value))) {
                restorePrefix(shared, count);
                at = entry;
                return true;
            }
            if (count == skipped.length) {
                skipped = Arrays.copyOf(skipped, 2 * count + 128);
            }
            skipped[count++] = shared;
            skipped[count++] = from;
            entry = value + Integer.BYTES;
        }
        at = chunkEnd;
        return false;
    }

    /** Takes each of the first bytes of the key from the last skipped entry that has it. */
    private void restorePrefix(int prefix, int count) {
        if (prefix > key.length) {
            key = Arrays.copyOf(key, 2 * prefix);
        }
        int missing = prefix;
        for (int i = count - 2; i >= 0; i -= 2) {
            int shared = skipped[i];
            if (shared < missing) {
                System.arraycopy(bytes, skipped[i + 1], key, shared, missing - shared);
                missing = shared;
            }
        }
    }

    /** No later chunk is read. */
    void endWith(int chunk) {
        lastChunk = chunk;
    }

    /** Has chunks read together from the first on. */
    void readAhead() {
        readsAhead = true;
    }

    private boolean enterNext() {
        int chunk = wantedFrom(nextChunk);
        if (chunk < 0) {
            standing = false;
            return false;
        }
        enter(chunk);
        return true;
    }

    /** The first chunk from one on that is to be entered; -1 if there is none. */
    private int wantedFrom(int chunk) {
        if (chunk >= table.chunkCount()) {
            return -1;
        }
        int next = wanted == null ? chunk : wanted.nextSetBit(chunk);
        return next <= lastChunk ? next : -1;
    }

    private void enter(int chunk) {
        if (chunk >= endRead) {
            int end = endOfRead(chunk);
            bytes = end == chunk + 1 ? table.chunk(chunk) : table.chunks(chunk, end);
            firstRead = chunk;
            endRead = end;
        }
        inARow++;
        nextChunk = chunk + 1;
        at = table.bytesOf(firstRead, chunk) + Integer.BYTES;
        chunkEnd = table.bytesOf(firstRead, chunk + 1);
    }

    /** After the last chunk that is read together with one. */
    private int endOfRead(int first) {
        int end = first + 1;
        int more = inARow < IN_A_ROW_MIN ? 0 : inARow - 1;
        for (int left = readsAhead ? Integer.MAX_VALUE : more; left > 0; left--) {
            int next = wantedFrom(end);
            if (next < 0
                    || next - end > GAP_MAX
                    || table.bytesOf(first, next + 1) > AHEAD_BYTES_MAX) {
                break;
            }
            end = next + 1;
        }
        return end;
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
        while (at < chunkEnd || enterNext()) {
            if (skipBelow(target, targetLength)) {
                return next();
            }
        }
        return false;
    }

    /**
     * Stops before the first entry of this chunk that is not below a key; false at its end. An
     * entry that shares more with the one before than that does with the key is below it too, so
     * the keys between are not put together.
     */
    private boolean skipBelow(byte[] target, int targetLength) {
        int matched = standing ? commonPrefix(key, 0, length, target, 0, targetLength) : 0;
        while (at < chunkEnd) {
            int entry = at;
            int shared = readUnsigned();
            int rest = readUnsigned();
            if (shared <= matched) {
                int same = commonPrefix(bytes, at, at + rest, target, shared, targetLength);
                matched = shared + same;
                if (matched == targetLength
                        || same < rest && (bytes[at + same] & 0xFF) > (target[matched] & 0xFF)) {
                    if (shared > key.length) {
                        key = new byte[2 * shared];
                    }
                    System.arraycopy(target, 0, key, 0, shared);
                    at = entry;
                    return true;
                }
            }
            at += rest;
            int value = readUnsigned();
            at += value;
        }
        return false;
    }

    private static int commonPrefix(
            byte[] one, int from, int to, byte[] other, int otherFrom, int otherTo) {
        int most = Math.min(to - from, otherTo - otherFrom);
        int same = 0;
        while (same < most && one[from + same] == other[otherFrom + same]) {
            same++;
        }
        return same;
    }

    /** As {@link #seek}: whether it stands at that very key. */
    boolean seekExactly(byte[] target) {
        return seek(target, target.length) && isAt(target, target.length);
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
