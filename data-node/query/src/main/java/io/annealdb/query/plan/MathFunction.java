package io.annealdb.query.plan;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The functions that make one value of the values of a row; null of what is no number. */
public enum MathFunction {
    ABS(1),
    SIN(1),
    COS(1),
    TAN(1),
    ASIN(1),
    ACOS(1),
    ATAN(1),
    ATAN2(2),
    EXP(1),
    LOG(2),
    LN(1),
    LOG2(1),
    LOG10(1),
    SQRT(1),
    POW(2),
    FLOOR(1),
    CEIL(1),
    ROUND(1);

    private static final Map<String, MathFunction> BY_NAME =
            Maps.uniqueIndex(List.of(values()), each -> each.name().toLowerCase(Locale.ROOT));

    private final int arguments;

    MathFunction(int arguments) {
        this.arguments = arguments;
    }

    public static Optional<MathFunction> named(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }

    int arguments() {
        return arguments;
    }

    /** Whether whole numbers give a whole number; all others give a float. */
    boolean keepsIntegers() {
        return this == ABS || this == FLOOR || this == CEIL || this == ROUND;
    }

    /**
     * @param values as many as there are arguments
     */
    public Object of(List<Object> values) {
        for (Object value : values) {
            if (!(value instanceof Number)) {
                return null;
            }
        }
        boolean whole = values.stream().allMatch(value -> value instanceof Long);
        if (whole && keepsIntegers()) {
            return ofInteger((Long) values.get(0));
        }
        double x = ((Number) values.get(0)).doubleValue();
        return arguments == 1 ? of(x) : of(x, ((Number) values.get(1)).doubleValue());
    }

    /** Only where it {@link #keepsIntegers}. */
    long ofInteger(long x) {
        return this == ABS ? Math.abs(x) : x;
    }

    double of(double x) {
        return switch (this) {
            case ABS -> Math.abs(x);
            case SIN -> Trigonometry.sin(x);
            case COS -> Trigonometry.cos(x);
            case TAN -> Trigonometry.tan(x);
            case ASIN -> Trigonometry.asin(x);
            case ACOS -> Trigonometry.acos(x);
            case ATAN -> Trigonometry.atan(x);
            case EXP -> Logarithms.exponential(x);
            case LN -> Logarithms.natural(x);
            case LOG2 -> Logarithms.binary(x);
            case LOG10 -> Logarithms.decimal(x);
            case SQRT -> Math.sqrt(x);
            case FLOOR -> Math.floor(x);
            case CEIL -> Math.ceil(x);
            case ROUND -> Math.copySign(halfUp(Math.abs(x)), x);
            default -> throw new IllegalStateException(this + " takes " + arguments);
        };
    }

    /** Adding a half first would round once more. */
    private static double halfUp(double x) {
        double whole = Math.floor(x);
        return x - whole >= 0.5 ? whole + 1 : whole;
    }

    double of(double x, double y) {
        return switch (this) {
            case ATAN2 -> Trigonometry.atan2(x, y);
            case POW -> Powers.of(x, y);
            case LOG -> Logarithms.natural(x) / Logarithms.natural(y);
            default -> throw new IllegalStateException(this + " takes " + arguments);
        };
    }
}
