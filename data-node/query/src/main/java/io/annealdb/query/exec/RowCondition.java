package io.annealdb.query.exec;

import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.regex.TextPattern;
import io.annealdb.query.ast.DataType;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.partial.Values;
import io.annealdb.query.plan.Arithmetic;
import io.annealdb.query.plan.MathFunction;
import io.annealdb.query.plan.RowExpr;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * A condition on rows, compiled for one series and one run of columns: no row costs an object where
 * a field is compared with a literal.
 */
@FunctionalInterface
interface RowCondition {
    RowCondition ALWAYS = row -> true;
    RowCondition NEVER = row -> false;

    boolean test(int row);

    /**
     * @param place where a reference stands among the columns, -1 if it is a tag
     */
    static RowCondition of(
            Expr expr, SeriesKey series, Column[] columns, ToIntFunction<Expr.VarRef> place) {
        if (expr instanceof Expr.Paren paren) {
            return of(paren.inner(), series, columns, place);
        }
        if (expr instanceof Expr.BooleanLiteral literal) {
            return literal.value() ? ALWAYS : NEVER;
        }
        if (!(expr instanceof Expr.Binary binary)) {
            return row -> false;
        }
        if (binary.operator().logical()) {
            boolean and = binary.operator() == Operator.AND;
            RowCondition neutral = and ? ALWAYS : NEVER;
            RowCondition left = of(binary.left(), series, columns, place);
            RowCondition right = of(binary.right(), series, columns, place);
            if (left == neutral || right == neutral) {
                return left == neutral ? right : left;
            }
            return and
                    ? row -> left.test(row) && right.test(row)
                    : row -> left.test(row) || right.test(row);
        }
        return new Comparisons(series, columns, place).of(binary);
    }

    /** Compiles one comparison. */
    record Comparisons(SeriesKey series, Column[] columns, ToIntFunction<Expr.VarRef> place) {
        RowCondition of(Expr.Binary binary) {
            Expr left = unwrapped(binary.left());
            Expr right = unwrapped(binary.right());
            Operator operator = binary.operator();
            if (!(left instanceof Expr.VarRef) && right instanceof Expr.VarRef) {
                return of(new Expr.Binary(operator.mirrored(), right, left));
            }
            if (left instanceof Expr.VarRef a && right instanceof Expr.VarRef b) {
                if (place.applyAsInt(a) < 0 && place.applyAsInt(b) < 0) {
                    boolean same = !tag(a).isEmpty() && tag(a).equals(tag(b));
                    boolean holds =
                            operator == Operator.EQ ? same : operator == Operator.NEQ && !same;
                    return holds ? ALWAYS : NEVER;
                }
            }
            RowCondition compiled = of(left, operator, right);
            boolean ofTag =
                    left instanceof Expr.VarRef ref
                            && place.applyAsInt(ref) < 0
                            && (right instanceof Expr.StringLiteral || right instanceof Expr.Regex);
            if (ofTag) {
                return compiled.test(0) ? ALWAYS : NEVER; // the same for all rows
            }
            return compiled;
        }

        private RowCondition of(Expr left, Operator operator, Expr right) {
            if (right instanceof Expr.Regex regex) {
                return matches(left, regex.compiled(), operator);
            }
            if (left instanceof Expr.VarRef ref && place.applyAsInt(ref) >= 0) {
                RowCondition plain = plain(columns[place.applyAsInt(ref)], operator, right);
                if (plain != null) {
                    return plain;
                }
            }
            RowValue a = value(left);
            RowValue b = value(right);
            return row -> Arithmetic.compare(operator, a.of(row), b.of(row));
        }

        /** A field against a literal of its own kind; null where it is not that. */
        private static RowCondition plain(Column column, Operator operator, Expr literal) {
            if (column.type() == null) {
                return row -> false;
            }
            long[] bits = column.bits();
            switch (column.type()) {
                case FLOAT -> {
                    if (literal instanceof Expr.NumberLiteral
                            || literal instanceof Expr.IntegerLiteral) {
                        double than = ((Number) RowExpr.constant(literal)).doubleValue();
                        return row ->
                                column.has(row)
                                        && Arithmetic.compareDoubles(
                                                operator, Double.longBitsToDouble(bits[row]), than);
                    }
                }
                case INTEGER, UNSIGNED -> {
                    if (literal instanceof Expr.IntegerLiteral whole) {
                        long than = whole.value();
                        return row ->
                                column.has(row)
                                        && Arithmetic.holds(
                                                operator, Long.compare(bits[row], than));
                    }
                    if (literal instanceof Expr.NumberLiteral number) {
                        double than = number.value();
                        return row ->
                                column.has(row)
                                        && Arithmetic.compareDoubles(operator, bits[row], than);
                    }
                }
                case STRING -> {
                    if (literal instanceof Expr.StringLiteral text) {
                        byte[] than = text.value().getBytes(StandardCharsets.UTF_8);
                        boolean equal = operator == Operator.EQ;
                        if (!equal && operator != Operator.NEQ) {
                            return row -> false;
                        }
                        return row ->
                                column.has(row)
                                        && Arrays.equals(column.texts()[(int) bits[row]], than)
                                                == equal;
                    }
                }
                case BOOLEAN -> {
                    if (literal instanceof Expr.BooleanLiteral truth) {
                        boolean equal = operator == Operator.EQ;
                        if (!equal && operator != Operator.NEQ) {
                            return row -> false;
                        }
                        return row -> column.has(row) && (bits[row] != 0 == truth.value()) == equal;
                    }
                }
            }
            return null;
        }

        private RowCondition matches(Expr left, TextPattern pattern, Operator operator) {
            boolean wanted = operator == Operator.MATCHES;
            RowValue value = value(left);
            return row -> value.of(row) instanceof String text && pattern.find(text) == wanted;
        }

        private RowValue value(Expr expr) {
            if (expr instanceof Expr.Paren paren) {
                return value(paren.inner());
            }
            if (expr instanceof Expr.VarRef ref) {
                int at = place.applyAsInt(ref);
                if (at < 0) {
                    String tag = tag(ref);
                    return row -> tag;
                }
                Column column = columns[at];
                return row -> Values.of(column, row);
            }
            if (expr instanceof Expr.Call call) {
                return call(call);
            }
            if (expr instanceof Expr.Binary binary && !binary.operator().arithmetic()) {
                RowCondition condition = RowCondition.of(binary, series, columns, place);
                return row -> condition.test(row);
            }
            if (expr instanceof Expr.Binary binary) {
                RowValue left = value(binary.left());
                RowValue right = value(binary.right());
                return row -> Arithmetic.of(binary.operator(), left.of(row), right.of(row), false);
            }
            Object constant = expr instanceof Expr.Regex ? null : RowExpr.amongRows(expr);
            return row -> constant;
        }

        private RowValue call(Expr.Call call) {
            MathFunction function = MathFunction.named(call.name()).orElse(null);
            if (function == null) {
                return row -> null; // now(), which no value compares with
            }
            List<RowValue> arguments = call.arguments().stream().map(this::value).toList();
            return row -> {
                List<Object> values = new ArrayList<>(arguments.size());
                arguments.forEach(each -> values.add(each.of(row)));
                return function.of(values);
            };
        }

        private String tag(Expr.VarRef ref) {
            return ref.name().equals("_name") && ref.cast() != DataType.TAG
                    ? series.measurement()
                    : series.tag(ref.name());
        }

        private static Expr unwrapped(Expr expr) {
            return expr instanceof Expr.Paren paren ? unwrapped(paren.inner()) : expr;
        }
    }

    /** An operand of a comparison. */
    @FunctionalInterface
    interface RowValue {
        Object of(int row);
    }
}
