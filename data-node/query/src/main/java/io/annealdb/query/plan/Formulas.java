package io.annealdb.query.plan;

import com.google.common.collect.Iterables;
import io.annealdb.query.ast.DataType;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Exprs;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.ast.SelectStatement;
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
        List<SelectStatement.Field> fields =
                BoundSelect.typedFields(new FieldExpansion(subquery.select(), schema), schema);
        Map<String, Expr> formulas = new HashMap<>();
        for (int i = 0; i < fields.size(); i++) {
            formulas.putIfAbsent(
                    subquery.namesAround().get(i),
                    SeriesFilter.unwrapped(fields.get(i).expression()));
        }
        formulas.values().removeIf(expr -> !isSupported(expr));
        formulas.replaceAll((name, expr) -> Exprs.rewrite(expr, Formulas::withFloatDivision));
        return formulas;
    }

    private static boolean isRowByRow(CompiledSelect select) {
        return !select.aggregates()
                && select.fill() instanceof Fill.Null
                && select.limit() == 0
                && select.rowOffset() == 0
                && !select.slicesSeries();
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
