package io.annealdb.query.partial;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Disjoint ranges of keys, ascending, in which the quantiles of a bucket are expected. */
public final class KeyRanges {
    static final KeyRanges ALL = new KeyRanges(new long[] {Long.MIN_VALUE, Long.MAX_VALUE});

    /** The least and the greatest key of each, both included. */
    private final long[] bounds;

    private KeyRanges(long[] bounds) {
        this.bounds = bounds;
    }

    /**
     * @param ranges the least and the greatest key of each; they may overlap
     */
    static KeyRanges union(List<long[]> ranges) {
        List<long[]> sorted = new ArrayList<>(ranges);
        sorted.sort(Comparator.comparingLong(range -> range[0]));
        long[] bounds = new long[2 * sorted.size()];
        int length = 0;
        for (long[] range : sorted) {
            if (length > 0 && range[0] <= bounds[length - 1]) {
                bounds[length - 1] = Math.max(bounds[length - 1], range[1]);
            } else {
                bounds[length++] = range[0];
                bounds[length++] = range[1];
            }
        }
        return new KeyRanges(Arrays.copyOf(bounds, length));
    }

    /** The keys from one on. */
    static KeyRanges from(long least) {
        return new KeyRanges(new long[] {least, Long.MAX_VALUE});
    }

    public int size() {
        return bounds.length / 2;
    }

    long least(int range) {
        return bounds[2 * range];
    }

    long greatest(int range) {
        return bounds[2 * range + 1];
    }

    boolean contains(int range, long key) {
        return least(range) <= key && key <= greatest(range);
    }

    public void write(ByteWriter out) {
        out.writeUnsigned(size());
        for (long bound : bounds) {
            out.writeLong(bound);
        }
    }

    /**
     * @throws MalformedException if they are not in order
     */
    public static KeyRanges read(ByteReader in) {
        long[] bounds = new long[2 * in.readCount(in.remaining() / (2 * Long.BYTES), "ranges")];
        for (int at = 0; at < bounds.length; at++) {
            bounds[at] = in.readLong();
            boolean beginsRange = at % 2 == 0;
            if (at > 0
                    && (beginsRange ? bounds[at] <= bounds[at - 1] : bounds[at] < bounds[at - 1])) {
                throw new MalformedException("ranges of values that are out of order");
            }
        }
        return new KeyRanges(bounds);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KeyRanges ranges && Arrays.equals(bounds, ranges.bounds);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bounds);
    }
}
