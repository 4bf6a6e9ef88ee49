package io.annealdb.query.exec;

import io.annealdb.points.SeriesColumns;
import io.annealdb.query.partial.QuantilePartial;
import io.annealdb.query.partial.Quantiles;

/**
 * Where each group is one series, keeps only the quantiles of its buckets once it has ended. That
 * another shard has a series of the same group shows when they are merged.
 */
final class QuantilePicking implements QuantileThinning {
    private final Quantiles picked;
    private final int[] calls;
    private GroupStates states; // null before the first run

    /** Groups are numbered as they come; those from this one on have all their values. */
    private int next;

    QuantilePicking(Quantiles picked, int[] calls) {
        this.picked = picked;
        this.calls = calls;
    }

    @Override
    public void added(HeldGroups groups, int group, SeriesColumns run) {
        if (states != groups.shared()) {
            next = states == null ? 0 : group + 1; // a part of it may have gone to disk
            states = groups.shared();
        }
        for (; next < group; next++) {
            pick(states.slots(next));
        }
    }

    private void pick(int[] slots) {
        for (int call : calls) {
            if (states.calls().changing(call) instanceof QuantilePartial state) {
                for (int slot : slots) {
                    int cell = states.cells().find(slot, call);
                    if (cell != Cells.NONE) {
                        state.pick(cell, picked);
                    }
                }
            }
        }
    }
}
