package io.annealdb.query.exec;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.partial.KeyRanges;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/** Where the quantiles of large buckets are expected. Any thread may read it once it is filled. */
public final class QuantileRanges {
    /** Bounds a request at some hundred KB, and its heap at 2 MB. */
    public static final int RANGES_MAX = 1 << 14;

    /** Bounds the same for the keys of groups. */
    private static final int KEY_BYTES_MAX = 256 << 10;

    /**
     * @param start of its bucket
     * @param call the place of the call's state
     */
    record Cell(long start, int call) {}

    /** By the bytes of a {@link GroupKey}. */
    private final Map<ByteBuffer, Map<Cell, KeyRanges>> groups = new HashMap<>();

    private int ranges;
    private int keyBytes;

    /** Buckets that are left out keep all their values. */
    boolean isFull() {
        return ranges >= RANGES_MAX || keyBytes >= KEY_BYTES_MAX;
    }

    void put(GroupKey group, Cell cell, KeyRanges some) {
        put(group.bytes(), cell, some);
    }

    private void put(byte[] group, Cell cell, KeyRanges some) {
        Map<Cell, KeyRanges> cells =
                groups.computeIfAbsent(ByteBuffer.wrap(group), any -> new HashMap<>());
        keyBytes += cells.isEmpty() ? group.length : 0;
        ranges += some.size();
        cells.put(cell, some);
    }

    Map<Cell, KeyRanges> of(GroupKey group) {
        return groups.getOrDefault(ByteBuffer.wrap(group.bytes()), Map.of());
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter(keyBytes + 4 * Long.BYTES * ranges);
        groups.forEach((group, cells) -> {
            out.writeBlock(group.array());
            out.writeUnsigned(cells.size());
            cells.forEach((cell, some) -> {
                out.writeLong(cell.start);
                out.writeUnsigned(cell.call);
                some.write(out);
            });
        });
        return out.toBytes();
    }

    /**
     * @throws MalformedException if these are no such bytes
     */
    public static QuantileRanges decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes, 0, bytes.length);
        QuantileRanges decoded = new QuantileRanges();
        while (in.remaining() > 0) {
            byte[] group = in.readBlock();
            for (int left = in.readCount(in.remaining(), "buckets"); left > 0; left--) {
                if (decoded.isFull()) {
                    throw new MalformedException("more ranges of quantiles than are ever sent");
                }
                Cell cell = new Cell(in.readLong(), in.readCount(Integer.MAX_VALUE, "calls"));
                decoded.put(group, cell, KeyRanges.read(in));
            }
        }
        return decoded;
    }
}
