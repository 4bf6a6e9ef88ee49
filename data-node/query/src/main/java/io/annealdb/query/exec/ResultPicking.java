package io.annealdb.query.exec;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.partial.DistinctValuesPartial;
import io.annealdb.query.partial.PartialAggregate;
import io.annealdb.query.partial.QuantilePartial;

/**
 * Where each group is one series, keeps only the results of its buckets once it has ended. That
 * another shard has a series of the same group shows when they are merged.
 */
final class ResultPicking implements QuantileThinning {
    private static final int NONE = -1;

    private final QuantilePass pass;
    private final int[] calls;
    private final long seriesBytesMax;
    private SeriesKey series; // whose rows came last
    private int group = NONE; // of these, while all are in memory
    private boolean interrupted; // whether some are on disk
    private long bytesBefore;

    /**
     * @param calls those that keep values
     * @param seriesBytesMax a series with more values may go to disk, and is not picked from then
     */
    ResultPicking(QuantilePass pass, int[] calls, long seriesBytesMax) {
        this.pass = pass;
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
            PartialAggregate state = states.calls().changing(call);
            if (state instanceof DistinctValuesPartial values && pass.picksDistinct()) {
                values.pick();
            } else if (state instanceof QuantilePartial keys && pass.picked().size() > 0) {
                for (int slot : slots) {
                    int cell = states.cells().find(slot, call);
                    if (cell != Cells.NONE) {
                        keys.pick(cell, pass.picked());
                    }
                }
            }
        }
    }
}
