package io.annealdb.query.exec;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.partial.QuantilePartial;
import io.annealdb.query.partial.Quantiles;

/**
 * Where each group is one series, keeps only the quantiles of its buckets once it has ended. That
 * another shard has a series of the same group shows when they are merged.
 */
final class QuantilePicking implements QuantileThinning {
    private static final int NONE = -1;

    private final Quantiles picked;
    private final int[] calls;
    private final long seriesBytesMax;
    private SeriesKey series; // whose rows came last
    private int group = NONE; // of these, while all are in memory
    private boolean interrupted; // whether some are on disk
    private long bytesBefore;

    /**
     * @param seriesBytesMax a series with more values may go to disk, and is not picked from then
     */
    QuantilePicking(Quantiles picked, int[] calls, long seriesBytesMax) {
        this.picked = picked;
        this.calls = calls;
        this.seriesBytesMax = seriesBytesMax;
    }

    @Override
    public boolean before(HeldGroups groups, SeriesColumns run) {
        if (run.series().equals(series)) {
            return false;
        }
        if (group != NONE) {
            pick(groups.shared());
        }
        series = run.series();
        group = NONE;
        interrupted = false;
        return true;
    }

    @Override
    public void cut(HeldGroups groups, int number, SeriesColumns run) {
        if (group == NONE && !interrupted) {
            group = number;
            bytesBefore = groups.heapBytes();
        }
    }

    @Override
    public void spilled() {
        interrupted |= group != NONE;
        group = NONE;
    }

    @Override
    public boolean delaysSpill(HeldGroups groups) {
        return group != NONE && groups.heapBytes() - bytesBefore <= seriesBytesMax;
    }

    private void pick(GroupStates states) {
        int[] slots = states.slots(group);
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
