package io.annealdb.query.partial;

import io.annealdb.points.Each;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.Spill;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A random sample of the keys of a bucket, which says between which two a quantile lies. Of n keys
 * it has about n^(2/3): as many as lie between those two. Some may be on disk. For one thread.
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

    private static final int FIRST_KEYS = 16;

    /** Keys on disk. */
    private record Segment(long at, int size, int level) {}

    private List<Segment> segments = List.of();
    private Spill spill; // null without segments
    private long[] keys = new long[FIRST_KEYS];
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

    /** Takes in those of the same statement. */
    void addAll(KeySample others) {
        count += others.count;
        others.segments.forEach(segment -> addSegment(segment, others.spill));
        addKeys(Arrays.copyOf(others.keys, others.size), others.level);
    }

    private void addSegment(Segment segment, Spill where) {
        segments = segments.isEmpty() ? new ArrayList<>() : segments;
        segments.add(segment);
        spill = where;
    }

    /** Writes what is in memory to disk. */
    void spillTo(Spill where) {
        if (size > 0) {
            addSegment(new Segment(where.append(keys, size), size, level), where);
        }
        keys = new long[FIRST_KEYS];
        size = 0;
    }

    /** The same sample, of which nothing is on disk. */
    KeySample inMemory() {
        if (segments.isEmpty()) {
            return this;
        }
        KeySample all = new KeySample(random);
        all.count = count;
        all.addKeys(Arrays.copyOf(keys, size), level);
        for (Segment segment : segments) {
            long[] read = new long[segment.size];
            spill.read(segment.at, read, read.length);
            all.addKeys(read, segment.level);
        }
        return all;
    }

    /** At most that much more is in it once it is {@link #inMemory}. */
    long bytesOnDisk() {
        long full = (long) Math.pow(2.0 * count, 2 / 3.0) * 2;
        return Long.BYTES * Math.min(Each.sum(segments, Segment::size), full);
    }

    /** Changes the array. */
    private void addKeys(long[] theirs, int theirLevel) {
        while (level < theirLevel) {
            halve();
        }
        int length = theirs.length;
        for (int at = theirLevel; at < level; at++) {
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
     * The least and the greatest key of a range that nearly always has the key at a place; only of
     * one that is {@link #inMemory}.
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

    /** Writes it for {@link #load}; what is on disk stays where it is. */
    void save(ByteWriter out) {
        out.writeUnsigned(count);
        out.writeUnsigned(segments.size());
        for (Segment segment : segments) {
            out.writeUnsigned(segment.at);
            out.writeUnsigned(segment.size);
            out.writeUnsigned(segment.level);
        }
        out.writeUnsigned(level);
        out.writeUnsigned(size);
        out.writeLongs(keys, size);
    }

    /**
     * @param from has those on disk; {@link Spill#NONE} for the bytes of another node
     * @throws MalformedException if these are not the bytes of {@link #save}
     */
    static KeySample load(ByteReader in, Spill from) {
        long count = in.readUnsigned();
        KeySample sample = new KeySample(count);
        sample.count = count;
        for (int left = in.readCount(from == Spill.NONE ? 0 : in.remaining(), "segments");
                left > 0;
                left--) {
            long at = in.readUnsigned();
            int size = in.readCount(Integer.MAX_VALUE, "sampled values");
            sample.addSegment(new Segment(at, size, readLevel(in)), from);
        }
        sample.level = readLevel(in);
        sample.size = in.readCount(in.remaining() / Long.BYTES, "sampled values");
        if (count < sample.size || sample.level < FIRST_LEVEL) {
            throw new MalformedException("a sample of " + sample.size + " among " + count);
        }
        sample.keys = new long[Math.max(1, sample.size)];
        in.readLongs(sample.keys, 0, sample.size);
        return sample;
    }

    private static int readLevel(ByteReader in) {
        return in.readCount(LEVEL_MAX, "halvings of a sample");
    }
}
