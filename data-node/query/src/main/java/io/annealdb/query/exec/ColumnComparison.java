package io.annealdb.query.exec;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.regex.TextPattern;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.partial.Selection;
import io.annealdb.query.partial.Values;
import io.annealdb.query.plan.Arithmetic;
import io.annealdb.query.plan.ColumnArithmetic;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Predicate;

/**
 * Picks those of some rows in which a comparison holds. It does not where a side has no value, or
 * the types cannot be compared. Strings and booleans have no order.
 */
final class ColumnComparison {

    private ColumnComparison() {}

    static BitSet of(Column left, Operator operator, Column right, BitSet among) {
        if (!areComparable(left.type(), operator, right.type())) {
            return new BitSet(0);
        }
        long[] words = among.toLongArray();
        keepPresent(left, words);
        keepPresent(right, words);
        if (left.type() == FieldType.STRING) {
            keepTexts(left, operator == Operator.EQ, right, words);
        } else if (left.type() == FieldType.FLOAT || right.type() == FieldType.FLOAT) {
            keepFloats(left, operator, right, words);
        } else {
            keepIntegers(left.bits(), operator, right.bits(), words);
        }
        return BitSet.valueOf(words);
    }

    static BitSet of(Column column, ConstantComparison comparison, BitSet among) {
        long[] words = among.toLongArray();
        keepPresent(column, words);
        int size = among.length();
        for (int word = 0; word < words.length; word++) {
            if (words[word] != 0) {
                words[word] &= comparison.rowsOfWord(column.bits(), size, word);
            }
        }
        return BitSet.valueOf(words);
    }

    static boolean areComparable(FieldType left, Operator operator, FieldType right) {
        return left != null
                && right != null
                && (left.numeric() && right.numeric()
                        || left == right && (operator == Operator.EQ || operator == Operator.NEQ));
    }

    private static void keepPresent(Column column, long[] words) {
        boolean[] present = column.present();
        int rows = present == null ? 0 : Math.min(present.length, words.length * Long.SIZE);
        for (int row = 0; row < rows; row++) {
            if (!present[row]) {
                words[row / Long.SIZE] &= ~(1L << row);
            }
        }
    }

    /** Without a branch, as the next: in which rows it holds cannot be predicted. */
    private static void keepIntegers(long[] left, Operator operator, long[] right, long[] words) {
        long outcomes = outcomes(operator);
        for (int word = 0; word < words.length; word++) {
            long kept = 0;
            for (long rest = words[word]; rest != 0; rest &= rest - 1) {
                int row = firstRow(word, rest);
                kept |= (outcomes >>> outcome(left[row], right[row]) & 1) << row;
            }
            words[word] = kept;
        }
    }

    private static void keepFloats(Column left, Operator operator, Column right, long[] words) {
        long outcomes = outcomes(operator);
        long ifNaN = bit(operator == Operator.NEQ);
        for (int word = 0; word < words.length; word++) {
            long kept = 0;
            for (long rest = words[word]; rest != 0; rest &= rest - 1) {
                int row = firstRow(word, rest);
                double a = ColumnArithmetic.asFloat(left, row);
                double b = ColumnArithmetic.asFloat(right, row);
                long holds = outcomes >>> outcome(ordered(a), ordered(b)) & 1;
                kept |= (Double.isNaN(a) || Double.isNaN(b) ? ifNaN : holds) << row;
            }
            words[word] = kept;
        }
    }

    /** Bits in the order of the numbers, and the same for both zeros. */
    static long ordered(double number) {
        return Values.ordered(true, Double.doubleToRawLongBits(number + 0.0));
    }

    /** 0 where the left one is less, 1 where they are equal, else 2. */
    private static int outcome(long left, long right) {
        return 1 - Selection.oneIfLess(left, right) + Selection.oneIfLess(right, left);
    }

    /** A bit for each {@link #outcome} in which it holds. */
    private static long outcomes(Operator operator) {
        return bit(Arithmetic.holds(operator, -1))
                | bit(Arithmetic.holds(operator, 0)) << 1
                | bit(Arithmetic.holds(operator, 1)) << 2;
    }

    private static void keepTexts(Column left, boolean equal, Column right, long[] words) {
        if (right.texts().length == 1 && repeats(left, words)) {
            keepByTable(left, text -> Arrays.equals(text, right.texts()[0]) == equal, words);
            return;
        }
        for (int word = 0; word < words.length; word++) {
            long kept = 0;
            for (long rest = words[word]; rest != 0; rest &= rest - 1) {
                int row = firstRow(word, rest);
                kept |= bit(Arrays.equals(text(left, row), text(right, row)) == equal) << row;
            }
            words[word] = kept;
        }
    }

    /** Whether a column has far fewer strings than there are rows to be tried. */
    private static boolean repeats(Column column, long[] words) {
        int rows = 0;
        for (long word : words) {
            rows += Long.bitCount(word);
        }
        return column.texts().length <= rows / 2;
    }

    /** Tries each string once; all the rows have a value. */
    private static void keepByTable(Column column, Predicate<byte[]> test, long[] words) {
        byte[][] texts = column.texts();
        long[] holds = new long[texts.length];
        Arrays.setAll(holds, index -> bit(texts[index] != null && test.test(texts[index])));
        long[] bits = column.bits();
        for (int word = 0; word < words.length; word++) {
            long kept = 0;
            for (long rest = words[word]; rest != 0; rest &= rest - 1) {
                int row = firstRow(word, rest);
                kept |= holds[(int) bits[row]] << row;
            }
            words[word] = kept;
        }
    }

    static BitSet listed(Column column, ValueList list, BitSet among) {
        FieldType type = column.type();
        if (!list.comparesWith(type)) {
            return new BitSet(0);
        }
        long[] words = among.toLongArray();
        keepPresent(column, words);
        boolean strings = type == FieldType.STRING;
        if (strings && repeats(column, words)) {
            keepByTable(column, list::holdsOf, words);
            return BitSet.valueOf(words);
        }
        long[] bits = column.bits();
        for (int word = 0; word < words.length; word++) {
            long kept = 0;
            for (long rest = words[word]; rest != 0; rest &= rest - 1) {
                int row = firstRow(word, rest);
                kept |=
                        bit(
                                        strings
                                                ? list.holdsOf(text(column, row))
                                                : list.holdsOf(type, bits[row]))
                                << row;
            }
            words[word] = kept;
        }
        return BitSet.valueOf(words);
    }

    /** A string that repeats from row to row, as a status does, is tried once. */
    static BitSet matching(Column column, TextPattern pattern, boolean wanted, BitSet among) {
        BitSet kept = new BitSet(among.length());
        if (column.type() != FieldType.STRING) {
            return kept;
        }
        long[] words = among.toLongArray();
        if (repeats(column, words)) {
            keepPresent(column, words);
            keepByTable(column, text -> pattern.find(text) == wanted, words);
            return BitSet.valueOf(words);
        }
        byte[] tried = null;
        boolean holds = false;
        for (int row = among.nextSetBit(0); row >= 0; row = among.nextSetBit(row + 1)) {
            if (column.has(row)) {
                if (!Arrays.equals(tried, text(column, row))) {
                    tried = text(column, row);
                    holds = pattern.find(tried) == wanted;
                }
                if (holds) {
                    kept.set(row);
                }
            }
        }
        return kept;
    }

    private static int firstRow(int word, long bits) {
        return word * Long.SIZE + Long.numberOfTrailingZeros(bits);
    }

    private static long bit(boolean set) {
        return set ? 1 : 0;
    }

    private static byte[] text(Column column, int row) {
        return column.texts()[(int) column.bits()[row]];
    }
}
