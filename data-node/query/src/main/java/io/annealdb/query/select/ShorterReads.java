package io.annealdb.query.select;

import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.rows.MeasurementRead;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Copies the reads of one statement, and its subqueries, for a part of its time. Names and types
 * stay as they were planned.
 */
final class ShorterReads {
    private final Map<SubquerySource, SubquerySource> copies = new LinkedHashMap<>();

    /**
     * Without those that have no time left.
     *
     * @param reads of one part of the plan
     * @param select the statement of that part, over less time
     */
    List<MeasurementRead> of(List<MeasurementRead> reads, CompiledSelect select) {
        if (select.minTime() > select.maxTime()) {
            return List.of();
        }
        List<MeasurementRead> shorter = new ArrayList<>();
        for (MeasurementRead read : MeasurementRead.under(reads, select)) {
            if (!read.ofSubquery()) {
                shorter.add(read);
                continue;
            }
            SubquerySource copy =
                    copies.computeIfAbsent(
                            SubquerySource.of(read),
                            source -> source.with(within(source.plan(), select)));
            if (copy.has(read.measurement())) {
                shorter.add(read.from(List.of(copy)));
            }
        }
        return shorter;
    }

    private static SelectPlan within(SelectPlan subquery, CompiledSelect around) {
        ShorterReads inner = new ShorterReads();
        List<SelectPlan.Part> parts = new ArrayList<>();
        for (SelectPlan.Part part : subquery.parts()) {
            CompiledSelect select = part.bound().select().within(around);
            parts.add(
                    new SelectPlan.Part(
                            part.bound().with(select),
                            part.schema(),
                            inner.of(part.reads(), select)));
        }
        return new SelectPlan(
                parts, List.copyOf(inner.copies.values()), subquery.shards(), subquery.target());
    }
}
