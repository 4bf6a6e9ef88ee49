package io.annealdb.query.partial;

import io.annealdb.points.codec.ByteReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/**
 * Keys in chunks, in no particular order: a long list grows, and is merged into another, without
 * being copied. For one thread.
 */
final class KeyList {
    private static final int CHUNK = 1 << 13;
    private static final long[] NONE = {};
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    /** Of a sample, times the root of the size: 8 positions are drawn twice then. */
    private static final int SAMPLE_FACTOR = 4;

    /** In a sample keys that all differ have 8 repeats, and those that come four times 32. */
    private static final int REPEATS_MIN = 16;

    private List<long[]> full = List.of(); // shared with other lists: their keys only change places
    private long[] last = NONE;
    private int inLast;
    private Consumer<long[]> overflow; // takes full chunks; null while they stay here

    int size() {
        return full.size() * CHUNK + inLast;
    }

    long heapBytes() {
        return Long.BYTES * ((long) full.size() * CHUNK + last.length);
    }

    long get(int index) {
        int chunk = index / CHUNK;
        return (chunk < full.size() ? full.get(chunk) : last)[index % CHUNK];
    }

    long[] toArray() {
        long[] all = new long[size()];
        for (int chunk = 0; chunk < full.size(); chunk++) {
            System.arraycopy(full.get(chunk), 0, all, chunk * CHUNK, CHUNK);
        }
        System.arraycopy(last, 0, all, full.size() * CHUNK, inLast);
        return all;
    }

    void add(long key) {
        reserve(1);
        last[inLast++] = key;
    }

    /** Adds the keys of some values as a column has them. */
    void add(boolean floats, long[] bits, int from, int to) {
        for (int row = from; row < to; ) {
            int count = reserve(to - row);
            for (int i = 0; i < count; i++) {
                last[inLast + i] = Values.ordered(floats, bits[row + i]);
            }
            inLast += count;
            row += count;
        }
    }

    /** Adds so many keys that were written one after the other. */
    void read(ByteReader in, int keys) {
        for (int left = keys; left > 0; ) {
            int count = reserve(left);
            in.readLongs(last, inLast, count);
            inLast += count;
            left -= count;
        }
    }

    void addAll(KeyList others) {
        others.full.forEach(this::addFull);
        add(false, others.last, 0, others.inLast);
    }

    private void addFull(long[] chunk) {
        if (overflow == null) {
            full = full.isEmpty() ? new ArrayList<>() : full;
            full.add(chunk);
        } else {
            overflow.accept(chunk);
        }
    }

    /**
     * If it has full chunks, gives these away, and from here on each that becomes full.
     *
     * @param to must not keep a chunk: its array is filled again
     */
    void overflowIfLong(Consumer<long[]> to) {
        if (!full.isEmpty()) {
            full.forEach(to);
            full = List.of();
            overflow = to;
        }
    }

    /** Makes room in the last chunk, and returns for how many of those wanted. */
    private int reserve(int wanted) {
        if (inLast == CHUNK) {
            addFull(last);
            last = overflow == null ? new long[CHUNK] : last;
            inLast = 0;
        } else if (wanted > last.length - inLast && last.length < CHUNK) {
            last = Arrays.copyOf(last, Math.min(CHUNK, inLast + Math.max(wanted, 1 + inLast / 2)));
        }
        return Math.min(wanted, last.length - inLast);
    }

    /** Gives each chunk that has keys, and how many. */
    void forEachChunk(ObjIntConsumer<long[]> each) {
        for (long[] chunk : full) {
            each.accept(chunk, CHUNK);
        }
        if (inLast > 0) {
            each.accept(last, inLast);
        }
    }

    /** False if a sample makes it unlikely that keys come four times on average, or more often. */
    boolean mayRepeat() {
        int size = size();
        int sample = SAMPLE_FACTOR * (int) Math.sqrt(size);
        KeyCounts seen = new KeyCounts();
        seen.reserve(sample);
        for (int drawn = 0; drawn < sample; drawn++) {
            int index = Math.floorMod(scrambled(drawn), size);
            if (!seen.add(get(index), 1, sample - REPEATS_MIN)) {
                return false;
            }
        }
        return true;
    }

    /** Even steps would never draw neighbours, which are equal most often. */
    private static int scrambled(int number) {
        long mixed = (number + 1) * SPREAD;
        return (int) ((mixed ^ mixed >>> Integer.SIZE) * SPREAD >>> Integer.SIZE);
    }
}
