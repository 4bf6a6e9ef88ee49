package io.annealdb.query.exec;

import com.google.common.collect.Iterables;
import io.annealdb.points.FieldType;
import io.annealdb.points.RowPicker;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSummary;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.plan.Arithmetic;
import io.annealdb.query.plan.SeriesFilter;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides by the least and greatest values of a block whether all of its rows count for a {@link
 * RowFilter}, or none. It agrees with {@link RowCondition} wherever it decides.
 */
final class BlockCondition {
    /** Which rows of a block count. */
    enum Rows {
        ALL,
        NONE,
        UNKNOWN
    }

    /**
     * The least and greatest value of an operand, as bits.
     *
     * @param type null if no row has a value
     */
    private record Bounds(FieldType type, long min, long max) {
        static final Bounds MISSING = new Bounds(null, 0, 0);

        static Bounds of(FieldType type, long constant) {
            return new Bounds(type, constant, constant);
        }
    }

    /**
     * @param tested the statistics of the fields that the condition reads, by slot; null for one
     *     that the block does not have
     */
    private record Block(SeriesKey series, SeriesSummary.Column[] tested) {}

    private final RowFilter filter;

    /** For each of the filter's columns, its slot; casts of one field have the same. */
    private final int[] slotOfColumn;

    /** For each field of the scan, its slot; -1 if the condition does not read it. */
    private final int[] slotOfField;

    /** For each field of the scan, whether a row needs no other value to count. */
    private final boolean[] wanted;

    /**
     * @param reader gives the columns that are wanted, then those of the filter, out of stored ones
     */
    BlockCondition(RowFilter filter, ColumnReader reader) {
        int first = reader.wanted().size() - filter.columns().size();
        this.filter = filter;
        this.slotOfField = new int[reader.scanned().size()];
        Arrays.fill(slotOfField, -1);
        this.slotOfColumn = new int[filter.columns().size()];
        for (int column = 0; column < slotOfColumn.length; column++) {
            int field = reader.offsetOf(first + column);
            if (field >= 0 && slotOfField[field] < 0) {
                slotOfField[field] = column;
            }
            slotOfColumn[column] = field < 0 ? column : slotOfField[field];
        }
        this.wanted = new boolean[reader.scanned().size()];
        for (int column = 0; column < first; column++) {
            if (reader.offsetOf(column) >= 0) {
                wanted[reader.offsetOf(column)] = true;
            }
        }
    }

    /** Whether statistics are worth reading: they say nothing of strings and of computed values. */
    static boolean appliesTo(RowFilter filter) {
        return Iterables.any(filter.columns(), column -> column.type() != FieldType.STRING)
                && comparesStoredValues(filter.condition().written());
    }

    private static boolean comparesStoredValues(Expr condition) {
        if (!(SeriesFilter.unwrapped(condition) instanceof Expr.Binary binary)) {
            return false;
        }
        return binary.operator().logical()
                ? comparesStoredValues(binary.right()) || comparesStoredValues(binary.left())
                : !RowCondition.isComputed(SeriesFilter.unwrapped(binary.left()))
                        && !RowCondition.isComputed(SeriesFilter.unwrapped(binary.right()));
    }

    /** As {@link RowPicker#unneededBlocks}; the parameters are those of the constructor. */
    static Optional<Predicate<SeriesSummary>> unneededBlocks(
            RowFilter filter, ColumnReader reader) {
        if (!appliesTo(filter)) {
            return Optional.empty();
        }
        BlockCondition condition = new BlockCondition(filter, reader);
        return Optional.of(block -> condition.rowsOf(block) == Rows.NONE);
    }

    Rows rowsOf(SeriesSummary summary) {
        SeriesSummary.Column[] tested = new SeriesSummary.Column[slotOfColumn.length];
        boolean hasWanted = false;
        for (int at = 0; at < summary.fields().length; at++) {
            int field = summary.fields()[at];
            hasWanted |= wanted[field];
            if (slotOfField[field] >= 0) {
                tested[slotOfField[field]] = summary.columns()[at];
            }
        }
        return hasWanted
                ? meeting(filter.condition().clause(), new Block(summary.series(), tested))
                : Rows.NONE;
    }

    private Rows meeting(Clause clause, Block block) {
        if (clause instanceof Clause.Chain chain) {
            return meetingChain(chain, block);
        }
        if (clause instanceof ValueList list) {
            return meetingList(list, block);
        }
        if (clause instanceof TagCases cases) {
            boolean ofField = filter.fields().contains(cases.name());
            return meeting(ofField ? cases.all() : cases.of(block.series()), block);
        }
        return ((Clause.Term) clause).expr() instanceof Expr.Binary binary
                        && binary.operator().comparison()
                ? comparing(binary, block)
                : Rows.UNKNOWN;
    }

    private Rows meetingChain(Clause.Chain chain, Block block) {
        boolean all = chain.joint() == Operator.AND;
        Rows deciding = all ? Rows.NONE : Rows.ALL;
        Rows otherwise = all ? Rows.ALL : Rows.NONE;
        for (Clause part : chain.parts()) {
            Rows rows = meeting(part, block);
            if (rows == deciding) {
                return rows;
            }
            otherwise = rows == Rows.UNKNOWN ? rows : otherwise;
        }
        return otherwise;
    }

    private Rows meetingList(ValueList list, Block block) {
        if (!filter.fields().contains(list.name())) {
            return RowCondition.tagHolds(block.series(), list) ? Rows.ALL : Rows.NONE;
        }
        Bounds values = bounds(list.name(), block);
        if (values != null && !list.comparesWith(values.type)) {
            return Rows.NONE;
        }
        if (values == null || list.isOfStrings()) {
            return Rows.UNKNOWN;
        }
        // Where none is listed or all are the same, one value stands for all.
        if (values.min == values.max || !list.hasAnyBetween(values.type, values.min, values.max)) {
            return list.holdsOf(values.type, values.min) ? Rows.ALL : Rows.NONE;
        }
        return Rows.UNKNOWN;
    }

    private Rows comparing(Expr.Binary comparison, Block block) {
        Expr left = SeriesFilter.unwrapped(comparison.left());
        Expr right = SeriesFilter.unwrapped(comparison.right());
        Operator operator = comparison.operator();
        if (left instanceof Expr.VarRef tag
                && !filter.fields().contains(tag)
                && (right instanceof Expr.StringLiteral || right instanceof Expr.Regex)) {
            return RowCondition.tagHolds(block.series(), tag, operator, right)
                    ? Rows.ALL
                    : Rows.NONE;
        }
        Bounds one = bounds(left, block);
        Bounds other = bounds(right, block);
        return one == null || other == null ? Rows.UNKNOWN : comparing(one, operator, other);
    }

    private static Rows comparing(Bounds left, Operator operator, Bounds right) {
        if (!ColumnComparison.areComparable(left.type, operator, right.type)) {
            return Rows.NONE;
        }
        if (left.type == FieldType.STRING) {
            return Rows.UNKNOWN;
        }
        int lowest = order(left.type, left.min, right.type, right.max);
        int highest = order(left.type, left.max, right.type, right.min);
        boolean holds = Arithmetic.holds(operator, lowest);
        for (int order = lowest + 1; order <= highest; order++) {
            if (Arithmetic.holds(operator, order) != holds) {
                return Rows.UNKNOWN;
            }
        }
        return holds ? Rows.ALL : Rows.NONE;
    }

    /** -1, 0 or 1; the two zeros of floats are equal. */
    private static int order(FieldType leftType, long left, FieldType rightType, long right) {
        if (leftType != FieldType.FLOAT && rightType != FieldType.FLOAT) {
            return Long.signum(Long.compare(left, right));
        }
        double one = leftType == FieldType.FLOAT ? Double.longBitsToDouble(left) : left;
        double other = rightType == FieldType.FLOAT ? Double.longBitsToDouble(right) : right;
        return one < other ? -1 : one > other ? 1 : 0;
    }

    /** Null if they are not known. */
    private Bounds bounds(Expr operand, Block block) {
        if (operand instanceof Expr.VarRef ref) {
            int index = filter.fields().indexOf(ref);
            return index < 0
                    ? null
                    : bounds(filter.columns().get(index), block.tested[slotOfColumn[index]]);
        }
        if (operand instanceof Expr.IntegerLiteral literal) {
            return Bounds.of(FieldType.INTEGER, literal.value());
        }
        if (operand instanceof Expr.NumberLiteral literal && !Double.isNaN(literal.value())) {
            return Bounds.of(FieldType.FLOAT, Double.doubleToRawLongBits(literal.value()));
        }
        if (operand instanceof Expr.BooleanLiteral literal) {
            return Bounds.of(FieldType.BOOLEAN, literal.value() ? 1 : 0);
        }
        return operand instanceof Expr.StringLiteral ? Bounds.of(FieldType.STRING, 0) : null;
    }

    private static Bounds bounds(ColumnReader.Wanted read, SeriesSummary.Column column) {
        if (column == null) {
            return Bounds.MISSING;
        }
        boolean cast = !read.asStored() && column.type() != read.type();
        return cast || column.type() == FieldType.UNSIGNED
                ? null
                : new Bounds(column.type(), column.min(), column.max());
    }
}
