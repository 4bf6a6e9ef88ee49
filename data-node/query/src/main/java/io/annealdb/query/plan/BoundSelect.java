package io.annealdb.query.plan;

import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.query.QueryException;
import io.annealdb.query.ast.DataType;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Exprs;
import io.annealdb.query.ast.SelectStatement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A SELECT on the fields and tags at hand: wildcards expanded, every name a typed column. A row of
 * the answer is computed from an array that holds the values of the calls, then those of the
 * columns.
 *
 * @param columnNames of the answer, without time
 * @param pointTags how many of the last columns are no fields of the point that a row is written
 *     as, but tags; 0 where rows go to the client
 * @param namesAround by which a statement around this one knows the same columns: of several of one
 *     name it sees the first
 * @param outputs one a column name
 * @param outputTypes of their values; null for one that has none
 * @param aggregates those among the calls, and those that transformations work on
 * @param dimensions the tags grouped by
 * @param shownTags those of the names around whose columns show a tag as it is
 * @param missingTag what is shown where a series lacks a tag: null, of a subquery's series empty
 *     text, as in InfluxDB
 */
public record BoundSelect(
        CompiledSelect select,
        List<String> columnNames,
        int pointTags,
        List<String> namesAround,
        List<RowExpr> outputs,
        List<FieldType> outputTypes,
        List<CallSpec> calls,
        List<CallSpec.Aggregate> aggregates,
        List<ColumnRef> columns,
        List<String> dimensions,
        Set<String> shownTags,
        String missingTag) {
    /**
     * @throws QueryException with InfluxDB's text, where types do not go together
     */
    public static BoundSelect bind(CompiledSelect select, Schema schema) {
        FieldExpansion expansion = new FieldExpansion(select, schema);
        List<SelectStatement.Field> fields = typedFields(expansion, schema);
        int pointTags = expansion.pointTags().size();
        return of(
                select,
                schema,
                fields,
                columnNames(fields, pointTags),
                pointTags,
                expansion.dimensions());
    }

    /** One for each output. */
    static List<SelectStatement.Field> typedFields(FieldExpansion expansion, Schema schema) {
        List<SelectStatement.Field> fields = new ArrayList<>(expansion.fields());
        fields.addAll(expansion.pointTags());
        fields.replaceAll(field ->
                new SelectStatement.Field(column(field.expression(), schema), field.alias()));
        return fields;
    }

    /**
     * @param fields some or all of the {@link #typedFields}
     */
    static BoundSelect of(
            CompiledSelect select,
            Schema schema,
            List<SelectStatement.Field> fields,
            List<String> columnNames,
            int pointTags,
            List<String> dimensions) {
        CallBinder binder = new CallBinder(select.interval(), schema.tagsHaveRows());
        List<FieldType> types = new ArrayList<>();
        fields.forEach(
                field -> types.add(InfluxTypes.shown(ExprTypes.of(field.expression(), binder))));
        Map<Expr, Integer> callPlaces = new LinkedHashMap<>();
        Map<Expr, Integer> columnPlaces = new LinkedHashMap<>();
        fields.forEach(field -> gather(field.expression(), callPlaces, columnPlaces));
        columnPlaces.replaceAll((ref, place) -> place + callPlaces.size());
        Map<Expr, Integer> places = new LinkedHashMap<>(callPlaces);
        places.putAll(columnPlaces);
        List<CallSpec> calls = Each.map(callPlaces.keySet(), call -> binder.spec((Expr.Call) call));
        List<String> namesAround = ColumnNames.withoutNumbers(fields);
        return new BoundSelect(
                select,
                columnNames,
                pointTags,
                namesAround,
                Each.map(fields, f -> RowExpr.compile(f.expression(), places)),
                types,
                calls,
                aggregates(calls),
                Each.map(columnPlaces.keySet(), ref -> column((Expr.VarRef) ref, schema)),
                dimensions,
                shownTags(fields, namesAround, schema),
                schema.tagsHaveRows() ? "" : null);
    }

    /**
     * The fields that a statement reads without naming their type.
     *
     * @param asStored fields that need none where they are shown as they are
     */
    public static Set<String> fieldsOfOpenType(
            CompiledSelect select, Schema schema, Set<String> asStored) {
        Set<String> names = new HashSet<>();
        for (SelectStatement.Field field : new FieldExpansion(select, schema).fields()) {
            boolean shown =
                    field.expression() instanceof Expr.VarRef ref && asStored.contains(ref.name());
            if (!shown) {
                gatherOpen(field.expression(), names);
            }
        }
        names.retainAll(schema.fields().keySet());
        return names;
    }

    private static void gatherOpen(Expr expr, Set<String> names) {
        for (Expr.VarRef ref : Exprs.references(expr)) {
            if (leavesTypeOpen(ref)) {
                names.add(ref.name());
            }
        }
    }

    /** Tags of points have their own names, also where a field has the same. */
    private static List<String> columnNames(List<SelectStatement.Field> fields, int pointTags) {
        int shown = fields.size() - pointTags;
        List<String> names = new ArrayList<>(ColumnNames.of(fields.subList(0, shown)));
        names.addAll(ColumnNames.withoutNumbers(fields.subList(shown, fields.size())));
        return List.copyOf(names);
    }

    private static Set<String> shownTags(
            List<SelectStatement.Field> fields, List<String> names, Schema schema) {
        Set<String> tags = new HashSet<>();
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < names.size(); i++) {
            boolean tag =
                    fields.get(i).expression() instanceof Expr.VarRef ref
                            && (ref.cast() == DataType.TAG || schema.showsTag(ref.name()));
            if (seen.add(names.get(i)) && tag) {
                tags.add(names.get(i));
            }
        }
        return Set.copyOf(tags);
    }

    /** The names of the answer's columns, time first. */
    public List<String> header() {
        List<String> names = new ArrayList<>(columnNames);
        names.add(0, select.timeName());
        return List.copyOf(names);
    }

    /** Those of the names around that it has only because its top() or bottom() names a tag. */
    public Set<String> impliedColumns() {
        List<String> named = new ArrayList<>(namesAround);
        Set<String> implied = new HashSet<>();
        for (SelectStatement.Field field : select.fields()) {
            if (field.expression() instanceof Expr.Call call) {
                for (Expr tag : FieldExpansion.tagsOfTop(call)) {
                    if (tag instanceof Expr.VarRef ref && named.remove(ref.name())) {
                        implied.add(ref.name());
                    }
                }
            }
        }
        named.forEach(implied::remove);
        return implied;
    }

    /**
     * The same over less time.
     *
     * @param bounded whether the answer begins with the range, not with the first value
     */
    public BoundSelect within(long min, long max, boolean bounded) {
        return with(select.within(min, max, bounded));
    }

    /**
     * @param fewerRows the same statement, but for its times, condition and limit
     */
    public BoundSelect with(CompiledSelect fewerRows) {
        return new BoundSelect(
                fewerRows,
                columnNames,
                pointTags,
                namesAround,
                outputs,
                outputTypes,
                calls,
                aggregates,
                columns,
                dimensions,
                shownTags,
                missingTag);
    }

    /** The same, its groups told apart by more tags. */
    public BoundSelect groupedAlsoBy(List<String> tags) {
        if (dimensions.containsAll(tags)) {
            return this;
        }
        Set<String> all = new LinkedHashSet<>(dimensions);
        all.addAll(tags);
        return groupedBy(List.copyOf(all));
    }

    /** The same, its groups told apart by other tags. */
    public BoundSelect groupedBy(List<String> tags) {
        return new BoundSelect(
                select,
                columnNames,
                pointTags,
                namesAround,
                outputs,
                outputTypes,
                calls,
                aggregates,
                columns,
                tags,
                shownTags,
                missingTag);
    }

    /** Typed, but for a field that is shown as it is stored: it keeps its type open. */
    private static Expr column(Expr expr, Schema schema) {
        boolean open =
                expr instanceof Expr.VarRef ref
                        && leavesTypeOpen(ref)
                        && schema.isShownAsStored(ref.name());
        return open
                ? new Expr.VarRef(((Expr.VarRef) expr).name(), DataType.ANY_FIELD)
                : typed(expr, schema);
    }

    private static ColumnRef column(Expr.VarRef typed, Schema schema) {
        return typed.cast() == DataType.ANY_FIELD
                ? new ColumnRef(typed.name(), schema.type(typed.name()), false, true)
                : CallBinder.column(typed);
    }

    static boolean leavesTypeOpen(Expr.VarRef ref) {
        return ref.cast() == null || ref.cast() == DataType.ANY_FIELD;
    }

    private static Expr typed(Expr expr, Schema schema) {
        return Exprs.rewrite(
                expr,
                term ->
                        term instanceof Expr.VarRef ref
                                ? new Expr.VarRef(ref.name(), type(ref, schema))
                                : term);
    }

    /** The type a reference is read as; null if no source knows the name. */
    private static DataType type(Expr.VarRef ref, Schema schema) {
        if (!leavesTypeOpen(ref)) {
            return ref.cast();
        }
        FieldType field = schema.type(ref.name());
        if (field != null) {
            return InfluxTypes.of(field);
        }
        boolean tag = ref.cast() == null && schema.tags().contains(ref.name());
        return tag ? DataType.TAG : null;
    }

    static void gather(Expr expr, Map<Expr, Integer> callPlaces, Map<Expr, Integer> columnPlaces) {
        if (expr instanceof Expr.Call call && MathFunction.named(call.name()).isPresent()) {
            call.arguments().forEach(argument -> gather(argument, callPlaces, columnPlaces));
        } else if (expr instanceof Expr.Call) {
            callPlaces.putIfAbsent(expr, callPlaces.size());
        } else if (expr instanceof Expr.VarRef) {
            columnPlaces.putIfAbsent(expr, columnPlaces.size());
        } else if (expr instanceof Expr.Paren paren) {
            gather(paren.inner(), callPlaces, columnPlaces);
        } else if (expr instanceof Expr.Binary binary) {
            gather(binary.left(), callPlaces, columnPlaces);
            gather(binary.right(), callPlaces, columnPlaces);
        }
    }

    /**
     * The aggregates at the bottom of calls, each once; stored values that are transformed have
     * none.
     */
    private static List<CallSpec.Aggregate> aggregates(List<CallSpec> calls) {
        List<CallSpec.Aggregate> found = new ArrayList<>();
        for (CallSpec call : calls) {
            CallSpec bottom = call;
            while (bottom instanceof CallSpec.Transformation outer
                    && outer.input() instanceof CallSpec inner) {
                bottom = inner;
            }
            if (bottom instanceof CallSpec.Aggregate aggregate) {
                found.add(aggregate);
            }
        }
        return List.copyOf(found.size() < 2 ? found : new LinkedHashSet<>(found));
    }
}
