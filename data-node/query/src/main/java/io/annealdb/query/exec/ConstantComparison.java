package io.annealdb.query.exec;

import com.google.common.collect.Sets;
import io.annealdb.points.FieldType;
import io.annealdb.points.ValueInterval;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import java.util.Optional;
import java.util.Set;

/**
 * The numbers of a type for which a comparison with a constant holds.
 *
 * @param outside whether these are the ones that are not in the interval
 */
record ConstantComparison(ValueInterval interval, boolean outside) {
    private static final Set<Operator> ORDERS =
            Sets.immutableEnumSet(
                    Operator.EQ,
                    Operator.NEQ,
                    Operator.LT,
                    Operator.LTE,
                    Operator.GT,
                    Operator.GTE);

    /**
     * @param type of the left side; null if it has no values
     * @return empty unless both sides are numbers, and an interval is exact
     */
    static Optional<ConstantComparison> of(FieldType type, Operator operator, Expr constant) {
        if (type != FieldType.FLOAT && type != FieldType.INTEGER || !ORDERS.contains(operator)) {
            return Optional.empty();
        }
        if (constant instanceof Expr.IntegerLiteral integer) {
            return Optional.of(
                    type == FieldType.INTEGER
                            ? ofIntegers(operator, integer.value())
                            : asFloats(type, operator, integer.value()));
        }
        double end =
                type == FieldType.FLOAT ? Double.MAX_VALUE : ValueInterval.EXACT_INTEGERS_END / 2;
        return constant instanceof Expr.NumberLiteral number && Math.abs(number.value()) < end
                ? Optional.of(asFloats(type, operator, number.value()))
                : Optional.empty();
    }

    private static ConstantComparison ofIntegers(Operator operator, long constant) {
        ValueInterval interval =
                switch (operator) {
                    case EQ, NEQ -> ValueInterval.ofIntegers(constant, constant);
                    case LTE, GT -> ValueInterval.ofIntegers(Long.MIN_VALUE, constant);
                    default -> ValueInterval.ofIntegers(constant, Long.MAX_VALUE);
                };
        boolean outside =
                operator == Operator.NEQ || operator == Operator.GT || operator == Operator.LT;
        return new ConstantComparison(interval, outside);
    }

    /** What is not a number is outside of every interval, and only unequal. */
    private static ConstantComparison asFloats(FieldType type, Operator operator, double constant) {
        double least =
                switch (operator) {
                    case LT, LTE -> Double.NEGATIVE_INFINITY;
                    case GT -> Math.nextUp(constant);
                    default -> constant;
                };
        double greatest =
                switch (operator) {
                    case GT, GTE -> Double.POSITIVE_INFINITY;
                    case LT -> Math.nextDown(constant);
                    default -> constant;
                };
        return new ConstantComparison(
                ValueInterval.of(type, least, greatest), operator == Operator.NEQ);
    }

    /** As {@link ValueInterval#rowsOfWord}; bits after the last row may be set. */
    long rowsOfWord(long[] values, int size, int word) {
        long within = interval.rowsOfWord(values, size, word);
        return outside ? ~within : within;
    }
}
