package io.annealdb.query.select;

import io.annealdb.points.regex.TextPattern;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Exprs;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.ast.Source;
import io.annealdb.query.exec.FieldChoice;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The names in a SELECT and its subqueries, any of which may be a field. They are taken together,
 * since a subquery gets conditions and groups of the statement around it.
 */
final class NamedFields {
    private final Set<String> names = new HashSet<>();

    NamedFields(SelectStatement outermost) {
        addNames(outermost);
    }

    private void addNames(SelectStatement statement) {
        for (SelectStatement.Field field : statement.fields()) {
            addNames(field.expression());
        }
        addNames(statement.condition());
        statement.dimensions().forEach(this::addNames);
        for (Source source : statement.sources()) {
            if (source instanceof Source.Subquery subquery) {
                addNames(subquery.select());
            }
        }
    }

    private void addNames(Expr expr) {
        for (Expr term : Exprs.terms(expr)) {
            if (term instanceof Expr.VarRef ref) {
                names.add(ref.name());
            } else if (term instanceof Expr.Distinct distinct) {
                names.add(distinct.field());
            }
        }
    }

    /** The stored fields that the outermost statement, or one of its subqueries, depends on. */
    FieldChoice choiceOf(SelectStatement statement) {
        List<TextPattern> patterns = new ArrayList<>();
        for (SelectStatement.Field field : statement.fields()) {
            for (Expr term : Exprs.terms(field.expression())) {
                if (term instanceof Expr.Wildcard) {
                    return FieldChoice.ALL;
                }
                if (term instanceof Expr.Regex regex) {
                    patterns.add(regex.compiled());
                }
            }
        }
        return FieldChoice.of(names, patterns);
    }
}
