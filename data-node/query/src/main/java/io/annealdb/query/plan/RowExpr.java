package io.annealdb.query.plan;

import io.annealdb.points.Each;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.query.QueryException;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A column of the answer, computed from what a row holds: null wherever one part is null, but
 * beside a boolean.
 */
public sealed interface RowExpr {
    Object of(Object[] row);

    /** The same of many rows, where all columns and literals are floats or integers. */
    Column of(Column[] columns, int rows);

    /** A field, tag or call as it stands in the row. */
    record Place(int at) implements RowExpr {
        @Override
        public Object of(Object[] row) {
            return row[at];
        }

        @Override
        public Column of(Column[] columns, int rows) {
            return columns[at];
        }
    }

    record Binary(Operator operator, RowExpr left, RowExpr right) implements RowExpr {
        @Override
        public Object of(Object[] row) {
            return Arithmetic.of(operator, left.of(row), right.of(row));
        }

        @Override
        public Column of(Column[] columns, int rows) {
            return ColumnArithmetic.of(
                    operator, left.of(columns, rows), right.of(columns, rows), rows, true);
        }
    }

    record Call(MathFunction function, List<RowExpr> arguments) implements RowExpr {
        @Override
        public Object of(Object[] row) {
            List<Object> values = new ArrayList<>(arguments.size());
            arguments.forEach(each -> values.add(each.of(row)));
            return function.of(values);
        }

        @Override
        public Column of(Column[] columns, int rows) {
            return ColumnArithmetic.of(
                    function, Each.map(arguments, each -> each.of(columns, rows)), rows);
        }
    }

    record Literal(Object value) implements RowExpr {
        @Override
        public Object of(Object[] row) {
            return value;
        }

        @Override
        public Column of(Column[] columns, int rows) {
            return ColumnArithmetic.repeated(value, rows);
        }
    }

    /**
     * @param places where in a row each field, tag and call stands
     */
    static RowExpr compile(Expr expr, Map<Expr, Integer> places) {
        Integer place = places.get(expr);
        if (place != null) {
            return new Place(place);
        }
        if (expr instanceof Expr.Paren paren) {
            return compile(paren.inner(), places);
        }
        if (expr instanceof Expr.Binary binary) {
            RowExpr left = compile(binary.left(), places);
            RowExpr right = compile(binary.right(), places);
            return new Binary(binary.operator(), left, right);
        }
        if (expr instanceof Expr.Call call && MathFunction.named(call.name()).isPresent()) {
            MathFunction function = MathFunction.named(call.name()).get();
            return new Call(function, Each.map(call.arguments(), each -> compile(each, places)));
        }
        return new Literal(amongRows(expr));
    }

    /** The value of a literal beside those of rows: a duration has none there, as in InfluxDB. */
    public static Object amongRows(Expr literal) {
        return literal instanceof Expr.DurationLiteral ? null : constant(literal);
    }

    /** The value of a literal. */
    static Object constant(Expr expr) {
        if (expr instanceof Expr.IntegerLiteral literal) {
            return literal.value();
        }
        if (expr instanceof Expr.UnsignedLiteral literal) {
            return unsigned(literal.bits());
        }
        if (expr instanceof Expr.NumberLiteral literal) {
            return literal.value();
        }
        if (expr instanceof Expr.StringLiteral literal) {
            return literal.value();
        }
        if (expr instanceof Expr.BooleanLiteral literal) {
            return literal.value();
        }
        if (expr instanceof Expr.DurationLiteral literal) {
            return literal.ns();
        }
        throw new QueryException("invalid expression: " + expr);
    }

    private static double unsigned(long bits) {
        return new java.math.BigInteger(Long.toUnsignedString(bits)).doubleValue();
    }
}
