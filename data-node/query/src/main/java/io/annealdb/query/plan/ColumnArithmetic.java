package io.annealdb.query.plan;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.query.ast.Operator;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** {@link Arithmetic} and {@link MathFunction} over columns, which stay as they are. */
public final class ColumnArithmetic {
    private ColumnArithmetic() {}

    /**
     * @param value Long, Double, Boolean, String or null
     */
    public static Column repeated(Object value, int rows) {
        if (value == null) {
            return Column.MISSING;
        }
        long[] bits = new long[rows];
        if (value instanceof String text) {
            return new Column(
                    FieldType.STRING,
                    bits,
                    null,
                    new byte[][] {text.getBytes(StandardCharsets.UTF_8)});
        }
        if (value instanceof Boolean truth) {
            Arrays.fill(bits, truth ? 1 : 0);
            return new Column(FieldType.BOOLEAN, bits, null, null);
        }
        boolean whole = value instanceof Long;
        Arrays.fill(bits, whole ? (Long) value : Double.doubleToRawLongBits((Double) value));
        return new Column(whole ? FieldType.INTEGER : FieldType.FLOAT, bits, null, null);
    }

    /**
     * @param floatDivision whether integers divide into a float: so in SELECT, not in WHERE
     */
    public static Column of(
            Operator operator, Column left, Column right, int rows, boolean floatDivision) {
        if (!isNumeric(left) || !isNumeric(right)) {
            return ofBooleans(operator, left, right, rows);
        }
        boolean whole =
                isWhole(left) && isWhole(right) && !(floatDivision && operator == Operator.DIV);
        long[] bits = new long[rows];
        if (!(whole ? operator.arithmetic() : Arithmetic.takesFloats(operator))) {
            return new Column(FieldType.FLOAT, bits, new boolean[rows], null);
        }
        for (int row = 0; row < rows; row++) {
            bits[row] =
                    whole
                            ? Arithmetic.ofIntegers(operator, left.bits()[row], right.bits()[row])
                            : Double.doubleToRawLongBits(
                                    Arithmetic.ofFloats(
                                            operator, asFloat(left, row), asFloat(right, row)));
        }
        return result(whole, bits, left, right);
    }

    /** Beside a boolean, a missing value of any type is false. */
    private static Column ofBooleans(Operator operator, Column left, Column right, int rows) {
        if (Arithmetic.takesFloats(operator)) {
            return Column.MISSING;
        }
        long[] bits = new long[rows];
        boolean[] present = new boolean[rows];
        for (int row = 0; row < rows; row++) {
            boolean hasLeft = left.has(row);
            boolean hasRight = right.has(row);
            present[row] =
                    (hasLeft || hasRight)
                            && (!hasLeft || left.type() == FieldType.BOOLEAN)
                            && (!hasRight || right.type() == FieldType.BOOLEAN);
            bits[row] =
                    Arithmetic.ofIntegers(
                            operator,
                            hasLeft ? left.bits()[row] : 0,
                            hasRight ? right.bits()[row] : 0);
        }
        return new Column(FieldType.BOOLEAN, bits, present, null);
    }

    public static Column of(MathFunction function, List<Column> arguments, int rows) {
        Column x = arguments.get(0);
        Column y = arguments.getLast();
        if (!isNumeric(x) || !isNumeric(y)) {
            return Column.MISSING;
        }
        boolean whole = isWhole(x) && function.keepsIntegers();
        long[] bits = new long[rows];
        for (int row = 0; row < rows; row++) {
            if (whole) {
                bits[row] = function.ofInteger(x.bits()[row]);
            } else if (x.has(row) && y.has(row)) {
                double value =
                        function.arguments() == 1
                                ? function.of(asFloat(x, row))
                                : function.of(asFloat(x, row), asFloat(y, row));
                bits[row] = Double.doubleToRawLongBits(value);
            }
        }
        return result(whole, bits, x, y);
    }

    private static boolean isNumeric(Column column) {
        return column.type() != null && column.type().numeric();
    }

    private static boolean isWhole(Column column) {
        return column.type() != FieldType.FLOAT;
    }

    /** A value of a numeric column. */
    public static double asFloat(Column column, int row) {
        long bits = column.bits()[row];
        return isWhole(column) ? bits : Double.longBitsToDouble(bits);
    }

    /** With a value in the rows in which both operands have one. */
    private static Column result(boolean whole, long[] bits, Column one, Column other) {
        boolean[] present = one.present() == null ? other.present() : one.present();
        if (other.present() != null && other.present() != present) {
            present = new boolean[bits.length];
            for (int row = 0; row < present.length; row++) {
                present[row] = one.has(row) && other.has(row);
            }
        }
        return new Column(whole ? FieldType.INTEGER : FieldType.FLOAT, bits, present, null);
    }
}
