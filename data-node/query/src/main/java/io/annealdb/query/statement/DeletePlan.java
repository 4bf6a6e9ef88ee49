package io.annealdb.query.statement;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.QueryException;
import io.annealdb.query.ast.DeletingStatement;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.ast.Source;
import io.annealdb.query.plan.SeriesFilter;
import io.annealdb.query.plan.TimeSplit;
import io.annealdb.query.regex.GoRegex;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What a DELETE removes, with {@code now()} evaluated: it means the same on every node, at any
 * time.
 *
 * @param minTime first time in ns, included
 * @param maxTime last time in ns, included; less than {@code minTime} if nothing can match
 */
public record DeletePlan(SeriesPredicate series, long minTime, long maxTime) {
    static final String REFUSAL = "fields not supported in WHERE clause during deletion";

    private static final SeriesKey WITHOUT_TAGS = SeriesKey.ofCanonical("m");

    /**
     * Every name in the condition is read as a tag; {@link DeleteCheck} refuses those of fields.
     *
     * @param now ns since 1970
     * @throws QueryException where the condition is not one of tags and time
     */
    public static DeletePlan of(DeletingStatement.Delete statement, long now) {
        TimeSplit where = TimeSplit.of(statement.condition(), now);
        if (comparesValues(where.rest(), Set.of())) {
            throw new QueryException(REFUSAL);
        }
        SeriesFilter filter = SeriesFilter.of(where.rest(), name -> false);
        List<SeriesPredicate> parts = new ArrayList<>();
        if (!statement.sources().isEmpty()) {
            parts.add(measurements(statement.sources()));
        }
        if (where.rest() != null) {
            parts.add(filter.series());
        }
        return new DeletePlan(
                simple(parts),
                where.min() == null ? Long.MIN_VALUE : where.min(),
                where.max() == null ? Long.MAX_VALUE : where.max());
    }

    private static SeriesPredicate simple(List<SeriesPredicate> parts) {
        return switch (parts.size()) {
            case 0 -> new SeriesPredicate.Every();
            case 1 -> parts.get(0);
            default -> new SeriesPredicate.All(parts);
        };
    }

    /** Those that FROM names; all without. */
    static SeriesPredicate measurements(List<Source.Measurement> sources) {
        return sources.isEmpty()
                ? new SeriesPredicate.Every()
                : new SeriesPredicate.Any(sources.stream().map(DeletePlan::measurement).toList());
    }

    private static SeriesPredicate measurement(Source.Measurement source) {
        return source.name() != null
                ? new SeriesPredicate.MeasurementIs(source.name())
                : new SeriesPredicate.MeasurementMatches(GoRegex.compile(source.regex()));
    }

    /**
     * Whether rows would decide: where anything but a tag and a string, or an expression, is
     * compared.
     */
    static boolean comparesValues(Expr expr, Set<String> fields) {
        if (expr instanceof Expr.Paren paren) {
            return comparesValues(paren.inner(), fields);
        }
        if (!(expr instanceof Expr.Binary binary)) {
            return false;
        }
        return binary.operator().logical()
                ? comparesValues(binary.left(), fields) || comparesValues(binary.right(), fields)
                : !comparesTag(binary, fields);
    }

    private static boolean comparesTag(Expr.Binary binary, Set<String> fields) {
        boolean named =
                binary.left() instanceof Expr.VarRef ^ binary.right() instanceof Expr.VarRef;
        Expr name = binary.left() instanceof Expr.VarRef ? binary.left() : binary.right();
        Expr value = name == binary.left() ? binary.right() : binary.left();
        Operator operator = binary.operator();
        boolean equality = operator == Operator.EQ || operator == Operator.NEQ;
        return named
                && !SeriesFilter.isFieldOf((Expr.VarRef) name, fields)
                && (value instanceof Expr.Regex || equality && value instanceof Expr.StringLiteral);
    }

    /**
     * Whether a comparison is true of a series without its tag, as {@code != 'ok'} is. If that name
     * were a field's, it would be true of all series.
     */
    public boolean selectsByMissingTag() {
        return holdsWithoutTags(series);
    }

    private static boolean holdsWithoutTags(SeriesPredicate predicate) {
        if (predicate instanceof SeriesPredicate.All all) {
            return all.parts().stream().anyMatch(DeletePlan::holdsWithoutTags);
        }
        if (predicate instanceof SeriesPredicate.Any any) {
            return any.parts().stream().anyMatch(DeletePlan::holdsWithoutTags);
        }
        if (predicate instanceof SeriesPredicate.Not not
                && not.inner() instanceof SeriesPredicate.Any excluded) {
            return excluded.parts().stream().anyMatch(value -> !value.matches(WITHOUT_TAGS));
        }
        boolean ofTags =
                predicate instanceof SeriesPredicate.TagIs
                        || predicate instanceof SeriesPredicate.TagMatches
                        || predicate instanceof SeriesPredicate.Not;
        return ofTags && predicate.matches(WITHOUT_TAGS);
    }

    public boolean isEmpty() {
        return minTime > maxTime;
    }
}
