package io.annealdb.query.exec;

import com.google.common.primitives.Longs;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.QueryException;
import io.annealdb.query.Spill;
import io.annealdb.query.SpilledBlocks;
import io.annealdb.query.exec.HeldGroups.Stretch;
import io.annealdb.query.partial.PickedRow;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the buckets of groups to a statement's disk, in the order of the answer, and reads them
 * again. Those of a large group lie in pieces, so that it need never be in memory as a whole. For
 * one thread.
 *
 * <pre>
 *   a small group in a run:  0 │ number of buckets │ bucket ...
 *   a large one:             number of pieces │ where each lies
 *   a piece:                 bucket ...
 * </pre>
 */
final class BucketStore {
    /** One bucket may be as large as so many times what is held before groups are written down. */
    static final int LARGEST = 4;

    /** Of the state of a call, with room for its first buckets. */
    private static final long STATE_BYTES = 500;

    /** Fewer bytes of values are not worth a read of their own. */
    private static final int APART_BYTES_MIN = 4 << 10;

    /**
     * Buckets of a group that follow one another.
     *
     * @param first the start of the first, in the order of the answer
     * @param heapBytes what they take once they are read, about
     */
    record Piece(long offset, int length, int count, long first, long last, long heapBytes) {}

    private record Loaded(Piece piece, GroupStates states) {}

    private final Aggregation what;
    private final PickedRow beside;
    private final Spill spill;
    private final boolean keepsValues;
    private final ByteWriter buckets = new ByteWriter(256);

    /** Several calls go through the pieces side by side, and one of them may be ahead. */
    private Loaded newer;

    private Loaded older;

    BucketStore(Aggregation what, PickedRow beside, Spill spill) {
        this.what = what;
        this.beside = beside;
        this.spill = spill;
        this.keepsValues = !what.portable();
    }

    /** What is held before groups are written down. */
    long bytesInMemory() {
        return spill.bytesInMemory();
    }

    /**
     * So much of each run may be in memory while these are merged. With very many calls that keep
     * no values it is what their states take anyway, which are made for each piece.
     */
    long pieceBytes() {
        long share = spill.bytesInMemory() / SpilledBlocks.MERGED_MAX;
        return keepsValues ? share : Math.max(share, Math.min(spill.bytesInMemory(), stateBytes()));
    }

    /** So many runs may be read side by side: each has its own states. */
    int runsMax() {
        long fitting = LARGEST * spill.bytesInMemory() / (stateBytes() + pieceBytes());
        return (int) Longs.constrainToRange(fitting, 2, SpilledBlocks.MERGED_MAX);
    }

    private long stateBytes() {
        return STATE_BYTES * what.calls().size();
    }

    boolean isAscending() {
        return what.times().ascending();
    }

    GroupStates empty() {
        return new GroupStates(what, beside);
    }

    /**
     * @param bytes that merging has added to memory, and that nothing can be left out of
     * @throws QueryException if they are too many
     */
    void checkRoom(long bytes) {
        if (bytes > LARGEST * spill.bytesInMemory()) {
            throw QueryException.tooCostly(
                    "the points that are picked in one group and bucket of time take more than the %d MB that a query may hold of them: ask for fewer points, or shorter buckets"
                            .formatted(LARGEST * spill.bytesInMemory() >> 20));
        }
    }

    /**
     * Writes a group for {@link #read}.
     *
     * @return its pieces; none if it is small, and stands in the record itself
     */
    List<Piece> write(HeldGroups groups, int group, ByteWriter record) {
        List<Piece> pieces = groups.pieces(group);
        Stretch held = groups.inMemory(group);
        int[] slots = held.states().inOrder(held.group());
        if (pieces.isEmpty()) {
            pieces = save(held.states(), slots, true);
        }
        record.writeUnsigned(pieces.size());
        if (pieces.isEmpty()) {
            record.writeUnsigned(slots.length);
            record.writeBytes(buckets.array(), 0, buckets.size());
        }
        for (Piece piece : pieces) {
            record.writeUnsigned(piece.offset);
            record.writeUnsigned(piece.length);
            record.writeUnsigned(piece.count);
            record.writeLong(piece.first);
            record.writeLong(piece.last);
            record.writeUnsigned(piece.heapBytes);
        }
        return pieces;
    }

    /** Fills a group that is empty. */
    void read(ByteReader record, HeldGroups groups, int group) {
        int count = (int) record.readUnsigned();
        if (count == 0) {
            groups.load(group, (int) record.readUnsigned(), record, spill);
            return;
        }
        List<Piece> pieces = new ArrayList<>(count);
        while (pieces.size() < count) {
            pieces.add(
                    new Piece(
                            record.readUnsigned(),
                            (int) record.readUnsigned(),
                            (int) record.readUnsigned(),
                            record.readLong(),
                            record.readLong(),
                            record.readUnsigned()));
        }
        groups.leaveOnDisk(group, pieces, this);
    }

    /** Writes a group in pieces, however small it is. */
    List<Piece> save(Stretch group) {
        return save(group.states(), group.states().inOrder(group.group()), false);
    }

    /**
     * @param unlessSmall whether a group of less than a piece stays in {@link #buckets}
     */
    private List<Piece> save(GroupStates states, int[] slots, boolean unlessSmall) {
        long apartFrom =
                keepsValues && BucketCodec.spillable(states, slots) > pieceBytes()
                        ? Math.min(APART_BYTES_MIN, pieceBytes())
                        : Long.MAX_VALUE;
        List<Piece> pieces = new ArrayList<>(0);
        buckets.clear();
        long heapBytes = 0;
        int from = 0;
        for (int at = 0; at < slots.length; at++) {
            int before = buckets.size();
            long more = BucketCodec.save(states, slots[at], buckets, spill, apartFrom);
            if (at > from && heapBytes + more > pieceBytes()) {
                pieces.add(
                        cut(
                                before,
                                at - from,
                                states.start(slots[from]),
                                states.start(slots[at - 1]),
                                heapBytes));
                from = at;
                heapBytes = 0;
            }
            heapBytes += more;
        }
        if (slots.length > 0 && !(unlessSmall && from == 0 && heapBytes <= pieceBytes())) {
            long last = states.start(slots[slots.length - 1]);
            pieces.add(
                    cut(
                            buckets.size(),
                            slots.length - from,
                            states.start(slots[from]),
                            last,
                            heapBytes));
        }
        return pieces;
    }

    /** Moves the first bytes of {@link #buckets} to disk. */
    private Piece cut(int length, int count, long first, long last, long heapBytes) {
        Piece piece =
                new Piece(
                        spill.append(buckets.array(), length),
                        length,
                        count,
                        first,
                        last,
                        heapBytes);
        int rest = buckets.size() - length;
        buckets.clear();
        buckets.writeBytes(buckets.array(), length, length + rest);
        return piece;
    }

    /** The buckets of a piece, as those of group 0; the caller's own. */
    GroupStates load(Piece piece) {
        GroupStates states = empty();
        ByteReader in = new ByteReader(spill.read(piece.offset, piece.length), 0, piece.length);
        BucketCodec.load(states, 0, piece.count, in, spill);
        return states;
    }

    /** The same for whoever takes results out of them: several may get the same. */
    GroupStates shared(Piece piece) {
        if (newer == null || !newer.piece.equals(piece)) {
            Loaded wanted =
                    older != null && older.piece.equals(piece)
                            ? older
                            : new Loaded(piece, load(piece));
            older = newer;
            newer = wanted;
        }
        return newer.states;
    }
}
