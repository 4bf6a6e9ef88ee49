package io.annealdb.query.exec;

import io.annealdb.points.SeriesColumns;
import io.annealdb.query.partial.KeyRanges;
import io.annealdb.query.partial.QuantilePartial;
import java.util.BitSet;
import java.util.Map;

/** Gives each bucket its {@link QuantileRanges} before its first rows. */
final class QuantileNarrowing implements QuantileThinning {
    private final QuantileRanges ranges;
    private final int[] calls;
    private final BitSet done = new BitSet(); // by slot

    QuantileNarrowing(QuantileRanges ranges, int[] calls) {
        this.ranges = ranges;
        this.calls = calls;
    }

    @Override
    public void cut(HeldGroups groups, int group, SeriesColumns run) {
        RunCutter cutter = groups.cutter();
        Map<QuantileRanges.Cell, KeyRanges> ofGroup = null;
        for (int span = 0; span < cutter.spans(); span++) {
            int slot = cutter.slots()[span];
            if (!done.get(slot)) {
                done.set(slot);
                ofGroup = ofGroup == null ? ranges.of(groups.numbers().key(group)) : ofGroup;
                narrow(groups.shared(), slot, ofGroup);
            }
        }
    }

    @Override
    public void spilled() {
        done.clear();
    }

    private void narrow(GroupStates states, int slot, Map<QuantileRanges.Cell, KeyRanges> ofGroup) {
        for (int call : calls) {
            KeyRanges some = ofGroup.get(new QuantileRanges.Cell(states.start(slot), call));
            int cell = some == null ? Cells.NONE : states.cells().find(slot, call);
            if (cell != Cells.NONE && states.grown(call) instanceof QuantilePartial state) {
                state.narrow(cell, some);
            }
        }
    }
}
