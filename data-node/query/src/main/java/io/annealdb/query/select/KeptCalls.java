package io.annealdb.query.select;

import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CallSpec.Aggregate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The aggregates of a statement for which rows are read and a state is kept. */
final class KeptCalls {
    private KeptCalls() {}

    /**
     * Beside other calls, one of a tag or of a name that no source has is left out: it has no
     * result. All percentiles of a field are selected from the values that its median keeps.
     */
    static List<Aggregate> of(BoundSelect bound) {
        if (bound.aggregates().size() < 2 || !bound.columns().isEmpty()) {
            return bound.aggregates();
        }
        Set<Aggregate> kept = new LinkedHashSet<>();
        for (Aggregate call : bound.aggregates()) {
            if (call.argument().field()) {
                kept.add(call.function().equals("percentile") ? call.asMedian() : call);
            }
        }
        return kept.isEmpty() ? bound.aggregates() : List.copyOf(kept);
    }
}
