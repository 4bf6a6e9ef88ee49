package io.annealdb.query.exec;

import com.google.common.primitives.Booleans;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Where the state of a call keeps a bucket: its cell. Buckets are named by their slots in {@link
 * Buckets}.
 *
 * <p>A dense bucket has a cell in each state, with the number of its slot. A sparse one has cells
 * only for the calls that have had values in it: a call on {@code *} may stand for thousands of
 * fields, of which a series has a few. All buckets are dense until the first such series comes; all
 * that are new from then on are sparse.
 */
final class Cells {
    static final int NONE = -1;

    /** Values are sparse if there are at least so many calls, and so many more for each value. */
    private static final int SPARSE_CALLS_MIN = 32;

    private static final int SPARSE_SHARE = 4;

    /** Of an entry, with room to grow; and of the array that has those of a bucket. */
    private static final int ENTRY_BYTES = 12;

    private static final int BUCKET_BYTES = 48;

    private static final long[] NO_ENTRIES = {};

    private final int calls;
    private int denseSlots = Integer.MAX_VALUE;

    /** By sparse bucket: its calls in the upper halves, ascending; their cells in the lower. */
    private long[][] entries = {};

    private int[] lengths = {}; // by sparse bucket
    private int[] nextCells; // by call; null while all buckets are dense
    private long sparseCells;
    private int[] mapped = {};

    Cells(int calls) {
        this.calls = calls;
    }

    /** Whether a bucket in which so many calls have values is better kept sparse. */
    static boolean areFew(int filled, int calls) {
        return calls >= SPARSE_CALLS_MIN + SPARSE_SHARE * (long) filled;
    }

    /** Makes the buckets from a slot on sparse, unless some are already. */
    void beginSparse(int slot) {
        if (nextCells == null) {
            denseSlots = slot;
            nextCells = new int[calls];
            Arrays.fill(nextCells, slot);
        }
    }

    /** Whether all buckets are dense, also the next. */
    boolean areAllDense() {
        return nextCells == null;
    }

    boolean isDense(int slot) {
        return slot < denseSlots;
    }

    /** How many of the first so many buckets are dense. */
    int denseAmong(int slots) {
        return Math.min(slots, denseSlots);
    }

    /** Of all sparse buckets. */
    long sparseCells() {
        return sparseCells;
    }

    /** How many cells the state of a call needs; unless {@link #areAllDense}. */
    int needed(int call) {
        return nextCells[call];
    }

    /** What it takes itself, about. */
    long heapBytes(int slots) {
        return ENTRY_BYTES * sparseCells + (long) BUCKET_BYTES * (slots - denseAmong(slots));
    }

    /** How many calls have a cell for a bucket. */
    int count(int slot) {
        if (isDense(slot)) {
            return calls;
        }
        return slot - denseSlots < lengths.length ? lengths[slot - denseSlots] : 0;
    }

    /** One of these calls; they ascend. */
    int call(int slot, int index) {
        return isDense(slot) ? index : (int) (entries[slot - denseSlots][index] >>> Integer.SIZE);
    }

    /** The cell of that call. */
    int cell(int slot, int index) {
        return isDense(slot) ? slot : (int) entries[slot - denseSlots][index];
    }

    /** The calls that have a cell for one of some buckets. */
    BitSet calls(int[] slots) {
        BitSet found = new BitSet(calls);
        for (int slot : slots) {
            if (isDense(slot)) {
                found.set(0, calls);
                return found;
            }
            for (int index = 0; index < count(slot); index++) {
                found.set(call(slot, index));
            }
        }
        return found;
    }

    /** {@link #NONE} if the call has none for that bucket. */
    int find(int slot, int call) {
        if (isDense(slot)) {
            return slot;
        }
        int index = indexOf(slot, call);
        return index < count(slot) && call(slot, index) == call ? cell(slot, index) : NONE;
    }

    /** The cell of a call for a bucket, a new one if it has none. */
    int of(int slot, int call) {
        if (isDense(slot)) {
            return slot;
        }
        int index = indexOf(slot, call);
        if (index == count(slot) || call(slot, index) != call) {
            insert(slot - denseSlots, index, (long) call << Integer.SIZE | nextCells[call]++);
        }
        return cell(slot, index);
    }

    /** The same of several; good until the next call, and longer than needed. */
    int[] of(int[] slots, int count, int call) {
        if (areAllDense()) {
            return slots;
        }
        if (mapped.length < count) {
            mapped = new int[count];
        }
        for (int i = 0; i < count; i++) {
            mapped[i] = i > 0 && slots[i] == slots[i - 1] ? mapped[i - 1] : of(slots[i], call);
        }
        return mapped;
    }

    /**
     * The same of rows of which only some have a value. The others make no cell, and are given that
     * of a neighbour.
     *
     * @return null if no row has a value
     */
    int[] ofPresent(int[] slots, boolean[] present, int count, int call) {
        int first = Booleans.indexOf(present, true);
        if (first < 0 || first >= count) {
            return null;
        }
        if (mapped.length < count) {
            mapped = new int[count];
        }
        int slot = slots[first];
        int cell = of(slot, call);
        for (int row = 0; row < count; row++) {
            if (present[row] && slots[row] != slot) {
                slot = slots[row];
                cell = of(slot, call);
            }
            mapped[row] = cell;
        }
        return mapped;
    }

    /** Where a call stands among those of a sparse bucket, or would. */
    private int indexOf(int slot, int call) {
        int count = count(slot);
        if (count == 0 || call(slot, count - 1) < call) {
            return count;
        }
        // No more calls than are missing can be missing before it.
        int from = Math.max(0, call - (calls - count));
        int to = Math.min(count, call + 1);
        int found =
                Arrays.binarySearch(
                        entries[slot - denseSlots], from, to, (long) call << Integer.SIZE);
        return found >= 0 ? found : -found - 1;
    }

    private void insert(int bucket, int index, long entry) {
        if (bucket >= lengths.length) {
            int known = lengths.length;
            lengths = Arrays.copyOf(lengths, Math.max(bucket + 1, 2 * known));
            entries = Arrays.copyOf(entries, lengths.length);
            Arrays.fill(entries, known, entries.length, NO_ENTRIES);
        }
        int length = lengths[bucket]++;
        if (length == entries[bucket].length) {
            int capacity = Math.min(calls, Math.max(4, 2 * length));
            entries[bucket] = Arrays.copyOf(entries[bucket], capacity);
        }
        System.arraycopy(entries[bucket], index, entries[bucket], index + 1, length - index);
        entries[bucket][index] = entry;
        sparseCells++;
    }
}
