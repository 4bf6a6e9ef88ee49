package io.annealdb.query.plan;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.query.ast.DataType;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Exprs;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.ast.Operator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The columns of a subquery in terms of what is stored, written as operands of a condition: each
 * name has a cast. A formula has a value where its column has none in two cases: for a number that
 * is not finite, and for a tag that is missing or stands beside no field.
 */
public final class Formulas {

    private Formulas() {}

    /**
     * By name, of the columns that show a field or a tag, or compute a number. None unless each row
     * of the subquery follows from one stored row alone.
     *
     * @param schema with which it was bound
     */
    public static Map<String, Expr> of(BoundSelect subquery, Schema schema) {
        if (!isRowByRow(subquery.select()) || schema.tagsHaveRows()) {
            return Map.of();
        }
        return byName(subquery, expressions(subquery, schema));
    }

    /**
     * The same in terms of the results of its calls, each under its {@link #nameOfCall}. None
     * unless it shows nothing but those results, all of them, and no bucket that is filled.
     */
    public static Map<String, Expr> ofCalls(BoundSelect subquery, Schema schema) {
        if (!showsResultsAlone(subquery) || schema.tagsHaveRows()) {
            return Map.of();
        }
        List<Expr> expressions = expressions(subquery, schema);
        Map<Expr, Integer> places = new HashMap<>();
        expressions.forEach(expr -> BoundSelect.gather(expr, places, new HashMap<>()));
        Map<Expr, Expr> results = new HashMap<>();
        places.forEach((call, place) -> {
            DataType type = InfluxTypes.of(subquery.calls().get(place).resultType());
            results.put(call, new Expr.VarRef(nameOfCall(place), type));
        });
        List<Expr> formulas =
                Each.map(
                        expressions,
                        expr -> Exprs.rewrite(expr, term -> results.getOrDefault(term, term)));
        return Iterables.any(formulas, Formulas::hasCallLeft)
                ? Map.of()
                : byName(subquery, formulas);
    }

    /** So where a call is shown, and is also the argument of another. */
    private static boolean hasCallLeft(Expr formula) {
        return Iterables.any(
                Exprs.terms(formula),
                term ->
                        term instanceof Expr.Call call
                                && MathFunction.named(call.name()).isEmpty());
    }

    public static String nameOfCall(int place) {
        return "call " + place;
    }

    private static boolean showsResultsAlone(BoundSelect subquery) {
        CompiledSelect select = subquery.select();
        boolean fillsNothing =
                select.fill() instanceof Fill.None
                        || select.fill() instanceof Fill.Null && select.interval() == 0;
        return !subquery.calls().isEmpty()
                && Iterables.all(subquery.calls(), call -> call.column().field())
                && subquery.columns().isEmpty()
                && fillsNothing
                && showsAllRows(select);
    }

    private static List<Expr> expressions(BoundSelect subquery, Schema schema) {
        return Each.map(
                BoundSelect.typedFields(new FieldExpansion(subquery.select(), schema), schema),
                field -> SeriesFilter.unwrapped(field.expression()));
    }

    private static Map<String, Expr> byName(BoundSelect subquery, List<Expr> expressions) {
        Map<String, Expr> formulas = new HashMap<>();
        for (int i = 0; i < expressions.size(); i++) {
            formulas.putIfAbsent(subquery.namesAround().get(i), expressions.get(i));
        }
        formulas.values().removeIf(expr -> !isSupported(expr));
        formulas.replaceAll((name, expr) -> Exprs.rewrite(expr, Formulas::withFloatDivision));
        return formulas;
    }

    private static boolean isRowByRow(CompiledSelect select) {
        return !select.aggregates() && select.fill() instanceof Fill.Null && showsAllRows(select);
    }

    private static boolean showsAllRows(CompiledSelect select) {
        return select.limit() == 0 && select.rowOffset() == 0 && !select.slicesSeries();
    }

    private static boolean isSupported(Expr expr) {
        return expr instanceof Expr.VarRef ref ? ref.cast() != null : isNumeric(expr);
    }

    /** Whether it is arithmetic of floats and integers alone: null if any of its fields is. */
    static boolean isNumeric(Expr expr) {
        return Iterables.all(
                Exprs.terms(expr),
                term ->
                        term instanceof Expr.Paren
                                || term instanceof Expr.IntegerLiteral
                                || term instanceof Expr.NumberLiteral
                                || term instanceof Expr.Call
                                || term instanceof Expr.Binary binary
                                        && binary.operator().arithmetic()
                                || term instanceof Expr.VarRef ref
                                        && (ref.cast() == DataType.FLOAT
                                                || ref.cast() == DataType.INTEGER));
    }

    public static boolean isTag(Expr formula) {
        return formula instanceof Expr.VarRef ref && ref.cast() == DataType.TAG;
    }

    /** A condition divides integers into an integer, SELECT into a float. */
    private static Expr withFloatDivision(Expr term) {
        if (term instanceof Expr.Binary binary && binary.operator() == Operator.DIV) {
            Expr asFloat = new Expr.Binary(Operator.MUL, binary.left(), new Expr.NumberLiteral(1));
            return new Expr.Binary(Operator.DIV, asFloat, binary.right());
        }
        return term;
    }
}
