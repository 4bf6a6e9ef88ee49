package io.annealdb.query.exec;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.Spill;
import io.annealdb.query.partial.PartialAggregate;
import io.annealdb.query.partial.PortablePartial;
import io.annealdb.query.partial.QuantilePartial;
import java.util.function.ObjIntConsumer;

/**
 * The buckets of {@link GroupStates} as bytes, for another node or for a statement's disk. Only
 * groups with a sparse bucket are sent with heads, which earlier releases do not read.
 *
 * <pre>
 *   without a head:  start │ state of each call
 *   dense:           0 │ start │ state of each call
 *   sparse:          1 + number of calls │ start │ (call │ its state) ...
 * </pre>
 */
final class BucketCodec {
    private static final int DENSE = 0;

    /** What a state that keeps values or points takes for a bucket, beside these. */
    private static final int KEEPER_BYTES = 250;

    private BucketCodec() {}

    /** Whether some buckets can only be sent with heads. */
    static boolean needHeads(GroupStates from, int[] slots) {
        for (int i = 0; i < slots.length && !from.cells().areAllDense(); i++) {
            if (!from.cells().isDense(slots[i])) {
                return true;
            }
        }
        return false;
    }

    /** Whether the bucket with a head that comes next is dense. */
    static boolean isDense(ByteReader in) {
        return in.peekByte() == DENSE;
    }

    /** For another node; only of an aggregation that can be sent. */
    static void send(
            GroupStates from, int[] slots, boolean heads, TotalsFormat format, ByteWriter out) {
        Cells cells = from.cells();
        out.writeUnsigned(slots.length);
        for (int slot : slots) {
            if (heads) {
                writeHead(cells, slot, out);
            }
            out.writeLong(from.start(slot));
            for (int i = 0; i < cells.count(slot); i++) {
                PartialAggregate state = from.calls().get(writeCall(cells, slot, i, out));
                if (format == TotalsFormat.COUNTERS && state instanceof QuantilePartial quantile) {
                    quantile.sendWithCounters(cells.cell(slot, i), out);
                } else {
                    state.send(cells.cell(slot, i), out);
                }
            }
        }
    }

    private static void writeHead(Cells cells, int slot, ByteWriter out) {
        out.writeUnsigned(cells.isDense(slot) ? DENSE : 1 + cells.count(slot));
    }

    private static int writeCall(Cells cells, int slot, int index, ByteWriter out) {
        int call = cells.call(slot, index);
        if (!cells.isDense(slot)) {
            out.writeUnsigned(call);
        }
        return call;
    }

    /** Adds buckets that were sent, and that the group does not have. */
    static void receive(GroupStates to, int group, int count, boolean heads, ByteReader in) {
        read(to, group, count, heads, in, (state, cell) -> state.receive(cell, in));
    }

    /** The same of buckets that were saved. */
    static void load(GroupStates to, int group, int count, ByteReader in, Spill spill) {
        read(to, group, count, true, in, (state, cell) -> state.load(cell, in, spill));
    }

    private static void read(
            GroupStates to,
            int group,
            int count,
            boolean heads,
            ByteReader in,
            ObjIntConsumer<PartialAggregate> fill) {
        int calls = to.calls().size();
        to.reserveMore(count);
        for (int left = count; left > 0; left--) {
            int head = heads ? in.readCount(1L + calls, "calls of a bucket") : DENSE;
            int filled = head == DENSE ? calls : head - 1;
            to.expect(filled);
            int slot = to.slot(group, in.readLong());
            int call = -1;
            for (int i = 0; i < filled; i++) {
                call = head == DENSE ? i : callAfter(call, calls, in);
                if (to.calls().hasField(call)) {
                    int cell = to.cells().of(slot, call);
                    fill.accept(to.grown(call), cell);
                }
            }
        }
    }

    private static int callAfter(int previous, int calls, ByteReader in) {
        int call = in.readCount(calls - 1L, "calls before one");
        if (call <= previous) {
            throw new MalformedException("call " + call + " of a bucket after call " + previous);
        }
        return call;
    }

    /**
     * Writes a bucket for {@link #load}.
     *
     * @param apartFrom so many bytes of a call's values go to the disk by themselves
     * @return what it takes once it is loaded, about
     */
    static long save(GroupStates from, int slot, ByteWriter out, Spill spill, long apartFrom) {
        Cells cells = from.cells();
        writeHead(cells, slot, out);
        long bytes = GroupStates.BUCKET_BYTES - out.size();
        out.writeLong(from.start(slot));
        for (int i = 0; i < cells.count(slot); i++) {
            int call = writeCall(cells, slot, i, out);
            if (from.calls().hasField(call)) {
                int cell = cells.cell(slot, i);
                PartialAggregate state = from.calls().get(call);
                if (!(state instanceof PortablePartial)) {
                    long values = state.spillable(cell);
                    if (values > 0 && values >= apartFrom) {
                        from.calls().changing(call).spill(cell, spill);
                        values = 0;
                    }
                    bytes += KEEPER_BYTES + values + state.pickedBytes(cell);
                }
                state.save(cell, out);
                bytes += GroupStates.SLOT_BYTES;
            }
        }
        return bytes + out.size();
    }

    /** What the values of some buckets take that can go to the disk by themselves. */
    static long spillable(GroupStates of, int[] slots) {
        long bytes = 0;
        for (int slot : slots) {
            for (int i = 0; i < of.cells().count(slot); i++) {
                int call = of.cells().call(slot, i);
                if (of.calls().isMade(call)) {
                    bytes += of.calls().get(call).spillable(of.cells().cell(slot, i));
                }
            }
        }
        return bytes;
    }
}
