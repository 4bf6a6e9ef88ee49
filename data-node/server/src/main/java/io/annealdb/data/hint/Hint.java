package io.annealdb.data.hint;

import io.annealdb.data.peer.ShardWrite;
import io.annealdb.points.Delete;
import io.annealdb.points.Rows;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.DeleteCodec;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.points.codec.RowsInParts;
import java.io.IOException;
import java.util.List;

/**
 * Something a node has missed and is to be sent again, as it stands in a queue. It is acknowledged
 * already, or may be: it travels under its first stamp.
 *
 * @param atMillis when it was missed, millis since 1970
 * @param hlc clock value of its least stamp, above 0
 * @param acknowledged the hint itself was the acknowledgement ({@code any}): it does not expire
 * @param shard 0 where no shard is meant
 * @param ownerEpoch of the shard's owners that its writer knew; 0 without a shard, or where nobody
 *     wrote it down
 * @param shardsBelow of a delete for shards to come: as in {@link
 *     io.annealdb.data.peer.ShardDelete#shardsBelow}; else 0
 * @param databaseId tells a database from a later one of the same name
 * @param policy the retention policy's name, for points whose group nobody knows yet; else empty
 * @param minTime first time, ns, of what it holds
 * @param maxTime last time, ns, included
 * @param points rows; 0 for a delete
 * @param body encoded rows or an encoded delete
 */
record Hint(
        Kind kind,
        long atMillis,
        long hlc,
        boolean acknowledged,
        long shard,
        long ownerEpoch,
        long shardsBelow,
        long databaseId,
        String policy,
        long minTime,
        long maxTime,
        int points,
        byte[] body) {

    /** Of what {@link #cut} makes. */
    private static final long PART_HEAP_BYTES = 4 << 20;

    private static final int ACKNOWLEDGED = 1;
    private static final int STAMPED = 2;
    private static final int SHARDS_BELOW = 4;
    private static final int OWNER_EPOCH = 8;

    /** What the body is; the code goes into files. */
    enum Kind {
        ROWS(1),
        DELETE(2),
        /** A delete that a node keeps for later shards of the database. */
        KEPT_DELETE(3),
        /** Rows without a shard. */
        UNASSIGNED(4);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        int code() {
            return code;
        }

        static Kind ofCode(int code) {
            for (Kind kind : values()) {
                if (kind.code == code) {
                    return kind;
                }
            }
            throw new MalformedException("hint of unknown kind " + code);
        }
    }

    /** Where hints go one by one. */
    interface HintSink {
        void take(Hint hint) throws IOException;
    }

    Rows rows() {
        return RowsCodec.decode(body, 0, body.length);
    }

    /**
     * Looks whether the rows can be unpacked, without doing it.
     *
     * @throws MalformedException if not
     */
    void check() {
        new RowsInParts(body, 0, body.length);
    }

    Delete delete() {
        return DeleteCodec.decode(body, 0, body.length);
    }

    /**
     * The same for other owners of its shard, as if they had missed it just now.
     *
     * @param epoch of these owners
     */
    Hint forOwners(long nowMillis, long epoch) {
        return new Hint(
                kind,
                nowMillis,
                hlc,
                acknowledged,
                shard,
                epoch,
                shardsBelow,
                databaseId,
                policy,
                minTime,
                maxTime,
                points,
                body);
    }

    /** The same, with all of its time to wait before it. */
    Hint renewed(long nowMillis) {
        return forOwners(nowMillis, ownerEpoch);
    }

    boolean hasRows() {
        return kind == Kind.ROWS || kind == Kind.UNASSIGNED;
    }

    /**
     * About what it takes in memory once it is unpacked: a few kilobytes may hold millions of
     * points. Mostly it says too much.
     */
    long heapBytes() {
        return hasRows() ? RowsCodec.heapBytes(body, points) : body.length;
    }

    /**
     * The same in hints that each fit into a message.
     *
     * @param each takes them one by one; none if this fits as it is, or is a single row
     * @throws MalformedException if the body is none
     */
    void cut(HintSink each) throws IOException {
        if (!hasRows() || points == 1 || heapBytes() <= ShardWrite.HEAP_BYTES_MAX) {
            return;
        }
        RowsInParts rows = new RowsInParts(body, 0, body.length);
        if (rows.heapBytes() <= ShardWrite.HEAP_BYTES_MAX) {
            return;
        }
        while (rows.hasNext()) {
            each.take(with(rows.next(PART_HEAP_BYTES)));
        }
    }

    private Hint with(Rows part) {
        return new Hint(
                kind,
                atMillis,
                part.leastHlc(),
                acknowledged,
                shard,
                ownerEpoch,
                shardsBelow,
                databaseId,
                policy,
                part.minTime(),
                part.maxTime(),
                part.size(),
                RowsCodec.encode(part));
    }

    byte[] encode() {
        ByteWriter out = new ByteWriter(body.length + 64);
        out.writeUnsigned(atMillis);
        out.writeByte(
                STAMPED
                        | (acknowledged ? ACKNOWLEDGED : 0)
                        | (shardsBelow != 0 ? SHARDS_BELOW : 0)
                        | (ownerEpoch != 0 ? OWNER_EPOCH : 0));
        out.writeLong(hlc);
        if (shardsBelow != 0) {
            out.writeUnsigned(shardsBelow);
        }
        if (ownerEpoch != 0) {
            out.writeUnsigned(ownerEpoch);
        }
        out.writeUnsigned(shard);
        out.writeUnsigned(databaseId);
        out.writeText(policy);
        out.writeLong(minTime);
        out.writeLong(maxTime);
        out.writeUnsigned(points);
        out.writeBytes(body, 0, body.length);
        return out.toBytes();
    }

    /** From bytes {@code [from, to)}. */
    static Hint decode(int kindCode, byte[] bytes, int from, int to) {
        ByteReader in = new ByteReader(bytes, from, to);
        long atMillis = in.readUnsigned();
        int flags = in.readByte();
        if ((flags & STAMPED) == 0) {
            throw new MalformedException("hint without a clock value");
        }
        long hlc = in.readLong();
        long shardsBelow = (flags & SHARDS_BELOW) != 0 ? in.readUnsigned() : 0;
        long ownerEpoch = (flags & OWNER_EPOCH) != 0 ? in.readUnsigned() : 0;
        return new Hint(
                Kind.ofCode(kindCode),
                atMillis,
                hlc,
                (flags & ACKNOWLEDGED) != 0,
                in.readUnsigned(),
                ownerEpoch,
                shardsBelow,
                in.readUnsigned(),
                in.readText(),
                in.readLong(),
                in.readLong(),
                in.readCount(Integer.MAX_VALUE, "points"),
                in.readBytes(in.remaining()));
    }

    /** The rows of hints, one after the other, each with its stamp. */
    static Rows rowsOf(List<Hint> hints) {
        if (hints.size() == 1) {
            return hints.get(0).rows();
        }
        Rows.Builder all = Rows.builder();
        for (Hint hint : hints) {
            Rows rows = hint.rows();
            for (int row = 0; row < rows.size(); row++) {
                all.add(rows, row);
            }
        }
        return all.build();
    }
}
