package io.annealdb.query.exec;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import io.annealdb.query.exec.HeldGroups.Stretch;
import io.annealdb.query.partial.QuantilePartial;
import io.annealdb.query.partial.Quantiles;
import io.annealdb.query.plan.CallSpec.Aggregate;
import java.util.Iterator;
import java.util.List;

/** What the merged totals of a {@link QuantilePass} say about the next, before they are read. */
public final class QuantileTotals {
    private interface Visitor {
        /** Returns whether to go on. */
        boolean visit(
                GroupKey group,
                QuantileRanges.Cell cell,
                QuantilePartial state,
                int slot,
                List<Aggregate> wanted);
    }

    private final GroupTotals totals;
    private final ListMultimap<Integer, Aggregate> byState;

    /**
     * @param quantiles the medians and percentiles that the answer shows
     */
    public QuantileTotals(GroupTotals totals, List<Aggregate> quantiles) {
        this.totals = totals;
        this.byState = Multimaps.index(quantiles, totals::indexOf);
    }

    /** For a second pass. */
    public QuantileRanges ranges() {
        QuantileRanges ranges = new QuantileRanges();
        forEachCell(
                (group, cell, state, slot, wanted) -> {
                    state.rangesOf(slot, Quantiles.of(wanted))
                            .ifPresent(some -> ranges.put(group, cell, some));
                    return !ranges.isFull();
                });
        return ranges;
    }

    /** Whether each bucket has its results. */
    public boolean areExact() {
        return forEachCell((group, cell, state, slot, wanted) -> state.isExact(slot, wanted));
    }

    private boolean forEachCell(Visitor visitor) {
        for (Iterator<HeldGroups> parts = totals.preview(); parts.hasNext(); ) {
            HeldGroups groups = parts.next();
            for (int group = 0; group < groups.size(); group++) {
                GroupKey key = groups.numbers().key(group);
                for (Stretch stretch : groups.stretches(group)) {
                    if (!forEachCell(key, stretch, visitor)) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    private boolean forEachCell(GroupKey group, Stretch stretch, Visitor visitor) {
        GroupStates states = stretch.states();
        for (int slot : states.slots(stretch.group())) {
            for (int call : byState.keySet()) {
                int cell = states.cells().find(slot, call);
                if (cell != Cells.NONE
                        && states.calls().get(call) instanceof QuantilePartial state
                        && !visitor.visit(
                                group,
                                new QuantileRanges.Cell(states.start(slot), call),
                                state,
                                cell,
                                byState.get(call))) {
                    return false;
                }
            }
        }
        return true;
    }
}
