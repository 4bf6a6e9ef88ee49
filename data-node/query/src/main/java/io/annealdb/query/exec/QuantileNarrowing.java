package io.annealdb.query.exec;

import io.annealdb.points.SeriesColumns;
import io.annealdb.query.partial.KeyRanges;
import io.annealdb.query.partial.QuantilePartial;
import java.util.BitSet;
import java.util.Map;

/** Gives each bucket its {@link QuantileRanges}, once it has had its first rows. */
final class QuantileNarrowing implements QuantileThinning {
    private final QuantileRanges ranges;
    private final int[] calls;
    private final BitSet done = new BitSet(); // by slot
    private GroupStates states; // that these slots are of

    QuantileNarrowing(QuantileRanges ranges, int[] calls) {
        this.ranges = ranges;
        this.calls = calls;
    }

    @Override
    public void added(HeldGroups groups, int group, SeriesColumns run) {
        if (states != groups.shared()) {
            states = groups.shared();
            done.clear();
        }
        RunCutter cutter = groups.cutter();
        Map<QuantileRanges.Cell, KeyRanges> ofGroup = null;
        for (int span = 0; span < cutter.spans(); span++) {
            int slot = cutter.slots()[span];
            if (!done.get(slot)) {
                done.set(slot);
                ofGroup = ofGroup == null ? ranges.of(groups.numbers().key(group)) : ofGroup;
                narrow(slot, ofGroup);
            }
        }
    }

    private void narrow(int slot, Map<QuantileRanges.Cell, KeyRanges> ofGroup) {
        for (int call : calls) {
            KeyRanges some = ofGroup.get(new QuantileRanges.Cell(states.start(slot), call));
            int cell = some == null ? Cells.NONE : states.cells().find(slot, call);
            if (cell != Cells.NONE && states.grown(call) instanceof QuantilePartial state) {
                state.narrow(cell, some);
            }
        }
    }
}
