package io.annealdb.query.select;

import io.annealdb.points.Each;
import io.annealdb.points.ScanCost;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CallInput;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.rows.MeasurementRead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * EXPLAIN: for each expression that is read from shards, what that costs. A subquery's expressions
 * stand before those of the statement around it, which reads no shard for them.
 */
final class PlanText {
    private final List<String> lines = new ArrayList<>();

    private PlanText() {}

    static List<String> of(SelectPlan plan) {
        PlanText text = new PlanText();
        text.add(plan);
        return text.lines.isEmpty() ? List.of("") : text.lines;
    }

    private void add(SelectPlan plan) {
        plan.subqueries().forEach(subquery -> add(subquery.plan()));
        plan.parts().forEach(part -> add(part, plan.shards()));
    }

    private void add(SelectPlan.Part plan, OpenShards shards) {
        List<MeasurementRead> stored =
                plan.reads().stream()
                        .filter(read ->
                                read.sources().stream().allMatch(ShardSource.class::isInstance))
                        .toList();
        if (stored.isEmpty()) {
            return;
        }
        BoundSelect bound = plan.bound();
        String columns =
                bound.columns().stream().map(PlanText::text).collect(Collectors.joining(", "));
        Set<String> expressions = new LinkedHashSet<>();
        bound.calls().forEach(call -> expressions.add(text(base(call))));
        if (expressions.isEmpty()) {
            expressions.add("<nil>");
        }
        Cost cost = Cost.of(stored, bound.select(), shards);
        for (String expression : expressions) {
            if (!lines.isEmpty()) {
                lines.add("");
            }
            lines.add("EXPRESSION: " + expression);
            if (!columns.isEmpty()) {
                lines.add("AUXILIARY FIELDS: " + columns);
            }
            lines.add("NUMBER OF SHARDS: " + cost.shards);
            lines.add("NUMBER OF SERIES: " + cost.scan.series());
            lines.add("CACHED VALUES: " + cost.scan.cachedRows());
            lines.add("NUMBER OF FILES: " + cost.scan.files());
            lines.add("NUMBER OF BLOCKS: " + cost.scan.blocks());
            lines.add("SIZE OF BLOCKS: " + cost.scan.blockBytes());
        }
    }

    /** Of all expressions alike: they are read together. */
    private record Cost(int shards, ScanCost scan) {
        static Cost of(List<MeasurementRead> reads, CompiledSelect select, OpenShards open) {
            Map<ShardSource, ScanCost> byShard = new HashMap<>();
            for (MeasurementRead read : MeasurementRead.together(reads)) {
                open.ask(
                        Each.map(read.sources(), ShardSource.class::cast),
                        new Question.Cost(
                                read.series(),
                                select.minTime(select.lookback()),
                                select.maxTime(select.lookback())),
                        (shard, cost) -> byShard.merge(shard, cost, ScanCost::plus));
            }
            byShard.values().removeIf(cost -> cost.series() == 0);
            return new Cost(
                    byShard.size(),
                    byShard.values().stream().reduce(ScanCost.NONE, ScanCost::plus));
        }
    }

    /** The call at the bottom: what is made of stored values. */
    private static CallSpec base(CallSpec call) {
        return call instanceof CallSpec.Transformation transformation
                        && transformation.input() instanceof CallSpec inner
                ? base(inner)
                : call;
    }

    private static String text(CallInput input) {
        if (input instanceof ColumnRef column) {
            return column.typedName();
        }
        CallSpec call = (CallSpec) input;
        String column = text(call.column());
        return call.function().equals(CallSpec.COUNT_DISTINCT)
                ? "count(distinct(" + column + "))"
                : call.function() + "(" + column + ")";
    }
}
