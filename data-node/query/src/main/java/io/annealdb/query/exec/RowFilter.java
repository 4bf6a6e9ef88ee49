package io.annealdb.query.exec;

import io.annealdb.points.Each;
import io.annealdb.points.FieldRange;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.query.ast.DataType;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Exprs;
import io.annealdb.query.plan.SeriesFilter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Picks the rows of a scan that count: those that meet a condition and have a value in a column
 * that is wanted. The columns that the condition reads stand after the wanted ones. It can be sent
 * to the node that holds the rows.
 *
 * @param condition null where each row of the scanned series meets it
 * @param fields the references to fields in it, each once
 * @param columns how each of them is read
 * @param ranges what the condition implies; a scan may leave out rows by them
 */
public record RowFilter(
        Condition condition,
        List<Expr.VarRef> fields,
        List<ColumnReader.Wanted> columns,
        List<FieldRange> ranges) {
    public static final RowFilter NONE = new RowFilter(null, List.of(), List.of(), List.of());

    public RowFilter {
        fields = IndexedList.copyOf(fields);
        columns = List.copyOf(columns);
        ranges = List.copyOf(ranges);
    }

    /**
     * @param types of the names that are fields
     * @param mixed fields with several types: without a cast each value is compared as it is stored
     */
    public static RowFilter of(
            Expr condition,
            Map<String, FieldType> types,
            Set<String> mixed,
            List<FieldRange> ranges) {
        List<Expr.VarRef> fields =
                Each.filter(
                        Exprs.references(condition),
                        ref -> SeriesFilter.isFieldOf(ref, types.keySet()));
        List<ColumnReader.Wanted> columns = new ArrayList<>();
        for (Expr.VarRef ref : fields) {
            boolean cast = ref.cast() != null && ref.cast() != DataType.ANY_FIELD;
            columns.add(
                    new ColumnReader.Wanted(
                            ref.name(),
                            cast ? FieldType.valueOf(ref.cast().name()) : types.get(ref.name()),
                            !cast && mixed.contains(ref.name())));
        }
        return new RowFilter(
                condition == null ? null : new Condition(condition), fields, columns, ranges);
    }

    public boolean hasCondition() {
        return condition != null;
    }

    /** Whether its condition reads a field. */
    boolean tests(String field) {
        return columns.stream().anyMatch(column -> column.name().equals(field));
    }

    /** Some tags, and after them the others that its condition names. */
    List<String> withItsTags(List<String> tags) {
        if (condition == null) {
            return tags;
        }
        Set<String> all = new LinkedHashSet<>(tags);
        for (Expr.VarRef ref : Exprs.references(condition.written())) {
            if (!fields.contains(ref)) {
                all.add(ref.name());
            }
        }
        return List.copyOf(all);
    }

    /** Whether another node can be given it. */
    public boolean canBeSent() {
        return condition == null || ConditionCodec.canEncode(condition.written());
    }

    /**
     * @param withoutValues whether rows count that have no value in any of the wanted columns
     */
    public SeriesColumns counted(SeriesColumns run, boolean withoutValues) {
        return counted(run, withoutValues, run);
    }

    /**
     * @param from the same rows, of which those that count are taken
     */
    SeriesColumns counted(SeriesColumns run, boolean withoutValues, SeriesColumns from) {
        int wanted = run.columns().length - columns.size();
        if (condition == null && (withoutValues || isFull(run, wanted))) {
            return from;
        }
        BitSet counted = countedRows(run, withoutValues);
        int count = counted.cardinality();
        return count == run.size() ? from : from.rows(RowCondition.offsets(counted), count);
    }

    /** The offsets of those rows. */
    BitSet countedRows(SeriesColumns run, boolean withoutValues) {
        int wanted = run.columns().length - columns.size();
        BitSet rows = RowCondition.allRows(run);
        if (!withoutValues && !isFull(run, wanted)) {
            for (int row = 0; row < run.size(); row++) {
                if (!hasValue(run, wanted, row)) {
                    rows.clear(row);
                }
            }
        }
        return condition == null
                ? rows
                : new RowCondition(run, ref -> place(ref, wanted))
                        .meeting(condition.clause(), rows);
    }

    private int place(Expr.VarRef ref, int wanted) {
        int index = fields.indexOf(ref);
        return index < 0 ? -1 : wanted + index;
    }

    /** Whether one of the first columns has a value in every row. */
    private static boolean isFull(SeriesColumns run, int wanted) {
        for (int column = 0; column < wanted; column++) {
            if (run.columns()[column].type() != null && run.columns()[column].present() == null) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasValue(SeriesColumns run, int wanted, int row) {
        for (int column = 0; column < wanted; column++) {
            if (run.columns()[column].has(row)) {
                return true;
            }
        }
        return false;
    }
}
