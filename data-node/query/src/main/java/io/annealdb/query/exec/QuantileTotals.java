package io.annealdb.query.exec;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.primitives.Ints;
import io.annealdb.query.exec.HeldGroups.Stretch;
import io.annealdb.query.partial.QuantileCalls;
import io.annealdb.query.partial.QuantilePartial;
import io.annealdb.query.partial.Quantiles;
import io.annealdb.query.plan.CallSpec.Aggregate;
import java.util.Arrays;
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
                QuantileCalls wanted);
    }

    private final GroupTotals totals;
    private final int[] calls; // the places of the states that quantiles are asked of
    private final QuantileCalls[] wanted; // beside these

    /**
     * @param quantiles the medians and percentiles that the answer shows
     */
    public QuantileTotals(GroupTotals totals, List<Aggregate> quantiles) {
        this.totals = totals;
        ListMultimap<Integer, Aggregate> byState = Multimaps.index(quantiles, totals::indexOf);
        this.calls = Ints.toArray(byState.keySet());
        this.wanted = new QuantileCalls[calls.length];
        Arrays.setAll(wanted, at -> new QuantileCalls(byState.get(calls[at])));
    }

    /** For a second pass. */
    public QuantileRanges ranges() {
        QuantileRanges ranges = new QuantileRanges();
        forEachCell((group, cell, state, slot, some) -> {
            state.rangesOf(slot, Quantiles.of(some.calls()))
                    .ifPresent(found -> ranges.put(group, cell, found));
            return !ranges.isFull();
        });
        return ranges;
    }

    /** Whether each bucket has its results. */
    public boolean areExact() {
        return forEachCell((group, cell, state, slot, some) -> state.isExact(slot, some));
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
        if (states.calls().hasLostResults()) {
            return false;
        }
        if (calls.length == 0) {
            return true;
        }
        for (int slot : states.slots(stretch.group())) {
            for (int at = 0; at < calls.length; at++) {
                int call = calls[at];
                int cell = states.cells().find(slot, call);
                if (cell != Cells.NONE
                        && states.calls().get(call) instanceof QuantilePartial state
                        && !visitor.visit(
                                group,
                                new QuantileRanges.Cell(states.start(slot), call),
                                state,
                                cell,
                                wanted[at])) {
                    return false;
                }
            }
        }
        return true;
    }
}
