package io.annealdb.query.partial;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import java.util.Arrays;

/**
 * A random sample of the keys of a bucket, which says between which two a quantile lies. Of n keys
 * it has about n^(2/3): as many as lie between those two. For one thread.
 */
final class KeySample implements RankSearch.Sink {
    /** At first one key of 2^3 is taken. */
    private static final int FIRST_LEVEL = 3;

    private static final int LEVEL_MAX = 24;

    /** To each side, in standard deviations: one miss among thousands of buckets costs a pass. */
    private static final double MARGIN = 5;

    /** Keys beyond that, since few are far from a normal distribution. */
    private static final int MARGIN_KEYS = 3;

    private static final long MULTIPLIER = 6364136223846793005L;

    private long[] keys = new long[16];
    private int size;
    private int level = FIRST_LEVEL; // each key stands for 2^level
    private long count;
    private long random;
    private long skip; // keys to pass before the next is taken

    KeySample(long seed) {
        random = seed;
        skip = bits(FIRST_LEVEL);
    }

    /** Of all keys, taken or not. */
    long count() {
        return count;
    }

    long heapBytes() {
        return (long) Long.BYTES * keys.length;
    }

    private long bits(int wanted) {
        random = random * MULTIPLIER + 1;
        return random >>> Long.SIZE - wanted;
    }

    /** Uneven, or the sample would miss what recurs at that step. */
    private long gap() {
        return 1 + bits(level) + bits(level);
    }

    /** Takes in the values of some rows, as a column has them. */
    void add(boolean floats, long[] bits, int from, int to) {
        count += to - from;
        long row = from + skip;
        for (; row < to; row += gap()) {
            keep(Values.ordered(floats, bits[(int) row]));
        }
        skip = row - to;
    }

    void add(long key, long times) {
        count += times;
        for (; skip < times; skip += gap()) {
            keep(key);
        }
        skip -= times;
    }

    @Override
    public void listed(long[] some, int length) {
        add(false, some, 0, length);
    }

    @Override
    public void counted(long[] pairs, int length) {
        for (int at = 0; at < length; at += 2) {
            add(pairs[at], pairs[at + 1]);
        }
    }

    private void keep(long key) {
        if (size == keys.length) {
            keys = Arrays.copyOf(keys, 2 * size);
        }
        keys[size++] = key;
        if (isFull()) {
            halve();
        }
    }

    private boolean isFull() {
        return size >= 8L << 2 * level;
    }

    private void halve() {
        size = halve(keys, size);
        level++;
    }

    /** Keeps one of each two; returns how many that are. */
    private int halve(long[] some, int length) {
        int kept = 0;
        for (int pair = 0; pair < length; pair += 2) {
            int picked = pair + (int) bits(1);
            if (picked < length) {
                some[kept++] = some[picked];
            }
        }
        return kept;
    }

    void addAll(KeySample others) {
        count += others.count;
        while (level < others.level) {
            halve();
        }
        long[] theirs = Arrays.copyOf(others.keys, others.size);
        int length = theirs.length;
        for (int at = others.level; at < level; at++) {
            length = halve(theirs, length);
        }
        keys = Arrays.copyOf(keys, Math.max(keys.length, size + length));
        System.arraycopy(theirs, 0, keys, size, length);
        size += length;
        while (isFull()) {
            halve();
        }
    }

    /**
     * The least and the greatest key of a range that nearly always has the key at a place.
     *
     * @param place among all keys, from 0
     */
    long[] rangeAround(long place) {
        double share = (place + 0.5) / count;
        int middle = (int) (share * size);
        int margin = MARGIN_KEYS + (int) Math.ceil(MARGIN * Math.sqrt(size * share * (1 - share)));
        keys = Arrays.copyOf(keys, Math.max(1, size));
        return new long[] {
            middle < margin ? Long.MIN_VALUE : Selection.select(keys, middle - margin),
            middle + margin >= size ? Long.MAX_VALUE : Selection.select(keys, middle + margin)
        };
    }

    void save(ByteWriter out) {
        out.writeUnsigned(count);
        out.writeUnsigned(level);
        out.writeUnsigned(size);
        for (int at = 0; at < size; at++) {
            out.writeLong(keys[at]);
        }
    }

    /**
     * @throws MalformedException if these are not the bytes of {@link #save}
     */
    static KeySample load(ByteReader in) {
        long count = in.readUnsigned();
        KeySample sample = new KeySample(count);
        sample.count = count;
        sample.level = in.readCount(LEVEL_MAX, "halvings of a sample");
        sample.size = in.readCount(in.remaining() / Long.BYTES, "sampled values");
        if (count < sample.size || sample.level < FIRST_LEVEL) {
            throw new MalformedException("a sample of " + sample.size + " among " + count);
        }
        sample.keys = new long[Math.max(1, sample.size)];
        for (int at = 0; at < sample.size; at++) {
            sample.keys[at] = in.readLong();
        }
        return sample;
    }
}
