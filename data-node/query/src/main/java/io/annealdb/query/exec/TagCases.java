package io.annealdb.query.exec;

import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * {@code (host = 'a' AND v > 80) OR (host = 'b' AND v > 90) OR ...}, or {@code (host != 'a' OR v >
 * 80) AND ...}, by the value of the tag: programs write a threshold for each of thousands of hosts
 * so. Only the operands that name a series' value can decide about its rows.
 */
final class TagCases implements Clause {
    private final Expr.VarRef name;
    private final Map<String, Clause> byValue = new LinkedHashMap<>();
    private final Clause otherwise;
    private final Clause all;

    private TagCases(Expr.VarRef name, Operator joint, Map<String, List<Expr>> operands) {
        this.name = name;
        operands.forEach((value, some) -> byValue.put(value, Clause.of(joint, some)));
        this.otherwise = new Chain(joint, List.of());
        this.all = new Chain(joint, List.copyOf(byValue.values()));
    }

    /**
     * Takes the operands of a chain that are cases, each by its name with the most values.
     *
     * @param others takes the remaining ones, in their order
     */
    static List<Clause> among(Operator joint, List<Expr> operands, List<Expr> others) {
        List<Map<Expr.VarRef, String>> guards = Each.map(operands, each -> guards(each, joint));
        Map<Expr.VarRef, Set<String>> values = new HashMap<>();
        for (Map<Expr.VarRef, String> ofOperand : guards) {
            ofOperand.forEach(
                    (name, value) -> values.computeIfAbsent(name, _ -> new HashSet<>()).add(value));
        }
        Map<Expr.VarRef, Map<String, List<Expr>>> cases = new LinkedHashMap<>();
        for (int at = 0; at < operands.size(); at++) {
            Expr.VarRef best = null;
            int most = 1; // one value divides nothing
            for (Expr.VarRef name : guards.get(at).keySet()) {
                if (values.get(name).size() > most) {
                    best = name;
                    most = values.get(name).size();
                }
            }
            if (best == null) {
                others.add(operands.get(at));
            } else {
                cases.computeIfAbsent(best, _ -> new LinkedHashMap<>())
                        .computeIfAbsent(guards.get(at).get(best), _ -> new ArrayList<>())
                        .add(operands.get(at));
            }
        }
        return Each.map(
                cases.entrySet(), each -> new TagCases(each.getKey(), joint, each.getValue()));
    }

    /** The text that each name must have for an operand to matter. */
    private static Map<Expr.VarRef, String> guards(Expr operand, Operator joint) {
        Operator inner = joint == Operator.OR ? Operator.AND : Operator.OR;
        if (!(operand instanceof Expr.Binary chain) || chain.operator() != inner) {
            return Map.of();
        }
        Map<Expr.VarRef, String> guards = new LinkedHashMap<>();
        for (Expr part : Clause.operands(chain)) {
            ValueList.Key.of(part, joint)
                    .filter(key -> key.type() == FieldType.STRING)
                    .ifPresent(key -> guards.putIfAbsent(key.name(), ValueList.textOf(part)));
        }
        return guards;
    }

    Expr.VarRef name() {
        return name;
    }

    /** What is left to test where the name is a tag. */
    Clause of(SeriesKey series) {
        return byValue.getOrDefault(RowCondition.tag(series, name), otherwise);
    }

    /** What is to test where the name is a field. */
    Clause all() {
        return all;
    }
}
