package io.annealdb.query.show;

import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.plan.SeriesFilter;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Which measurements a condition on tags means, as InfluxDB reads it: each comparison picks
 * measurements by itself, AND and OR join what was picked. {@code tag != 'x'} picks those that have
 * the tag, and nowhere with that value.
 */
final class MeasurementNames {
    private final Function<SeriesPredicate, SortedSet<String>> withSeries;

    /**
     * @param withSeries the names of the measurements that have such a series
     */
    MeasurementNames(Function<SeriesPredicate, SortedSet<String>> withSeries) {
        this.withSeries = withSeries;
    }

    /**
     * @param condition null reads as true
     */
    SortedSet<String> meeting(Expr condition) {
        if (condition instanceof Expr.Paren paren) {
            return meeting(paren.inner());
        }
        if (!(condition instanceof Expr.Binary binary)) {
            return withSeries.apply(series(condition));
        }
        if (!binary.operator().logical()) {
            return compared(binary);
        }
        SortedSet<String> names = new TreeSet<>(meeting(binary.left()));
        SortedSet<String> others = meeting(binary.right());
        if (binary.operator() == Operator.AND) {
            names.retainAll(others);
        } else {
            names.addAll(others);
        }
        return names;
    }

    /** Whether a condition means all that its comparisons pick, so that the first of each do. */
    static boolean isUnion(Expr condition) {
        if (condition instanceof Expr.Paren paren) {
            return isUnion(paren.inner());
        }
        if (!(condition instanceof Expr.Binary binary)) {
            return true;
        }
        return binary.operator() == Operator.OR
                ? isUnion(binary.left()) && isUnion(binary.right())
                : binary.operator() == Operator.EQ || binary.operator() == Operator.MATCHES;
    }

    private SortedSet<String> compared(Expr.Binary binary) {
        if (!(binary.left() instanceof Expr.VarRef tag) || tag.name().equals("_name")) {
            return withSeries.apply(series(binary));
        }
        SeriesPredicate tagged = new SeriesPredicate.Not(new SeriesPredicate.TagIs(tag.name(), ""));
        Operator operator = binary.operator();
        boolean negated = operator == Operator.NEQ || operator == Operator.NOT_MATCHES;
        SeriesPredicate matching =
                negated ? new SeriesPredicate.Not(series(binary)) : series(binary);
        SortedSet<String> names =
                withSeries.apply(new SeriesPredicate.All(List.of(tagged, matching)));
        if (!negated) {
            return names;
        }
        SortedSet<String> others = new TreeSet<>(withSeries.apply(tagged));
        others.removeAll(names);
        return others;
    }

    private static SeriesPredicate series(Expr condition) {
        return SeriesFilter.of(condition, name -> false).series();
    }
}
