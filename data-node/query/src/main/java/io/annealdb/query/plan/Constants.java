package io.annealdb.query.plan;

import io.annealdb.points.Each;
import io.annealdb.query.QueryException;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;

/**
 * What can be reckoned before anything is read is reckoned once, as InfluxDB does: {@code 2 + 3},
 * {@code 5m * 2}, {@code 1 = 1}. Brackets around anything but an operation go too.
 */
final class Constants {
    private Constants() {}

    /** The same expression with its constant parts reckoned. */
    static Expr folded(Expr expr) {
        if (expr instanceof Expr.Paren paren) {
            Expr inner = folded(paren.inner());
            return inner instanceof Expr.Binary ? new Expr.Paren(inner) : inner;
        }
        if (expr instanceof Expr.Call call) {
            return new Expr.Call(call.name(), Each.map(call.arguments(), Constants::folded));
        }
        if (!(expr instanceof Expr.Binary binary)) {
            return expr;
        }
        Expr left = folded(binary.left());
        Expr right = folded(binary.right());
        try {
            Expr one = fold(binary.operator(), left, right);
            return one == null ? new Expr.Binary(binary.operator(), left, right) : one;
        } catch (ArithmeticException e) {
            throw new QueryException(binary + " overflows", e);
        }
    }

    /**
     * The literal that an operation on two others leads to; null if it is not one of those that are
     * reckoned.
     *
     * @throws ArithmeticException where a duration would be too long
     */
    static Expr fold(Operator operator, Expr left, Expr right) {
        if (left instanceof Expr.DurationLiteral span) {
            return ofSpan(operator, span.ns(), right);
        }
        if (operator.comparison()) {
            return compared(operator, left, right);
        }
        if (left instanceof Expr.IntegerLiteral a && right instanceof Expr.IntegerLiteral b) {
            return literal(Arithmetic.of(operator, a.value(), b.value()));
        }
        if (isNumber(left) && isNumber(right)) {
            double a = ((Number) RowExpr.constant(left)).doubleValue();
            double b = ((Number) RowExpr.constant(right)).doubleValue();
            return literal(Arithmetic.of(operator, a, b));
        }
        return left instanceof Expr.StringLiteral a
                        && right instanceof Expr.StringLiteral b
                        && operator == Operator.ADD
                ? new Expr.StringLiteral(a.value() + b.value())
                : null;
    }

    /** Texts and truth values are only equal or not. */
    private static Expr compared(Operator operator, Expr left, Expr right) {
        boolean equality = operator == Operator.EQ || operator == Operator.NEQ;
        boolean constant =
                isNumber(left) && isNumber(right)
                        || equality
                                && (left instanceof Expr.StringLiteral
                                                && right instanceof Expr.StringLiteral
                                        || left instanceof Expr.BooleanLiteral
                                                && right instanceof Expr.BooleanLiteral);
        return constant
                ? new Expr.BooleanLiteral(
                        Arithmetic.compare(
                                operator, RowExpr.constant(left), RowExpr.constant(right)))
                : null;
    }

    private static boolean isNumber(Expr expr) {
        return expr instanceof Expr.IntegerLiteral || expr instanceof Expr.NumberLiteral;
    }

    private static Expr literal(Object value) {
        if (value instanceof Long whole) {
            return new Expr.IntegerLiteral(whole);
        }
        return value instanceof Double number && Double.isFinite(number)
                ? new Expr.NumberLiteral(number)
                : null;
    }

    private static Expr ofSpan(Operator operator, long span, Expr right) {
        if (right instanceof Expr.DurationLiteral other) {
            return switch (operator) {
                case ADD -> new Expr.DurationLiteral(Math.addExact(span, other.ns()));
                case SUB -> new Expr.DurationLiteral(Math.subtractExact(span, other.ns()));
                default ->
                        operator.comparison()
                                ? new Expr.BooleanLiteral(
                                        Arithmetic.holds(operator, Long.compare(span, other.ns())))
                                : null;
            };
        }
        if (right instanceof Expr.IntegerLiteral number) {
            return switch (operator) {
                case MUL -> new Expr.DurationLiteral(Math.multiplyExact(span, number.value()));
                case DIV ->
                        new Expr.DurationLiteral(number.value() == 0 ? 0 : span / number.value());
                default -> null;
            };
        }
        if (right instanceof Expr.NumberLiteral number) {
            return switch (operator) {
                case MUL -> new Expr.DurationLiteral((long) (span * number.value()));
                case DIV ->
                        new Expr.DurationLiteral(
                                number.value() == 0 ? 0 : (long) (span / number.value()));
                default -> null;
            };
        }
        return null;
    }
}
