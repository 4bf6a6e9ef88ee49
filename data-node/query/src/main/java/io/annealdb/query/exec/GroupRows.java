package io.annealdb.query.exec;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRun;
import io.annealdb.query.partial.PortablePartial;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The results of all calls in one group, side by side as rows. Only of portable states, and without
 * strings. Good until the next group is asked for.
 */
public final class GroupRows {
    /** So many values of a group may be made at once, however few of them are held. */
    private static final int VALUES_MAX = 1 << 20;

    private final Aggregation what;
    private final Buckets buckets;
    private final Cells cells;
    private final CallStates states;
    private final int[] slots; // those with a result

    /**
     * @param all the slots of the group, in the order of the answer; they are changed
     */
    GroupRows(Aggregation what, Buckets buckets, Cells cells, CallStates states, int[] all) {
        this.what = what;
        this.buckets = buckets;
        this.cells = cells;
        this.states = states;
        int count = 0;
        for (int slot : all) {
            if (hasResult(slot)) {
                all[count++] = slot;
            }
        }
        this.slots = count == all.length ? all : Arrays.copyOf(all, count);
    }

    private boolean hasResult(int slot) {
        for (int i = 0; i < cells.count(slot); i++) {
            if (hasResult(slot, i)) {
                return true;
            }
        }
        return false;
    }

    private boolean hasResult(int slot, int index) {
        int call = cells.call(slot, index);
        return states.isMade(call) && states.portable(call).any(cells.cell(slot, index));
    }

    /** Whether no call has a result. */
    public boolean isEmpty() {
        return slots.length == 0;
    }

    /**
     * Whether its rows may be made at once: they take no more than the group does, or little.
     *
     * @param shown as in {@link #byRow}
     */
    public boolean fitOneRun(long[] shown) {
        long values = (long) states.size() * (shown == null ? slots.length : shown.length);
        return values <= VALUES_MAX
                || values <= 4 * Arrays.stream(slots).mapToLong(cells::count).sum();
    }

    /**
     * With a field for each call; there must be a result.
     *
     * @param shown the buckets that have a row, in the order of the answer; null for those with a
     *     result
     */
    public StoredRun byRow(SeriesKey series, StoredColumns columns, long[] shown) {
        int width = states.size();
        long[] times = shown == null ? times() : shown;
        long[] bits = new long[times.length * width];
        boolean[] present = new boolean[bits.length];
        BitSet calls = cells.areAllDense() ? null : cells.calls(slots);
        for (int call = 0; call < width; call++) {
            if (calls != null && !calls.get(call)) {
                continue;
            }
            PortablePartial state = states.portable(call);
            boolean any = false;
            for (int i = 0, row = 0; i < slots.length; i++, row++) {
                while (shown != null && shown[row] != buckets.start(slots[i])) {
                    row++;
                }
                int cell = cells.find(slots[i], call);
                if (cell != Cells.NONE && state.any(cell)) {
                    bits[row * width + call] = state.bits(cell);
                    present[row * width + call] = true;
                    any = true;
                }
            }
            if (any && shown != null && what.calls().get(call).counts()) {
                for (int at = call; at < present.length; at += width) {
                    present[at] = true; // nothing was counted there: 0
                }
            }
        }
        return new StoredRun(0, series, columns, times, bits, present, null);
    }

    /** The same with a column for each call, and a row for each bucket that has a result. */
    SeriesColumns byColumn(SeriesKey series) {
        Column[] columns = new Column[states.size()];
        for (int call = 0; call < columns.length; call++) {
            PortablePartial state = states.portable(call);
            long[] bits = new long[slots.length];
            boolean[] present = new boolean[slots.length];
            for (int row = 0; row < slots.length; row++) {
                int cell = cells.find(slots[row], call);
                present[row] = cell != Cells.NONE && state.any(cell);
                bits[row] = present[row] ? state.bits(cell) : 0;
            }
            columns[call] = new Column(what.calls().get(call).resultType(), bits, present, null);
        }
        return new SeriesColumns(series, times(), columns);
    }

    private long[] times() {
        boolean ownTime = what.showsPointTime() && what.calls().get(0).selects();
        long[] times = new long[slots.length];
        for (int i = 0; i < slots.length; i++) {
            times[i] =
                    ownTime
                            ? states.portable(0).time(cells.find(slots[i], 0))
                            : buckets.shownStart(slots[i]);
        }
        return times;
    }
}
