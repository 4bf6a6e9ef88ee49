package io.annealdb.query.exec;

import com.google.common.collect.Iterables;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.Formulas;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * A subquery whose rows each follow from one stored row, or from one row of results of a series, as
 * a shard computes it. It keeps all rows; those that the subquery does not have are null in all
 * columns.
 *
 * @param names of its columns
 * @param formulas one for each name, as {@link Formulas} has them
 * @param inputs a row counts if it has a value in one of these; the fields of all formulas are
 *     among them
 * @param filter the subquery's condition
 * @param minTime ns, included
 * @param maxTime ns, included
 * @param calls whose results the inputs are, one each; empty if these are stored fields
 */
public record Projection(
        List<String> names,
        List<Expr> formulas,
        List<ColumnReader.Wanted> inputs,
        RowFilter filter,
        long minTime,
        long maxTime,
        Optional<SeriesCalls> calls) {

    public Projection {
        names = List.copyOf(names);
        formulas = List.copyOf(formulas);
        inputs = List.copyOf(inputs);
        if (names.size() != formulas.size()) {
            throw new IllegalArgumentException("a projection without a formula for each column");
        }
    }

    /**
     * @param formulas with the names of {@link Formulas#ofCalls}
     */
    public static Projection over(SeriesCalls calls, List<String> names, List<Expr> formulas) {
        List<ColumnReader.Wanted> inputs = new ArrayList<>();
        for (CallSpec call : calls.calls()) {
            inputs.add(
                    new ColumnReader.Wanted(Formulas.nameOfCall(inputs.size()), call.resultType()));
        }
        return new Projection(
                names,
                formulas,
                inputs,
                RowFilter.NONE,
                calls.firstTime(),
                calls.times().maxTime(),
                Optional.of(calls));
    }

    /** The input that a formula means by a field. */
    public static ColumnReader.Wanted input(Expr.VarRef field) {
        return new ColumnReader.Wanted(field.name(), FieldType.valueOf(field.cast().name()));
    }

    boolean canBeSent() {
        return filter.canBeSent()
                && calls.map(SeriesCalls::canBeSent).orElse(true)
                && Iterables.all(formulas, ConditionCodec::canEncode);
    }

    /** Gives some of its columns out of a scan of stored fields, or out of the results of calls. */
    ColumnReader reader(List<ColumnReader.Wanted> columns) {
        List<ColumnReader.Wanted> read = new ArrayList<>(inputs);
        read.addAll(filter.columns());
        ColumnReader stored = new ColumnReader(read);
        Map<ColumnReader.Wanted, Integer> indexes = new HashMap<>();
        for (int i = 0; i < inputs.size(); i++) {
            indexes.put(inputs.get(i), i);
        }
        ToIntFunction<Expr.VarRef> indexOf =
                ref -> Formulas.isTag(ref) ? -1 : indexes.get(input(ref));
        return new ColumnReader(columns, names)
                .after(stored.scanned(), scan -> apply(stored.read(scan), indexOf));
    }

    private SeriesColumns apply(SeriesColumns run, ToIntFunction<Expr.VarRef> indexOf) {
        BitSet counted = filter.countedRows(run, false);
        RowCondition operands = new RowCondition(run, indexOf);
        Column[] columns = new Column[formulas.size()];
        for (int i = 0; i < columns.length; i++) {
            Column values = counted.isEmpty() ? Column.MISSING : operands.values(formulas.get(i));
            boolean missing =
                    values.type() == null
                            || Formulas.isTag(formulas.get(i)) && values.texts()[0].length == 0;
            columns[i] = missing ? Column.MISSING : masked(values, counted, run.size());
        }
        return new SeriesColumns(run.series(), run.times(), columns);
    }

    /** With a value only in rows that count, and only if it is finite. */
    private static Column masked(Column values, BitSet counted, int rows) {
        boolean floats = values.type() == FieldType.FLOAT;
        boolean allCount = counted.cardinality() == rows;
        if (allCount && !floats) {
            return values;
        }
        boolean[] present = new boolean[rows];
        boolean full = true;
        for (int row = 0; row < rows; row++) {
            present[row] =
                    (allCount || counted.get(row))
                            && values.has(row)
                            && (!floats
                                    || Double.isFinite(
                                            Double.longBitsToDouble(values.bits()[row])));
            full &= present[row];
        }
        return new Column(values.type(), values.bits(), full ? null : present, values.texts());
    }
}
