package io.annealdb.query.exec;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.Holding;
import io.annealdb.query.exec.HeldGroups.Stretch;
import io.annealdb.query.partial.ValuePartial;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Supplier;

/**
 * {@link GroupTotals} as they are sent: in parts, each with some of the groups and made when it is
 * asked for. There is at least one.
 *
 * <pre>
 *   [ rows, under a limit on these ] (mark │ key │ buckets, see {@link BucketCodec}) ... │ 0
 * </pre>
 */
final class TotalsParts implements Iterator<byte[]> {
    private static final int END = 0;
    private static final int GROUP = 1;
    private static final int GROUP_WITH_HEADS = 2;

    /** Of the values of one bucket that are read from disk to be sent. */
    private static final int BUCKET_BYTES_MAX = 8 << 20;

    /**
     * The same with those in memory: more than totals that are whole may hold, less than a message.
     */
    private static final int BUCKET_HEAP_BYTES_MAX = 48 << 20;

    private final Aggregation what;
    private final ReadGroups all;
    private final ReadGroups.Numbers numbers;
    private final long rows;
    private final int partBytes;
    private final int[] valueCalls;
    private final Holding holding;
    private boolean begun;
    private GroupKey key;
    private Iterator<Stretch> rest = Collections.emptyIterator(); // of that group
    private GroupStates states; // of the stretch that is being sent
    private int[] slots = {};
    private int sentSlots;

    /**
     * @param partBytes a part ends after the group, or the stretch of one, with which it is so long
     */
    TotalsParts(Aggregation what, ReadGroups all, long rows, int partBytes, Holding holding) {
        this.what = what;
        this.all = all;
        this.numbers = all.numbers();
        this.rows = rows;
        this.partBytes = partBytes;
        this.valueCalls = what.valueCalls();
        this.holding = holding;
    }

    @Override
    public boolean hasNext() {
        return !begun || isInStretch() || rest.hasNext() || numbers.hasNext();
    }

    @Override
    public byte[] next() {
        if (!hasNext()) {
            throw new NoSuchElementException("no more groups");
        }
        holding.accept(0);
        ByteWriter out = new ByteWriter(1 << 12);
        if (what.rowsMax() > 0) {
            out.writeUnsigned(begun ? 0 : rows);
        }
        begun = true;
        while (hasNext() && out.size() < partBytes) {
            if (!isInStretch()) {
                nextStretch();
            }
            write(nextSlots(), out);
        }
        out.writeByte(END);
        return out.toBytes();
    }

    private boolean isInStretch() {
        return sentSlots < slots.length;
    }

    private void nextStretch() {
        if (!rest.hasNext()) {
            int group = numbers.next();
            key = all.groups().numbers().key(group);
            rest = all.groups().stretches(group).iterator();
        }
        Stretch stretch = rest.next();
        states = stretch.states();
        slots = states.slots(stretch.group());
        sentSlots = 0;
    }

    /** All that are left, unless their values take more than a part. */
    private int[] nextSlots() {
        int from = sentSlots;
        if (valueCalls.length == 0) {
            sentSlots = slots.length;
            return slots;
        }
        for (long bytes = 0; isInStretch() && bytes < partBytes; sentSlots++) {
            bytes += fitBucket(slots[sentSlots]);
        }
        return Arrays.copyOfRange(slots, from, sentSlots);
    }

    /** Returns what the values of a bucket take; one with too much for a message loses them. */
    private long fitBucket(int slot) {
        long onDisk = 0;
        long inMemory = 0;
        for (int call : valueCalls) {
            int cell = states.cells().find(slot, call);
            if (cell != Cells.NONE && states.calls().get(call) instanceof ValuePartial state) {
                long read = onDisk + state.bytesOnDisk(cell);
                long held = inMemory + state.spillable(cell) + state.pickedBytes(cell);
                if (read > BUCKET_BYTES_MAX || read + held > BUCKET_HEAP_BYTES_MAX) {
                    state.lose(cell);
                } else {
                    onDisk = read;
                    inMemory = held;
                }
            }
        }
        return onDisk + inMemory;
    }

    private void write(int[] some, ByteWriter out) {
        boolean heads = BucketCodec.needHeads(states, some);
        out.writeByte(heads ? GROUP_WITH_HEADS : GROUP);
        key.write(out);
        BucketCodec.send(states, some, heads, what.format(), out);
    }

    /**
     * Reads a part.
     *
     * @param into takes its groups; not asked unless there is one
     * @return the number of rows that it has brought
     * @throws MalformedException if these are no totals of that aggregation
     */
    static long read(Aggregation what, byte[] part, Supplier<HeldGroups> into) {
        ByteReader in = new ByteReader(part, 0, part.length);
        long rows = what.rowsMax() > 0 ? in.readUnsigned() : 0;
        ByteWriter text = new ByteWriter(64);
        for (int mark = in.readByte(); mark != END; mark = in.readByte()) {
            if (mark != GROUP && mark != GROUP_WITH_HEADS) {
                throw new MalformedException("a group of totals with the mark " + mark);
            }
            int group = into.get().numbers().of(GroupKey.read(in, what.tags(), text));
            into.get().read(group, mark == GROUP_WITH_HEADS, in);
        }
        in.end();
        return rows;
    }
}
