package io.annealdb.query.plan;

import io.annealdb.points.Each;
import io.annealdb.query.ast.DataType;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.SelectStatement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A SELECT for measurements that have only some of its fields: without the outputs that are null in
 * all their rows. Outputs are given by their index in the whole statement. Not for {@code fill()}
 * with a number, which gives these outputs a value.
 */
public final class OutputSubsets {
    private final BoundSelect whole;
    private final Schema schema;
    private final List<SelectStatement.Field> outputs;

    /** Of the outputs that are null without that field. */
    private final Map<String, List<Integer>> byField = new HashMap<>();

    /** In every subset. */
    private final SortedSet<Integer> required = new TreeSet<>();

    /**
     * @param schema with which the statement was bound
     */
    public OutputSubsets(BoundSelect whole, Schema schema) {
        this.whole = whole;
        this.schema = schema;
        this.outputs = BoundSelect.typedFields(new FieldExpansion(whole.select(), schema), schema);
        for (int i = 0; i < outputs.size(); i++) {
            Optional<String> field = onlyField(outputs.get(i).expression());
            if (field.isPresent()) {
                byField.computeIfAbsent(field.get(), first -> new ArrayList<>()).add(i);
            } else {
                required.add(i);
            }
        }
        required.addAll(ofFields(decidingFields().map(ColumnRef::name).toList()));
    }

    /** The field of an output that shows one, or calls on one with literals. */
    private static Optional<String> onlyField(Expr expr) {
        if (expr instanceof Expr.VarRef ref) {
            boolean field = ref.cast() != null && ref.cast() != DataType.TAG;
            return field ? Optional.of(ref.name()) : Optional.empty();
        }
        return expr instanceof Expr.Call call
                        && !call.arguments().isEmpty()
                        && call.arguments().stream().skip(1).allMatch(OutputSubsets::isConstant)
                ? onlyField(call.arguments().get(0))
                : Optional.empty();
    }

    private static boolean isConstant(Expr expr) {
        return expr instanceof Expr.IntegerLiteral
                || expr instanceof Expr.NumberLiteral
                || expr instanceof Expr.DurationLiteral
                || expr instanceof Expr.StringLiteral;
    }

    /**
     * Fields that change an answer even without values. A selector shows the time of its point only
     * if it is the only call; rows of one time are ordered by their columns, in order of names, up
     * to the first that is no text.
     */
    private Stream<ColumnRef> decidingFields() {
        if (!whole.calls().isEmpty()) {
            return whole.calls().stream().limit(2).map(CallSpec::column);
        }
        return whole.columns().stream()
                .filter(column -> !column.isText())
                .min(Comparator.comparing(ColumnRef::name))
                .stream();
    }

    /** The outputs that need one of some fields, ascending. */
    public List<Integer> ofFields(Collection<String> fields) {
        List<Integer> some = new ArrayList<>();
        fields.forEach(field -> some.addAll(byField.getOrDefault(field, List.of())));
        some.sort(null);
        return some;
    }

    /** Some outputs and those that are always needed, ascending. */
    public List<Integer> completed(Collection<Integer> some) {
        SortedSet<Integer> all = new TreeSet<>(required);
        all.addAll(some);
        return List.copyOf(all);
    }

    /**
     * @param indexes as {@link #completed} gives them
     */
    public BoundSelect bind(List<Integer> indexes) {
        return BoundSelect.of(
                whole.select(),
                schema,
                Each.map(indexes, outputs::get),
                Each.map(indexes, whole.columnNames()::get),
                whole.pointTags(),
                whole.dimensions());
    }
}
