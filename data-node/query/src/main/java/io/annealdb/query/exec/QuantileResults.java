package io.annealdb.query.exec;

import io.annealdb.query.partial.QuantileCalls;
import io.annealdb.query.partial.QuantilePartial;
import io.annealdb.query.plan.CallSpec.Aggregate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The medians and percentiles of a field in one group. A bucket's values are searched once for all
 * of them, when the first is asked for; the results of the others wait here. For one thread.
 */
final class QuantileResults {
    private final int group;
    private final Buckets buckets;
    private final Cells cells;
    private final Set<Aggregate> computed = new HashSet<>();
    private final Map<Aggregate, CallRun> waiting = new HashMap<>();

    QuantileResults(int group, Buckets buckets, Cells cells) {
        this.group = group;
        this.buckets = buckets;
        this.cells = cells;
    }

    int group() {
        return group;
    }

    /**
     * As {@link GroupResults#points}.
     *
     * @param call the place of the state
     * @param together all that will be asked of it, that one too
     */
    CallRun points(QuantilePartial state, int call, Aggregate spec, List<Aggregate> together) {
        if (!waiting.containsKey(spec)) {
            compute(state, call, computed.contains(spec) ? List.of(spec) : together);
        }
        return waiting.remove(spec);
    }

    private void compute(QuantilePartial state, int call, List<Aggregate> specs) {
        int[] slots = buckets.inOrder(group);
        int cellsMax = cells.areAllDense() ? slots.length : cells.needed(call);
        CallRun[] runs = new CallRun[specs.size()];
        for (int at = 0; at < runs.length; at++) {
            runs[at] = new CallRun(specs.get(at).resultType(), Math.min(slots.length, cellsMax));
            waiting.put(specs.get(at), runs[at]);
        }
        computed.addAll(specs);
        QuantileCalls calls = new QuantileCalls(specs);
        for (int slot : slots) {
            int cell = cells.find(slot, call);
            if (cell == Cells.NONE) {
                continue;
            }
            state.compute(cell, calls);
            for (int at = 0; at < runs.length; at++) {
                if (calls.hasResult(at)) {
                    runs[at].add(buckets.shownStart(slot), calls.bits(at));
                }
            }
        }
    }
}
