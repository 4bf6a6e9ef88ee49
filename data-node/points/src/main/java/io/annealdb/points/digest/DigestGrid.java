package io.annealdb.points.digest;

import static io.annealdb.points.digest.GridGeometry.BUCKETS;
import static io.annealdb.points.digest.GridGeometry.WINDOWS;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;

/**
 * The sums of the cells of one shard, or of one file: at most 64 x 64 x 32 bytes whatever the
 * number of values; a window without values takes no room. Mutable, for one thread.
 */
public final class DigestGrid {
    private static final int VERSION = 1;
    private static final int FIELDS = 4; // low, high, version, values

    private final long[][] windows = new long[WINDOWS][];

    public void add(int window, int bucket, long low, long high, long version, long values) {
        long[] cells = windows[window];
        if (cells == null) {
            cells = new long[BUCKETS * FIELDS];
            windows[window] = cells;
        }
        int at = bucket * FIELDS;
        cells[at] += low;
        cells[at + 1] += high;
        cells[at + 2] += version;
        cells[at + 3] += values;
    }

    /** Adds all cells of another grid of the same shard. */
    public void add(DigestGrid other) {
        for (int window = 0; window < WINDOWS; window++) {
            long[] more = other.windows[window];
            if (more != null && windows[window] == null) {
                windows[window] = more.clone();
            } else if (more != null) {
                for (int i = 0; i < more.length; i++) {
                    windows[window][i] += more[i];
                }
            }
        }
    }

    /** Takes all cells of another grid of the same shard out. */
    public void subtract(DigestGrid other) {
        for (int window = 0; window < WINDOWS; window++) {
            for (int bucket = 0; other.windows[window] != null && bucket < BUCKETS; bucket++) {
                CellDigest less = other.cell(window, bucket);
                add(window, bucket, -less.low(), -less.high(), -less.version(), -less.values());
            }
        }
    }

    /** Sets a cell to a sum that was computed anew. */
    public void set(int window, int bucket, CellDigest cell) {
        CellDigest old = cell(window, bucket);
        add(
                window,
                bucket,
                cell.low() - old.low(),
                cell.high() - old.high(),
                cell.version() - old.version(),
                cell.values() - old.values());
    }

    public CellDigest cell(int window, int bucket) {
        long[] cells = windows[window];
        if (cells == null) {
            return CellDigest.EMPTY;
        }
        int at = bucket * FIELDS;
        return new CellDigest(cells[at], cells[at + 1], cells[at + 2], cells[at + 3]);
    }

    /** The sum of a window over all buckets. */
    public CellDigest windowSum(int window) {
        return sum(window, 0);
    }

    /**
     * The sum of a window over all buckets but some, a bit each. A root is asked for all the time:
     * nothing is allocated on the way.
     */
    private CellDigest sum(int window, long leftOut) {
        long[] cells = windows[window];
        if (cells == null) {
            return CellDigest.EMPTY;
        }
        long low = 0;
        long high = 0;
        long version = 0;
        long values = 0;
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            if ((leftOut & 1L << bucket) == 0) {
                int at = bucket * FIELDS;
                low += cells[at];
                high += cells[at + 1];
                version += cells[at + 2];
                values += cells[at + 3];
            }
        }
        return new CellDigest(low, high, version, values);
    }

    /** The sum of a bucket over all windows. */
    public CellDigest bucketSum(int bucket) {
        return bucketSum(bucket, 0, WINDOWS - 1);
    }

    /** The same over some windows, the last included. */
    public CellDigest bucketSum(int bucket, int firstWindow, int lastWindow) {
        CellDigest sum = CellDigest.EMPTY;
        for (int window = firstWindow; window <= lastWindow; window++) {
            sum = sum.plus(cell(window, bucket));
        }
        return sum;
    }

    public CellDigest total() {
        return totalWithout(CellSet.NONE);
    }

    /** The sum of all cells but these. */
    public CellDigest totalWithout(CellSet leftOut) {
        CellDigest sum = CellDigest.EMPTY;
        for (int window = 0; window < WINDOWS; window++) {
            if (windows[window] != null) {
                sum = sum.plus(sum(window, leftOut.buckets(window)));
            }
        }
        return sum;
    }

    /** The cells that hold anything. */
    public CellSet cells() {
        CellSet.Builder cells = CellSet.builder();
        for (int window = 0; window < WINDOWS; window++) {
            for (long left = occupied(window); left != 0; left &= left - 1) {
                cells.add(window, Long.numberOfTrailingZeros(left));
            }
        }
        return cells.build();
    }

    /**
     * The cells that are not zero, as a file's footer keeps them; docs/format/digests.md. Equal
     * grids give equal bytes.
     */
    public byte[] encode() {
        ByteWriter out = new ByteWriter(256);
        out.writeByte(VERSION);
        long touched = 0;
        for (int window = 0; window < WINDOWS; window++) {
            touched |= occupied(window) == 0 ? 0 : 1L << window;
        }
        out.writeLong(touched);
        for (long left = touched; left != 0; left &= left - 1) {
            int window = Long.numberOfTrailingZeros(left);
            long[] cells = windows[window];
            long buckets = occupied(window);
            out.writeLong(buckets);
            for (; buckets != 0; buckets &= buckets - 1) {
                int at = Long.numberOfTrailingZeros(buckets) * FIELDS;
                out.writeLong(cells[at]);
                out.writeLong(cells[at + 1]);
                out.writeLong(cells[at + 2]);
                out.writeUnsigned(cells[at + 3]);
            }
        }
        return out.toBytes();
    }

    /**
     * @throws MalformedException if bytes {@code [from, to)} are not exactly one grid
     */
    public static DigestGrid decode(byte[] bytes, int from, int to) {
        ByteReader in = new ByteReader(bytes, from, to);
        int version = in.readByte();
        if (version != VERSION) {
            throw new MalformedException("digest grid version " + version);
        }
        DigestGrid grid = new DigestGrid();
        for (long left = in.readLong(); left != 0; left &= left - 1) {
            int window = Long.numberOfTrailingZeros(left);
            for (long buckets = in.readLong(); buckets != 0; buckets &= buckets - 1) {
                int bucket = Long.numberOfTrailingZeros(buckets);
                long low = in.readLong();
                long high = in.readLong();
                long versions = in.readLong();
                grid.add(window, bucket, low, high, versions, in.readUnsigned());
            }
        }
        in.end();
        return grid;
    }

    /** Which cells of a window hold anything, a bit a bucket. */
    private long occupied(int window) {
        long[] cells = windows[window];
        long buckets = 0;
        for (int bucket = 0; cells != null && bucket < BUCKETS; bucket++) {
            int at = bucket * FIELDS;
            if ((cells[at] | cells[at + 1] | cells[at + 2] | cells[at + 3]) != 0) {
                buckets |= 1L << bucket;
            }
        }
        return buckets;
    }
}
