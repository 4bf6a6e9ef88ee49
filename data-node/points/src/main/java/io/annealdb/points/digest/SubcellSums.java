package io.annealdb.points.digest;

import static io.annealdb.points.digest.GridGeometry.WINDOWS;

/**
 * Sums over the subcells of a shard, which cut its cells further: a subcell is one window of all
 * series whose hashes begin with the same bits. Of very many series a comparison reads only those
 * of subcells that differ. Only the sum over content and stamps is kept, {@link
 * CellDigest#version}. Mutable, for one thread.
 */
public final class SubcellSums {
    /** A bucket has at least four subcells in each window. */
    private static final int BITS_MIN = 8;

    public static final int BITS_MAX = 20;

    /** In all windows together there is one sum for so many series. */
    private static final int SERIES_PER_SUM = 8;

    /**
     * With fewer series there are more sums for each: one file that is cut coarsely has all others
     * of its shard folded.
     */
    private static final int SUMS_MIN = 1 << 17;

    private static final int SUMS_PER_SERIES_MAX = 4;

    private final long[][] windows = new long[WINDOWS][];
    private final long sumsMax;
    private int used; // windows
    private int bits;

    private SubcellSums(int bits, long sumsMax) {
        if (bits < BITS_MIN || bits > BITS_MAX) {
            throw new IllegalArgumentException("subcells of " + bits + " bits");
        }
        this.bits = bits;
        this.sumsMax = sumsMax;
    }

    /** For about so many series: takes a byte of heap for each, or a MiB. */
    public static SubcellSums forSeries(long series) {
        long fewSums = Math.min(SUMS_MIN, SUMS_PER_SERIES_MAX * series);
        long sums = Math.max(fewSums, series / SERIES_PER_SUM);
        int bits = Long.SIZE - 1 - Long.numberOfLeadingZeros(sums | 1);
        return new SubcellSums(Math.max(BITS_MIN, Math.min(BITS_MAX, bits)), sums);
    }

    public static SubcellSums ofBits(int bits) {
        return new SubcellSums(bits, Long.MAX_VALUE);
    }

    /** With how many bits of their hashes the series of a subcell begin alike. */
    public int bits() {
        return bits;
    }

    /**
     * @param hash the upper half of the hash of a series
     */
    public void add(int window, long hash, long sum) {
        if (windows[window] == null) {
            open(window);
        }
        windows[window][(int) (hash >>> Long.SIZE - bits)] += sum;
    }

    public void subtract(int window, long hash, long sum) {
        add(window, hash, -sum);
    }

    private void open(int window) {
        makeRoom(++used);
        windows[window] = new long[1 << bits];
    }

    private void makeRoom(int windowCount) {
        while (bits > bitsFor(windowCount)) {
            halve();
        }
    }

    private int bitsFor(int windowCount) {
        int fitting = bits;
        while (fitting > BITS_MIN && (long) windowCount << fitting > sumsMax) {
            fitting--;
        }
        return fitting;
    }

    private void halve() {
        bits--;
        for (int window = 0; window < WINDOWS; window++) {
            if (windows[window] != null) {
                windows[window] = folded(windows[window], bits);
            }
        }
    }

    private static long[] folded(long[] sums, int bits) {
        long[] folded = new long[1 << bits];
        int each = sums.length >>> bits;
        for (int i = 0; i < sums.length; i++) {
            folded[i / each] += sums[i];
        }
        return folded;
    }

    /** Adds what was cut as finely, or finer. */
    public void add(SubcellSums other) {
        for (int window = 0; window < WINDOWS; window++) {
            if (other.windows[window] != null) {
                set(window, folded(other.windows[window], bits));
            }
        }
    }

    /**
     * Adds other sums, unless they are cut more coarsely than these would be with their windows.
     *
     * @return whether they were added
     */
    public boolean addUnlessCoarser(SubcellSums other) {
        int together = 0;
        for (int window = 0; window < WINDOWS; window++) {
            together += isEmpty(window) && other.isEmpty(window) ? 0 : 1;
        }
        if (other.bits < bitsFor(together)) {
            return false;
        }
        makeRoom(together);
        add(other);
        return true;
    }

    private void set(int window, long[] more) {
        if (windows[window] == null) {
            windows[window] = more;
            used++;
        } else {
            for (int i = 0; i < more.length; i++) {
                windows[window][i] += more[i];
            }
        }
    }

    /** The same, cut less finely. */
    public SubcellSums folded(int fewerBits) {
        SubcellSums folded = ofBits(fewerBits);
        folded.add(this);
        return folded;
    }

    /** The sum of a subcell, 0 if it holds nothing. */
    public long sum(int window, int prefix) {
        return windows[window] == null ? 0 : windows[window][prefix];
    }

    public boolean isEmpty(int window) {
        return windows[window] == null;
    }

    /** Where the subcells of a bucket begin, in each window. */
    public static int first(int bucket, int bits) {
        return bucket << bits - GridGeometry.BUCKET_BITS;
    }

    /** The bucket that a subcell is cut from. */
    public static int bucket(int prefix, int bits) {
        return prefix >>> bits - GridGeometry.BUCKET_BITS;
    }
}
