package io.annealdb.query.exec;

import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.ast.DataType;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.plan.ColumnArithmetic;
import io.annealdb.query.plan.MathFunction;
import io.annealdb.query.plan.RowExpr;
import io.annealdb.query.plan.SeriesFilter;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * A condition on the rows of one run, evaluated a column at a time. The sets of rows that it takes
 * and gives are shared, and never changed.
 */
final class RowCondition {
    /**
     * Where less than this part of the rows is left, these are copied before anything is computed.
     */
    private static final int SPARSE_SHARE = 8;

    private final BitSet none = new BitSet(0);
    private final SeriesColumns run;
    private final ToIntFunction<Expr.VarRef> indexOf;

    /**
     * @param indexOf of a reference among the run's columns, -1 if it is a tag
     */
    RowCondition(SeriesColumns run, ToIntFunction<Expr.VarRef> indexOf) {
        this.run = run;
        this.indexOf = indexOf;
    }

    /** Those of some rows that meet it. */
    BitSet meeting(Clause clause, BitSet among) {
        if (among.isEmpty()) {
            return none;
        }
        if (clause instanceof Clause.Chain chain) {
            return chain.joint() == Operator.AND
                    ? meetingAll(chain.parts(), among)
                    : meetingAny(chain.parts(), among);
        }
        if (clause instanceof ValueList list) {
            return meetingList(list, among);
        }
        if (clause instanceof TagCases cases) {
            return meeting(isTag(cases.name()) ? cases.of(run.series()) : cases.all(), among);
        }
        Expr expr = ((Clause.Term) clause).expr();
        if (!(expr instanceof Expr.Binary binary)) {
            return expr instanceof Expr.BooleanLiteral truth && truth.value() ? among : none;
        }
        return comparing(
                SeriesFilter.unwrapped(binary.left()),
                binary.operator(),
                SeriesFilter.unwrapped(binary.right()),
                among);
    }

    private BitSet meetingAll(List<Clause> parts, BitSet among) {
        BitSet kept = among;
        for (int part = 0; part < parts.size() && !kept.isEmpty(); part++) {
            kept = meeting(parts.get(part), kept);
        }
        return kept;
    }

    private BitSet meetingAny(List<Clause> parts, BitSet among) {
        BitSet rest = among;
        for (int part = 0; part < parts.size() && !rest.isEmpty(); part++) {
            rest = without(rest, meeting(parts.get(part), rest));
        }
        return without(among, rest);
    }

    private static BitSet without(BitSet rows, BitSet others) {
        if (others.isEmpty()) {
            return rows;
        }
        BitSet rest = (BitSet) rows.clone();
        rest.andNot(others);
        return rest;
    }

    private BitSet meetingList(ValueList list, BitSet among) {
        int index = indexOf.applyAsInt(list.name());
        if (index < 0) {
            return tagHolds(run.series(), list) ? among : none;
        }
        return ColumnComparison.listed(run.columns()[index], list, among);
    }

    private BitSet comparing(Expr left, Operator operator, Expr right, BitSet among) {
        if (!(left instanceof Expr.VarRef) && right instanceof Expr.VarRef) {
            return comparing(right, operator.mirrored(), left, among);
        }
        if (isTag(left)
                && (isTag(right)
                        || right instanceof Expr.StringLiteral
                        || right instanceof Expr.Regex)) {
            return tagHolds(run.series(), (Expr.VarRef) left, operator, right) ? among : none;
        }
        if (right instanceof Expr.Regex regex) {
            return ColumnComparison.matching(
                    values(left), regex.compiled(), operator == Operator.MATCHES, among);
        }
        if ((isComputed(left) || isComputed(right))
                && among.cardinality() < run.size() / SPARSE_SHARE) {
            return comparingCopies(left, operator, right, among);
        }
        Column values = values(left);
        Optional<ConstantComparison> constant =
                ConstantComparison.of(values.type(), operator, right);
        return constant.isPresent()
                ? ColumnComparison.of(values, constant.get(), among)
                : ColumnComparison.of(values, operator, values(right), among);
    }

    static boolean isComputed(Expr operand) {
        return operand instanceof Expr.Call || operand instanceof Expr.Binary;
    }

    private BitSet comparingCopies(Expr left, Operator operator, Expr right, BitSet among) {
        int[] offsets = offsets(among);
        SeriesColumns copies = run.rows(offsets, offsets.length);
        BitSet kept = new BitSet(run.size());
        for (int copy :
                offsets(
                        new RowCondition(copies, indexOf)
                                .comparing(left, operator, right, allRows(copies)))) {
            kept.set(offsets[copy]);
        }
        return kept;
    }

    /** Two tags that are both missing are not equal. */
    static boolean tagHolds(SeriesKey series, Expr.VarRef name, Operator operator, Expr other) {
        String tag = tag(series, name);
        if (other instanceof Expr.Regex regex) {
            return regex.compiled().find(tag) == (operator == Operator.MATCHES);
        }
        boolean same =
                other instanceof Expr.StringLiteral text
                        ? tag.equals(text.value())
                        : !tag.isEmpty() && tag.equals(tag(series, (Expr.VarRef) other));
        return operator == (same ? Operator.EQ : Operator.NEQ);
    }

    static boolean tagHolds(SeriesKey series, ValueList list) {
        return list.isOfStrings()
                && list.holdsOf(tag(series, list.name()).getBytes(StandardCharsets.UTF_8));
    }

    /** Of an operand, in all rows. Integers divide into an integer, as in WHERE. */
    Column values(Expr operand) {
        Expr expr = SeriesFilter.unwrapped(operand);
        if (expr instanceof Expr.VarRef ref) {
            int index = indexOf.applyAsInt(ref);
            return index < 0
                    ? ColumnArithmetic.repeated(tag(run.series(), ref), run.size())
                    : run.columns()[index];
        }
        if (expr instanceof Expr.Call call) {
            return MathFunction.named(call.name())
                    .map(function ->
                            ColumnArithmetic.of(
                                    function, Each.map(call.arguments(), this::values), run.size()))
                    .orElse(Column.MISSING); // now(), which no value compares with
        }
        if (expr instanceof Expr.Binary binary) {
            return binary.operator().arithmetic()
                    ? ColumnArithmetic.of(
                            binary.operator(),
                            values(binary.left()),
                            values(binary.right()),
                            run.size(),
                            false)
                    : truthValues(binary);
        }
        return expr instanceof Expr.Regex
                ? Column.MISSING
                : ColumnArithmetic.repeated(RowExpr.amongRows(expr), run.size());
    }

    private Column truthValues(Expr condition) {
        long[] bits = new long[run.size()];
        meeting(Clause.of(condition), allRows(run)).stream().forEach(row -> bits[row] = 1);
        return new Column(FieldType.BOOLEAN, bits, null, null);
    }

    static int[] offsets(BitSet rows) {
        int[] offsets = new int[rows.cardinality()];
        for (int i = 0, row = -1; i < offsets.length; i++) {
            row = rows.nextSetBit(row + 1);
            offsets[i] = row;
        }
        return offsets;
    }

    static BitSet allRows(SeriesColumns run) {
        BitSet all = new BitSet(run.size());
        all.set(0, run.size());
        return all;
    }

    private boolean isTag(Expr expr) {
        return expr instanceof Expr.VarRef ref && indexOf.applyAsInt(ref) < 0;
    }

    static String tag(SeriesKey series, Expr.VarRef ref) {
        return ref.name().equals("_name") && ref.cast() != DataType.TAG
                ? series.measurement()
                : series.tag(ref.name());
    }
}
