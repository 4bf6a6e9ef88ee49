package io.annealdb.data.peer;

import io.annealdb.points.Rows;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.RowsCodec;

/** Stamped rows of one shard on their way to an owner. Encoded once, for all owners and hints. */
public final class ShardWrite {
    /**
     * What the rows of one message take in memory, about. The receiver unpacks them at once, beside
     * those of others.
     */
    public static final long HEAP_BYTES_MAX = 16 << 20;

    private final ShardId shard;
    private final long databaseId;
    private volatile Rows rows;
    private final boolean fresh;
    private final boolean retry;
    private final long ownerEpoch;
    private volatile byte[] encoded;
    private volatile long heapBytes; // 0 until it is asked for

    /**
     * @param fresh whether types and shadowing are to be checked; else the rows were acknowledged
     *     already and are stored as they are (rules.md S3, S5)
     * @param ownerEpoch of the owners that the sender knew, and sees to; 0: not known
     */
    public ShardWrite(ShardId shard, long databaseId, Rows rows, boolean fresh, long ownerEpoch) {
        this(shard, databaseId, rows, fresh, false, ownerEpoch);
    }

    /**
     * @param retry fresh, and stamped above what the receiver has answered to an earlier attempt
     */
    public ShardWrite(
            ShardId shard,
            long databaseId,
            Rows rows,
            boolean fresh,
            boolean retry,
            long ownerEpoch) {
        this.shard = shard;
        this.databaseId = databaseId;
        this.rows = rows;
        this.fresh = fresh;
        this.retry = retry;
        this.ownerEpoch = ownerEpoch;
    }

    /**
     * Rows that were acknowledged already, as a hint holds them.
     *
     * @param encoded one batch in the encoding of docs/format
     */
    public static ShardWrite ofEncoded(
            ShardId shard, long databaseId, byte[] encoded, long ownerEpoch) {
        ShardWrite write = new ShardWrite(shard, databaseId, null, false, ownerEpoch);
        write.encoded = encoded;
        return write;
    }

    public ShardId shard() {
        return shard;
    }

    public long databaseId() {
        return databaseId;
    }

    public Rows rows() {
        Rows known = rows;
        if (known == null) {
            known = RowsCodec.decode(encoded, 0, encoded.length);
            rows = known;
        }
        return known;
    }

    /** As {@link Rows#heapBytes}, which goes through all series: once for all owners. */
    public long heapBytes() {
        long known = heapBytes;
        if (known == 0) {
            known = rows().heapBytes();
            heapBytes = known;
        }
        return known;
    }

    public boolean fresh() {
        return fresh;
    }

    public boolean retry() {
        return retry;
    }

    public long ownerEpoch() {
        return ownerEpoch;
    }

    /** The same rows, as acknowledged ones. */
    public ShardWrite settled() {
        return fresh ? copy(false, false) : this;
    }

    /** The same fresh rows, for an owner that has answered an earlier attempt. */
    public ShardWrite asRetry() {
        return copy(true, true);
    }

    private ShardWrite copy(boolean asFresh, boolean asRetry) {
        ShardWrite copy = new ShardWrite(shard, databaseId, rows, asFresh, asRetry, ownerEpoch);
        copy.encoded = encoded;
        copy.heapBytes = heapBytes;
        return copy;
    }

    /** The rows in the encoding of docs/format; shared, not to be changed. */
    public byte[] encodedRows() {
        byte[] known = encoded;
        if (known == null) {
            known = RowsCodec.encode(rows);
            encoded = known;
        }
        return known;
    }

    @Override
    public String toString() {
        return rows().size() + " rows of shard " + shard + (fresh ? "" : ", settled");
    }
}
