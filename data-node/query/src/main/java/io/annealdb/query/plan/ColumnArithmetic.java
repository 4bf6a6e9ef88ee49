package io.annealdb.query.plan;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.query.ast.Operator;
import java.util.Arrays;
import java.util.List;

/**
 * {@link Arithmetic} and {@link MathFunction} over columns of floats and integers, which stay as
 * they are.
 */
final class ColumnArithmetic {
    private ColumnArithmetic() {}

    static Column repeated(Number value, int rows) {
        boolean whole = value instanceof Long;
        long[] bits = new long[rows];
        Arrays.fill(
                bits, whole ? value.longValue() : Double.doubleToRawLongBits(value.doubleValue()));
        return new Column(whole ? FieldType.INTEGER : FieldType.FLOAT, bits, null, null);
    }

    static Column of(Operator operator, Column left, Column right, int rows) {
        boolean whole = isWhole(left) && isWhole(right) && operator != Operator.DIV;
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

    static Column of(MathFunction function, List<Column> arguments, int rows) {
        Column x = arguments.get(0);
        Column y = arguments.get(arguments.size() - 1);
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

    private static boolean isWhole(Column column) {
        return column.type() != FieldType.FLOAT;
    }

    private static double asFloat(Column column, int row) {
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
