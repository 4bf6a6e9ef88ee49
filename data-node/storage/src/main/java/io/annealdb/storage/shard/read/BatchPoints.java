package io.annealdb.storage.shard.read;

import io.annealdb.points.Rows;

/** Finds the rows of a batch by their series and time. */
final class BatchPoints {
    private static final long MIX = 0x9E3779B97F4A7C15L;

    private final Rows rows;

    /** Open addressing, at most half full; a row's number plus one, or 0. */
    private final int[] slots;

    private final int shift;

    BatchPoints(Rows rows) {
        this.rows = rows;
        slots = new int[Integer.highestOneBit(rows.size()) * 4];
        shift = Long.SIZE - Integer.numberOfTrailingZeros(slots.length);
        for (int row = 0; row < rows.size(); row++) {
            int slot = home(rows.seriesIndex(row), rows.time(row));
            while (slots[slot] != 0) {
                slot = next(slot);
            }
            slots[slot] = row + 1;
        }
    }

    /** Whether a series, by its number in the batch, has a row of that time. */
    boolean has(int series, long time) {
        return slots[find(home(series, time), series, time)] != 0;
    }

    /** Whether it has a value of a field at that time, of whatever type. */
    boolean has(int series, long time, String field) {
        for (int slot = find(home(series, time), series, time);
                slots[slot] != 0;
                slot = find(next(slot), series, time)) {
            if (rows.shape(slots[slot] - 1).hasField(field)) {
                return true;
            }
        }
        return false;
    }

    /** The first slot from one on that has such a row, or is free. */
    private int find(int from, int series, long time) {
        int slot = from;
        while (slots[slot] != 0
                && (rows.time(slots[slot] - 1) != time
                        || rows.seriesIndex(slots[slot] - 1) != series)) {
            slot = next(slot);
        }
        return slot;
    }

    private int home(int series, long time) {
        long mixed = time * MIX;
        return (int) (((mixed ^ mixed >>> Integer.SIZE) + series) * MIX >>> shift);
    }

    private int next(int slot) {
        return slot + 1 & slots.length - 1;
    }
}
