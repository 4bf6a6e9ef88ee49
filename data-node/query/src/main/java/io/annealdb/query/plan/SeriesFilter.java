package io.annealdb.query.plan;

import io.annealdb.points.Each;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.ast.DataType;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Exprs;
import io.annealdb.query.ast.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What a condition says of series by their names alone.
 *
 * @param series matches every series of which some row can meet the condition
 * @param exact whether a series that matches meets the condition with all its rows: then no row
 *     needs a look
 */
public record SeriesFilter(SeriesPredicate series, boolean exact) {
    private static final SeriesPredicate NO_SERIES =
            new SeriesPredicate.Not(new SeriesPredicate.Every());
    private static final SeriesFilter ALL = new SeriesFilter(new SeriesPredicate.Every(), true);
    private static final SeriesFilter NOTHING = new SeriesFilter(NO_SERIES, true);

    /** A condition on rows: any series may hold one. */
    private static final SeriesFilter ROWS = new SeriesFilter(new SeriesPredicate.Every(), false);

    /**
     * @param condition without time; null reads as true
     * @param isField whether a name without a cast is a field; else it is a tag
     */
    public static SeriesFilter of(Expr condition, Predicate<String> isField) {
        if (condition == null) {
            return ALL;
        }
        if (condition instanceof Expr.Paren paren) {
            return of(paren.inner(), isField);
        }
        if (condition instanceof Expr.BooleanLiteral literal) {
            return literal.value() ? ALL : NOTHING;
        }
        if (!(condition instanceof Expr.Binary binary)) {
            return ROWS;
        }
        if (!binary.operator().logical()) {
            return comparison(binary, isField);
        }
        List<SeriesPredicate> terms = new ArrayList<>();
        boolean exact = addTerms(binary, binary.operator(), isField, terms);
        return exact
                ? new SeriesFilter(joined(binary.operator(), terms), true)
                : inexact(binary.operator(), terms);
    }

    /**
     * Terms about rows match every series. Without them, a threshold for each of many hosts is a
     * plain list of hosts.
     */
    private static SeriesFilter inexact(Operator joint, List<SeriesPredicate> terms) {
        List<SeriesPredicate> naming =
                Each.filter(terms, term -> !(term instanceof SeriesPredicate.Every));
        if (naming.isEmpty() || joint == Operator.OR && naming.size() < terms.size()) {
            return ROWS;
        }
        return new SeriesFilter(
                naming.size() == 1 ? naming.getFirst() : joined(joint, naming), false);
    }

    private static SeriesPredicate joined(Operator joint, List<SeriesPredicate> terms) {
        return joint == Operator.AND ? allOf(terms) : new SeriesPredicate.Any(terms);
    }

    /**
     * As {@link #of}, for rows that are tested afterwards: tags are equal only where a series has
     * both. So a text in the wrong quotes, as in {@code host = "a"}, has no series read.
     */
    public static SeriesFilter ofSelect(Expr condition, Predicate<String> isField) {
        SeriesFilter filter = of(condition, isField);
        return filter.exact ? filter : of(requiringComparedTags(condition, isField), isField);
    }

    private static Expr requiringComparedTags(Expr condition, Predicate<String> isField) {
        if (!(unwrapped(condition) instanceof Expr.Binary binary)) {
            return condition;
        }
        if (binary.operator().logical()) {
            return new Expr.Binary(
                    binary.operator(),
                    requiringComparedTags(binary.left(), isField),
                    requiringComparedTags(binary.right(), isField));
        }
        boolean ofTwoTags =
                binary.operator() == Operator.EQ
                        && isTag(binary.left(), isField)
                        && isTag(binary.right(), isField);
        return ofTwoTags
                ? Exprs.and(binary, Exprs.and(present(binary.left()), present(binary.right())))
                : binary;
    }

    /**
     * For the rows of a subquery: there two tags that are both missing are equal, as in InfluxDB.
     *
     * @param condition null reads as true
     */
    public static Expr equatingMissingTags(Expr condition, Predicate<String> isField) {
        return condition == null
                ? null
                : Exprs.rewrite(
                        condition,
                        term ->
                                term instanceof Expr.Binary binary
                                                && isTag(binary.left(), isField)
                                                && isTag(binary.right(), isField)
                                        ? equatingMissingTags(binary)
                                        : term);
    }

    private static Expr equatingMissingTags(Expr.Binary ofTags) {
        Expr left = ofTags.left();
        Expr right = ofTags.right();
        return switch (ofTags.operator()) {
            case EQ ->
                    new Expr.Binary(Operator.OR, ofTags, Exprs.and(missing(left), missing(right)));
            case NEQ ->
                    Exprs.and(ofTags, new Expr.Binary(Operator.OR, present(left), present(right)));
            default -> ofTags;
        };
    }

    private static Expr missing(Expr tag) {
        return new Expr.Binary(Operator.EQ, tag, new Expr.StringLiteral(""));
    }

    private static boolean isTag(Expr operand, Predicate<String> isField) {
        return unwrapped(operand) instanceof Expr.VarRef ref && !isField(ref, isField);
    }

    private static Expr present(Expr tag) {
        return new Expr.Binary(Operator.NEQ, tag, new Expr.StringLiteral(""));
    }

    /**
     * A chain of one operator becomes one list, whose names a node looks up together, and once for
     * all its shards.
     *
     * @return whether all terms are exact
     */
    private static boolean addTerms(
            Expr chain, Operator joint, Predicate<String> isField, List<SeriesPredicate> terms) {
        if (unwrapped(chain) instanceof Expr.Binary both && both.operator() == joint) {
            boolean leftExact = addTerms(both.left(), joint, isField, terms);
            return addTerms(both.right(), joint, isField, terms) && leftExact;
        }
        SeriesFilter term = of(chain, isField);
        terms.add(term.series);
        return term.exact;
    }

    /**
     * Values that are excluded one by one become one negated list. Nothing else here negates a
     * list, so the guard of deletes and the count of tag values read it as those comparisons.
     */
    private static SeriesPredicate allOf(List<SeriesPredicate> terms) {
        List<SeriesPredicate> kept = new ArrayList<>();
        List<SeriesPredicate> excluded = new ArrayList<>();
        for (SeriesPredicate term : terms) {
            if (term instanceof SeriesPredicate.Not not
                    && not.inner() instanceof SeriesPredicate.TagIs) {
                excluded.add(not.inner());
            } else {
                kept.add(term);
            }
        }
        if (excluded.size() < 2) {
            return new SeriesPredicate.All(terms);
        }
        kept.add(new SeriesPredicate.Not(new SeriesPredicate.Any(excluded)));
        return new SeriesPredicate.All(kept);
    }

    /**
     * What is left of a condition for the rows of series that match its filter: the parts joined by
     * AND that are not exact.
     *
     * @return null if nothing is left
     */
    public static Expr residual(Expr condition, Predicate<String> isField) {
        if (condition != null
                && unwrapped(condition) instanceof Expr.Binary both
                && both.operator() == Operator.AND) {
            return Exprs.and(residual(both.left(), isField), residual(both.right(), isField));
        }
        return of(condition, isField).exact ? null : condition;
    }

    private static SeriesFilter comparison(Expr.Binary binary, Predicate<String> isField) {
        if (speaksOfFields(binary, isField)) {
            return ROWS;
        }
        Expr left = unwrapped(binary.left());
        Expr right = unwrapped(binary.right());
        if (left instanceof Expr.VarRef tag) {
            return tagIs(tag.name(), binary.operator(), right);
        }
        if (right instanceof Expr.VarRef tag) {
            return tagIs(tag.name(), binary.operator(), left);
        }
        return ROWS;
    }

    private static SeriesFilter tagIs(String tag, Operator operator, Expr value) {
        boolean negated = operator == Operator.NEQ || operator == Operator.NOT_MATCHES;
        SeriesPredicate is;
        if (value instanceof Expr.StringLiteral text
                && (operator == Operator.EQ || operator == Operator.NEQ)) {
            is =
                    tag.equals("_name")
                            ? new SeriesPredicate.MeasurementIs(text.value())
                            : new SeriesPredicate.TagIs(tag, text.value());
        } else if (value instanceof Expr.Regex regex) {
            is =
                    tag.equals("_name")
                            ? new SeriesPredicate.MeasurementMatches(regex.compiled())
                            : new SeriesPredicate.TagMatches(tag, regex.compiled());
        } else {
            // Two tags are compared series by series; a tag is never a number nor ordered.
            return value instanceof Expr.VarRef ? ROWS : NOTHING;
        }
        return new SeriesFilter(negated ? new SeriesPredicate.Not(is) : is, true);
    }

    static boolean speaksOfFields(Expr expr, Predicate<String> isField) {
        if (expr instanceof Expr.VarRef ref) {
            return isField(ref, isField);
        }
        if (expr instanceof Expr.Paren paren) {
            return speaksOfFields(paren.inner(), isField);
        }
        if (expr instanceof Expr.Call call) {
            return call.arguments().stream().anyMatch(each -> speaksOfFields(each, isField));
        }
        return expr instanceof Expr.Binary binary
                && (speaksOfFields(binary.left(), isField)
                        || speaksOfFields(binary.right(), isField));
    }

    /** Whether a reference names a field: by its cast, else by what the measurement has. */
    public static boolean isFieldOf(Expr.VarRef ref, Set<String> fields) {
        return isField(ref, fields::contains);
    }

    static boolean isField(Expr.VarRef ref, Predicate<String> isField) {
        if (ref.cast() == DataType.TAG) {
            return false;
        }
        return ref.cast() != null || !ref.name().equals("_name") && isField.test(ref.name());
    }

    /** Without the brackets around it. */
    public static Expr unwrapped(Expr expr) {
        return expr instanceof Expr.Paren paren ? unwrapped(paren.inner()) : expr;
    }
}
