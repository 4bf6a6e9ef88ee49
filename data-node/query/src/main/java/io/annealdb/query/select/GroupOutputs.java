package io.annealdb.query.select;

import com.google.common.base.Suppliers;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.OutputSubsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Cuts the aggregates of a SELECT … INTO down to the fields that a group has. A null is no field of
 * a point, and a call on {@code *} may stand for thousands, of which a series has a few. For one
 * thread.
 */
final class GroupOutputs {
    /** Subsets are kept until they have so many times the outputs of the statement. */
    private static final int KEPT_SHARE = 4;

    /**
     * @param header the names of its columns, time first
     */
    record Subset(BoundSelect bound, Optional<NumericSelect> numeric, List<String> header) {}

    private final Supplier<OutputSubsets> subsets;
    private final Map<List<Integer>, Subset> kept = new HashMap<>();
    private final int keptMax;
    private int keptOutputs;

    private GroupOutputs(SelectPlan.Part whole) {
        this.subsets = Suppliers.memoize(() -> new OutputSubsets(whole.bound(), whole.schema()));
        this.keptMax = KEPT_SHARE * whole.bound().outputs().size();
    }

    /** Null where each group needs all outputs. */
    static GroupOutputs of(SelectPlan.Part whole) {
        BoundSelect bound = whole.bound();
        boolean possible =
                bound.select().into()
                        && !bound.dimensions().isEmpty()
                        && bound.columns().isEmpty()
                        && !(bound.select().fill() instanceof Fill.Number)
                        && !whole.schema().tagsHaveRows();
        return possible ? new GroupOutputs(whole) : null;
    }

    /** Null unless the group has few of the fields. */
    Subset of(GroupKey group, GroupTotals totals) {
        Optional<List<String>> fields = totals.fewFields(group);
        if (fields.isEmpty()) {
            return null;
        }
        List<Integer> outputs = subsets.get().ofFields(fields.get());
        Subset subset = kept.get(outputs);
        if (subset == null) {
            BoundSelect bound = subsets.get().bind(subsets.get().completed(outputs));
            subset = new Subset(bound, NumericSelect.of(bound), bound.header());
            keep(outputs, subset);
        }
        return subset;
    }

    private void keep(List<Integer> outputs, Subset subset) {
        if (keptOutputs > keptMax) {
            kept.clear();
            keptOutputs = 0;
        }
        kept.put(outputs, subset);
        keptOutputs += subset.bound.outputs().size();
    }
}
