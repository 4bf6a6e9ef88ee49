package io.annealdb.points.digest;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;

/**
 * A sum over values: of a cell, a row or column of cells, a series in a window, or a whole shard.
 *
 * @param low lower half of the content sum V
 * @param high upper half of V
 * @param version the sum X over content and stamp
 * @param values how many values were added
 */
public record CellDigest(long low, long high, long version, long values) {
    public static final CellDigest EMPTY = new CellDigest(0, 0, 0, 0);

    public CellDigest plus(CellDigest other) {
        return new CellDigest(
                low + other.low, high + other.high, version + other.version, values + other.values);
    }

    public CellDigest minus(CellDigest other) {
        return new CellDigest(
                low - other.low, high - other.high, version - other.version, values - other.values);
    }

    /** Both sums folded into 64 bits, for messages that compare many. */
    public long folded() {
        return ItemHash.mix(ItemHash.mix(ItemHash.mix(low) + high) + version) + values;
    }

    /** Written out, as that of {@link ShardRoot}. */
    @Override
    public boolean equals(Object other) {
        return other instanceof CellDigest sum
                && low == sum.low
                && high == sum.high
                && version == sum.version
                && values == sum.values;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(folded());
    }

    /** Length of the encoded form. */
    public static final int BYTES = 32;

    void write(ByteWriter out) {
        out.writeLong(low);
        out.writeLong(high);
        out.writeLong(version);
        out.writeLong(values);
    }

    static CellDigest read(ByteReader in) {
        long low = in.readLong();
        long high = in.readLong();
        long version = in.readLong();
        return new CellDigest(low, high, version, in.readLong());
    }
}
