package io.annealdb.query.exec;

import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.plan.SeriesFilter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A condition in the form in which it is evaluated: a chain of AND or OR is one list, its
 * comparisons of one name with constants are one {@link ValueList}, and its operands for single
 * values of a tag are {@link TagCases}.
 */
sealed interface Clause permits Clause.Chain, Clause.Term, ValueList, TagCases {
    /**
     * @param joint AND or OR
     * @param parts if there are none, AND holds and OR does not
     */
    record Chain(Operator joint, List<Clause> parts) implements Clause {}

    /**
     * @param expr without brackets around it, and neither AND nor OR
     */
    record Term(Expr expr) implements Clause {}

    static Clause of(Expr condition) {
        Expr expr = SeriesFilter.unwrapped(condition);
        return expr instanceof Expr.Binary binary && binary.operator().logical()
                ? of(binary.operator(), operands(binary))
                : new Term(expr);
    }

    /**
     * @param operands without brackets around them
     */
    static Clause of(Operator joint, List<Expr> operands) {
        List<Expr> others = new ArrayList<>();
        List<Clause> cases = TagCases.among(joint, operands, others);
        List<Clause> parts = withLists(joint, others);
        parts.addAll(cases);
        return parts.size() == 1 ? parts.getFirst() : new Chain(joint, List.copyOf(parts));
    }

    /** Of a chain of one operator, without their brackets. */
    static List<Expr> operands(Expr.Binary chain) {
        List<Expr> operands = new ArrayList<>();
        addOperands(chain, chain.operator(), operands);
        return operands;
    }

    private static List<Clause> withLists(Operator joint, List<Expr> operands) {
        Map<ValueList.Key, List<Expr>> lists = new HashMap<>();
        for (Expr operand : operands) {
            ValueList.Key.of(operand, joint)
                    .ifPresent(
                            key -> lists.computeIfAbsent(key, k -> new ArrayList<>()).add(operand));
        }
        // A list stands where its first comparison does: the writer may have put cheap ones first.
        List<Clause> parts = new ArrayList<>();
        for (Expr operand : operands) {
            ValueList.Key key = ValueList.Key.of(operand, joint).orElse(null);
            List<Expr> alike = key == null ? List.of(operand) : lists.remove(key);
            if (alike != null) {
                parts.add(alike.size() == 1 ? of(operand) : new ValueList(key, alike));
            }
        }
        return parts;
    }

    private static void addOperands(Expr chain, Operator joint, List<Expr> operands) {
        Expr expr = SeriesFilter.unwrapped(chain);
        if (expr instanceof Expr.Binary both && both.operator() == joint) {
            addOperands(both.left(), joint, operands);
            addOperands(both.right(), joint, operands);
        } else {
            operands.add(expr);
        }
    }
}
