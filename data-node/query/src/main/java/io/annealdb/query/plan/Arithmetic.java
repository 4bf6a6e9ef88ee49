package io.annealdb.query.plan;

import io.annealdb.query.ast.Operator;

/** What InfluxQL's operators make of values: Long, Double, Boolean, String or null. */
public final class Arithmetic {
    private Arithmetic() {}

    /**
     * As in SELECT, where whole numbers divide into a float.
     *
     * @return null where a side is null or the types do not go together; beside a boolean null is
     *     false
     */
    public static Object of(Operator operator, Object left, Object right) {
        if (left instanceof Boolean a && (right == null || right instanceof Boolean)) {
            return ofBooleans(operator, a, Boolean.TRUE.equals(right));
        }
        if (left == null && right instanceof Boolean b) {
            return ofBooleans(operator, false, b);
        }
        if (left instanceof Long a && right instanceof Long b) {
            return ofLongs(operator, a, b);
        }
        if (left instanceof Number a && right instanceof Number b && takesFloats(operator)) {
            return ofFloats(operator, a.doubleValue(), b.doubleValue());
        }
        return null;
    }

    private static Object ofBooleans(Operator operator, boolean a, boolean b) {
        return switch (operator) {
            case BIT_AND -> a & b;
            case BIT_OR -> a | b;
            case BIT_XOR -> a ^ b;
            default -> null;
        };
    }

    private static Object ofLongs(Operator operator, long a, long b) {
        if (operator == Operator.DIV) {
            return ofFloats(operator, a, b);
        }
        return operator.arithmetic() ? ofIntegers(operator, a, b) : null;
    }

    static long ofIntegers(Operator operator, long a, long b) {
        return switch (operator) {
            case ADD -> a + b;
            case SUB -> a - b;
            case MUL -> a * b;
            case DIV -> b == 0 ? 0 : a / b;
            case MOD -> b == 0 ? 0 : a % b;
            case BIT_AND -> a & b;
            case BIT_OR -> a | b;
            case BIT_XOR -> a ^ b;
            default -> throw new IllegalArgumentException(operator + " takes no integers");
        };
    }

    static boolean takesFloats(Operator operator) {
        return switch (operator) {
            case ADD, SUB, MUL, DIV, MOD -> true;
            default -> false;
        };
    }

    static double ofFloats(Operator operator, double a, double b) {
        return switch (operator) {
            case ADD -> a + b;
            case SUB -> a - b;
            case MUL -> a * b;
            case DIV -> b == 0 ? 0.0 : a / b;
            case MOD -> a % b;
            default -> throw new IllegalArgumentException(operator + " takes no floats");
        };
    }

    /** A comparison; false where a side is null or the types cannot be compared. */
    public static boolean compare(Operator operator, Object left, Object right) {
        if (left instanceof Long a && right instanceof Long b) {
            return holds(operator, Long.compare(a, b));
        }
        if (left instanceof Number a && right instanceof Number b) {
            return compareDoubles(operator, a.doubleValue(), b.doubleValue());
        }
        boolean alike =
                left instanceof String && right instanceof String
                        || left instanceof Boolean && right instanceof Boolean;
        if (!alike) {
            return false;
        }
        return switch (operator) {
            case EQ -> left.equals(right);
            case NEQ -> !left.equals(right);
            default -> false;
        };
    }

    private static boolean compareDoubles(Operator operator, double a, double b) {
        return switch (operator) {
            case EQ -> a == b;
            case NEQ -> a != b;
            case LT -> a < b;
            case LTE -> a <= b;
            case GT -> a > b;
            case GTE -> a >= b;
            default -> false;
        };
    }

    /** Whether an order satisfies a comparison. */
    public static boolean holds(Operator operator, int order) {
        return switch (operator) {
            case EQ -> order == 0;
            case NEQ -> order != 0;
            case LT -> order < 0;
            case LTE -> order <= 0;
            case GT -> order > 0;
            case GTE -> order >= 0;
            default -> false;
        };
    }
}
